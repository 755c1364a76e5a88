"""Reads for those who harvest the catalogue."""
