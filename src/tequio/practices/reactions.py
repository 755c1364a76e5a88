"""What follows from the facts of this room: the sum of what its subjects do."""

from __future__ import annotations

from tequio.kit.heard import Reactions, join_reactions
from tequio.practices.applications import reactions as applications
from tequio.practices.juries import reactions as juries
from tequio.practices.rulings import reactions as rulings
from tequio.practices.scoring import reactions as scoring

REACTIONS: Reactions = join_reactions(applications.REACTIONS, juries.REACTIONS, scoring.REACTIONS, rulings.REACTIONS)
