"""The mail that follows when a gathering changes under whoever registered for it."""

from __future__ import annotations

from tequio.gatherings.events import GatheringCancelled, GatheringCorrected
from tequio.gatherings.registration import actions
from tequio.gatherings.registration.models import Seating
from tequio.kit.actor import SYSTEM
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse


def tell_registered(heard: Heard) -> None:
    """Write to everybody on the list that a gathering still to come was corrected or cancelled."""
    found = Seating.objects.filter(gathering__public_id=parse(heard.subject).id)
    seating = found.select_related("gathering__jurisdiction").first()
    if seating is None:
        return
    gathering = seating.gathering
    if gathering.is_reported or gathering.on < gathering.jurisdiction.day_of(heard.at):
        return
    actions.tell_of_change(seating=seating, actor=SYSTEM, at=heard.at)


REACTIONS: Reactions = {GatheringCancelled: [tell_registered], GatheringCorrected: [tell_registered]}
