"""Writing an ark: the walk of a stranger through a place, and the bag that keeps it."""
