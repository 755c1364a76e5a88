"""Reads of pilots: how far one is, and what other pages say of them."""
