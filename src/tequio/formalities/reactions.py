"""What follows from the facts of this room: only signing has something to do."""

from __future__ import annotations

from tequio.formalities.signing import reactions as signing

REACTIONS = signing.REACTIONS
