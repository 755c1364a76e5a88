"""What follows when a space changes under whoever booked it."""

from __future__ import annotations

from tequio.kit.actor import SYSTEM
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.lab.events import WorkCorrected, WorkWithdrawn
from tequio.lab.programme import actions
from tequio.lab.programme.models import Space


def tell_of_space(heard: Heard) -> None:
    """Tell whoever booked a space that it was corrected or withdrawn."""
    for space in Space.objects.filter(public_id=parse(heard.subject).id):
        actions.tell_bookers(space=space, actor=SYSTEM, at=heard.at)


REACTIONS: Reactions = {WorkCorrected: [tell_of_space], WorkWithdrawn: [tell_of_space]}
