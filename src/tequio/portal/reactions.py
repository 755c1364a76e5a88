"""What the front pages do after a fact: the index of the site search and the tally of all places follow it."""

from __future__ import annotations

from tequio.catalogue.erasure.events import ErasureRepeated
from tequio.catalogue.events.versions import VersionErased
from tequio.contributions.events import ContributionErased, ContributionMasked, CopiesErased
from tequio.jobs.actions import clear_journal
from tequio.kit import clock
from tequio.kit.event import Fact
from tequio.kit.heard import Heard, Reactions
from tequio.observatory.history.events import HistorySourceChanged
from tequio.observatory.sites.events import ReadingChosen, SiteChanged, SiteJudged, SiteRemoved
from tequio.people.events import PartsChosen
from tequio.people.rights.events import PersonErased, PersonErasedAgain
from tequio.portal import dataset, index, tally
from tequio.record.events import EntryErased


def refresh_index(heard: Heard) -> None:
    """Read again what a fact may have changed. Hearing it twice changes nothing."""
    index.refresh_subject(heard.subject, contributions=_name_contributions(heard))


def _name_contributions(heard: Heard) -> list[str]:
    """Return the contributions that a fact changed. One of another room can only have published or withdrawn them."""
    if not heard.type.startswith("contributions."):
        return index.find_unsettled(heard.subject)
    return [heard.data["contribution"]] if "contribution" in heard.data else []


def forget_words(heard: Heard) -> None:
    """Take what was erased out of the index, to its last word, and out of the download. Twice changes nothing."""
    dataset.discard_download()
    said = heard.data.get("contribution")
    index.refresh_subject(heard.subject, contributions=[said] if said else None)
    index.forget_for_good()
    clear_journal()


def forget_person(heard: Heard) -> None:
    """Leave no word of what several apps erased at once; after a restore, no fact of theirs says what it was."""
    if heard.type == PersonErasedAgain.name:
        index.refresh()
    dataset.discard_download()
    index.forget_for_good()
    clear_journal()


def forget_download(heard: Heard) -> None:
    """Delete the download of everything: a large site keeps it for a while, but not with what is public no more."""
    dataset.discard_download()


def refresh_parts(heard: Heard) -> None:
    """Find what stands in a part that a place uses again, and nothing of one that it does without."""
    index.refresh()


def refresh_observed(heard: Heard) -> None:
    """Read again what a site or a workbook tells the observatory: no public fact says that it changed."""
    index.refresh_in_batches(heard.subject)


def settle_observed(heard: Heard) -> None:
    """Find the sites that an observatory reads from now on, and no commitment of one that it reads no more."""
    index.settle_kinds({"observed-site", "observed-commitment"})
    if heard.data.get("step") == "describe":
        index.refresh_kind("observed-site")
    elif heard.data.get("step") == "erase" or heard.data.get("standing") == "retired" or not heard.data:  # or removed
        index.forget_for_good()
        clear_journal()


def refresh_tally(heard: Heard) -> None:
    """Count again what this fact, and all others that wait, may have changed. Hearing it twice changes nothing."""
    tally.catch_up(clock.now())


REACTIONS: Reactions = {
    **{event: [forget_download] for event in dataset.TAKEN_BACK},
    ContributionErased: [forget_words],
    ContributionMasked: [forget_words],
    CopiesErased: [forget_words],  # also after a restore, when no fact is stated again
    EntryErased: [forget_words],
    ErasureRepeated: [forget_words],
    PersonErased: [forget_person],
    PersonErasedAgain: [forget_person],
    VersionErased: [forget_words],
    Fact: [refresh_tally, refresh_index],
    HistorySourceChanged: [refresh_observed],
    SiteChanged: [refresh_observed],
    SiteJudged: [refresh_observed, settle_observed],
    SiteRemoved: [settle_observed],
    ReadingChosen: [settle_observed],
    PartsChosen: [refresh_parts, forget_download],
}
