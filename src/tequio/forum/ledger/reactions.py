"""What follows from the facts of attendance and Popolo."""

from __future__ import annotations

from tequio.kit.heard import Reactions

REACTIONS: Reactions = {}
