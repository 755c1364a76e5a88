"""Reads for going on from an ark: what travels, and what came."""
