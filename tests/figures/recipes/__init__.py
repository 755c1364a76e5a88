"""How to work out the figures of each app's pages. No recipe imports `tequio`, or reads a page."""
