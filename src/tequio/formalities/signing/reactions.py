"""What follows from the facts of what is signed."""

from __future__ import annotations

from tequio.kit.heard import Reactions

REACTIONS: Reactions = {}
