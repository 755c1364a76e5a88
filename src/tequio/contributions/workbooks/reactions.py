"""No kept file outlasts what was hidden or erased."""

from __future__ import annotations

from tequio.contributions.workbooks import queries
from tequio.kit.heard import Heard, Reactions
from tequio.web import keeper


def forget_matrix_files(_heard: Heard) -> None:
    """Delete the files that may hold it; nobody got them since the instant at which it was taken back."""
    keeper.sweep_copies(queries.mark_taken_back())


REACTIONS: Reactions = {one: [forget_matrix_files] for one in queries.TAKEN_BACK}
