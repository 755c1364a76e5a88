"""Copies of links. Their pages count only rows, as every list does."""
