"""Following by mail counts nothing in public."""
