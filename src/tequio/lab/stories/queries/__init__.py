"""Reads of stories: their figures, their sentences, and what newer data would change."""

from tequio.lab.stories.queries.pinning import pin_addresses as pin_addresses
