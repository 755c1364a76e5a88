"""Choosing what an observatory reads, and keeping what it finds."""
