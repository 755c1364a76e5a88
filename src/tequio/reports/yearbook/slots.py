"""What this subject says in the pages of others. The front page of a place leads here by itself."""

from __future__ import annotations

from tequio.kit.dictionary import dictionaries
from tequio.reports.yearbook import exports


def fill() -> None:
    """Speak in the slots below."""
    dictionaries.add(lambda: list(exports.FIELDS))
