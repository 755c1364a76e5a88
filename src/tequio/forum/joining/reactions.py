"""What follows from the facts of calls to civil society."""

from __future__ import annotations

from tequio.kit.heard import Reactions

REACTIONS: Reactions = {}
