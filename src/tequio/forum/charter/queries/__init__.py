"""Reads of rules and of their reforms."""

from tequio.forum.charter.queries.charters import rules_in_force
