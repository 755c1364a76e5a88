"""An ark that is asked for is put in line; what is erased does not wait in a zip for the next sweep."""

from __future__ import annotations

from tequio.ark import tasks
from tequio.ark.events import ArkStaged
from tequio.ark.vocab import Stage
from tequio.catalogue.erasure.events import ErasureRepeated
from tequio.catalogue.events.versions import VersionErased
from tequio.contributions.events import ContributionErased, ContributionMasked, CopiesErased
from tequio.kit.heard import Heard, Reactions
from tequio.people.rights.events import PersonErased, PersonErasedAgain
from tequio.record.events import EntryErased


def queue_ark(heard: Heard) -> None:
    """Put the writing in line. A second job finds it done."""
    if heard.data["stage"] == Stage.WRITING:
        tasks.write_asked_ark.enqueue(public_id=heard.data["ark"])


def forget_arks(heard: Heard) -> None:
    """Delete the arks that hold what was erased."""
    tasks.delete_outdated_arks.call()


REACTIONS: Reactions = {
    ArkStaged: [queue_ark],
    **{one: [forget_arks] for one in (ContributionErased, CopiesErased, EntryErased, ErasureRepeated, VersionErased)},
    **{one: [forget_arks] for one in (ContributionMasked, PersonErased, PersonErasedAgain)},
}
