"""Pages of rules and of their reforms."""
