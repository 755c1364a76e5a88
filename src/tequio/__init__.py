"""Tequio: an open-government action plan, run in the open."""

from tequio.kit import renames

__version__ = "0.3.0.dev0"

renames.install()
