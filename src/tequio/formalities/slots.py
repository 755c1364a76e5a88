"""What this room says in the pages of others."""

from __future__ import annotations

from tequio.formalities.correspondence import slots as correspondence
from tequio.formalities.signing import slots as signing


def fill() -> None:
    """Speak in the slots of the rooms below."""
    correspondence.fill()
    signing.fill()
