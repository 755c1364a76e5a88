"""Reads for the clients of CKAN."""
