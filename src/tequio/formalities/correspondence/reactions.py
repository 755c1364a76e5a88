"""What follows from the facts of letters."""

from __future__ import annotations

from tequio.kit.heard import Reactions

REACTIONS: Reactions = {}
