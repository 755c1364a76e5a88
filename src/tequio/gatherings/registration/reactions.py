"""The mail that follows when a gathering changes under whoever got word of it."""

from __future__ import annotations

from tequio.gatherings.events import GatheringCancelled, GatheringCorrected, GatheringRestored
from tequio.gatherings.registration import actions
from tequio.gatherings.registration.models import Seating
from tequio.kit.actor import SYSTEM
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse


def tell_registered(heard: Heard) -> None:
    """Write that a gathering still to come was corrected or cancelled."""
    _tell_list(heard, "changed")


def tell_restored(heard: Heard) -> None:
    """Write that it takes place after all."""
    _tell_list(heard, "restored")


def _tell_list(heard: Heard, news: str) -> None:
    found = Seating.objects.filter(gathering__public_id=parse(heard.subject).id)
    seating = found.select_related("gathering__jurisdiction").first()
    if seating and seating.gathering.is_coming(heard.at):
        actions.tell_of_change(seating=seating, news=news, actor=SYSTEM, at=heard.at)


REACTIONS: Reactions = {
    GatheringCancelled: [tell_registered],
    GatheringCorrected: [tell_registered],
    GatheringRestored: [tell_restored],
}
