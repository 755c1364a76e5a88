"""What this room says in the pages of others."""

from __future__ import annotations

from tequio.observatory.country import slots as country
from tequio.observatory.history import slots as history
from tequio.observatory.sites import slots as sites
from tequio.observatory.witnessing import slots as witnessing


def fill() -> None:
    """Speak in the slots below."""
    for subject in (country, sites, history, witnessing):
        subject.fill()
