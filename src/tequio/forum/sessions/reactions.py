"""What follows from the facts of sessions and their agendas."""

from __future__ import annotations

from tequio.kit.heard import Reactions

REACTIONS: Reactions = {}
