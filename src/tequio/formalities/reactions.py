"""What follows from the facts of this room: the sum of what its subjects do."""

from __future__ import annotations

from tequio.formalities.correspondence import reactions as correspondence
from tequio.formalities.signing import reactions as signing
from tequio.kit.heard import join_reactions

REACTIONS = join_reactions(
    correspondence.REACTIONS,
    signing.REACTIONS,
)
