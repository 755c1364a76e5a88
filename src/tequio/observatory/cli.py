"""What the command line asks of this room."""

from __future__ import annotations

from tequio.observatory.sites.cli import observe_site, read_all_sites

__all__ = ["observe_site", "read_all_sites"]
