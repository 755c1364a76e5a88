"""What follows from the facts of this room: the sum of what its subjects do."""

from __future__ import annotations

from tequio.gatherings.registration import reactions as registration
from tequio.kit.heard import Reactions

REACTIONS: Reactions = registration.REACTIONS
