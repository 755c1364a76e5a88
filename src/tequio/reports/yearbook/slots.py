"""What this subject says in the pages of others. The front page of a place leads here by itself."""

from __future__ import annotations


def fill() -> None:
    """Speak in the slots below."""
