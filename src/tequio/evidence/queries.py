"""Which pieces wait for whom: what policies.can_review tells of one, told of many."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from django.db.models import OuterRef, Q, QuerySet

from tequio.evidence.models import Piece
from tequio.evidence.vocab import STANDING_PIECES, EvidenceState
from tequio.kit.actor import Actor
from tequio.kit.part import keep_used
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.people.queries import (
    DEFAULT_REVIEWERS,
    DEFAULT_REVIEWERS_OF_COORDINATION,
    Officer,
    belongs_to,
    own_work,
)
from tequio.people.vocab import CIVIL_SOCIETY, COORDINATION, REVIEWERS


@dataclass(frozen=True)
class Waiting:
    """A piece that waits for somebody's review: what it proves, what that is part of, and where it is reviewed."""

    piece: Piece
    thing: str
    about: str
    url: str
    place: Jurisdiction

    @property
    def search_text(self) -> str:
        """What a search looks at."""
        said = (self.piece.title, self.piece.get_kind_display(), self.thing, self.about, self.piece.office.institution)
        return " ".join(map(str, said))


# Filled by the rooms above: the pieces of each that an officer may review; a fixed number of queries.
queues: Slot[[Officer], Iterable[Waiting]] = Slot("evidence.queues")


def pieces_to_review(actor: Actor, place: Jurisdiction | None = None) -> list[Waiting]:
    """Return every piece that an actor may review, whatever it proves, the oldest first; of one place if given."""
    if not isinstance(actor, Officer) or actor.role not in REVIEWERS:
        return []
    waiting = keep_used(one for answer in queues.ask(actor) for one in answer)
    found = [one for one in waiting if place is None or one.place.pk == place.pk]
    return sorted(found, key=lambda one: one.piece.submitted_at)


def group_waiting(waiting: Iterable[Waiting]) -> list[list[Waiting]]:
    """Put together the pieces that prove one thing and are reviewed on one page, in the order of each group's first."""
    found: dict[tuple[str, str], list[Waiting]] = {}
    for one in waiting:
        found.setdefault((one.url.partition("#")[0], one.thing), []).append(one)
    return list(found.values())


def reviewable_pieces[P: Piece](pieces: QuerySet[P], actor: Actor, place: str) -> QuerySet[P]:
    """Keep the pieces that an actor may review, the oldest first; `place` leads from a piece to its jurisdiction."""
    if not isinstance(actor, Officer) or actor.role not in REVIEWERS:
        return pieces.none()
    waiting = pieces.filter(_reviewable_by_role(actor, place), state=EvidenceState.SUBMITTED).exclude(
        submitted_by=actor.user.pk
    )
    return waiting.exclude(own_work(actor, day=OuterRef("submitted_on"))).order_by("submitted_at", "pk")


def judged_files[P: Piece](pieces: QuerySet[P], actor: Actor, place: str, files: Collection[int]) -> set[int]:
    """Return of which of some files an actor decides who reads them: whoever may review the piece, also afterwards."""
    if not isinstance(actor, Officer) or actor.role not in REVIEWERS:
        return set()
    asked = pieces.filter(state__in=STANDING_PIECES, file__in=set(files))
    mine = asked.filter(_reviewable_by_role(actor, place)).exclude(submitted_by=actor.user.pk)
    return set(mine.exclude(own_work(actor, day=OuterRef("submitted_on"))).order_by().values_list("file_id", flat=True))


def original_files[P: Piece](
    pieces: QuerySet[P], actor: Actor, place: str, files: Collection[int], held: Q | None = None
) -> set[int]:
    """Return which originals an actor may download: its institution handed them in, or it decides who reads them.

    `held` keeps the pieces of its institution, where a table knows of more than those that it handed in.
    """
    if not isinstance(actor, Officer):
        return set()
    own = pieces.filter(held or Q(office__institution=actor.institution_id), file__in=set(files)).order_by()
    return set(own.values_list("file_id", flat=True)) | judged_files(pieces, actor, place, files)


def people_lists[P: Piece](pieces: QuerySet[P], files: Collection[int]) -> set[int]:
    """Return which of some files were handed in as a list of people."""
    found = pieces.filter(file__in=set(files)).order_by().only("kind", "title", "file_id")
    return {one.file_id for one in found if one.file_id is not None and one.lists_people}


def reviewing_roles(jurisdiction: Jurisdiction, role: str) -> tuple[str, ...]:
    """Return the roles that review what an office of some role hands in; an empty setting means the default."""
    if role == COORDINATION:
        chosen = jurisdiction.reviewers_of_coordination or DEFAULT_REVIEWERS_OF_COORDINATION
    else:
        chosen = jurisdiction.reviewers or DEFAULT_REVIEWERS
    return tuple(one for one in chosen if one in REVIEWERS)


def shares_institution(actor: Officer, evidence: Piece) -> bool:
    """Tell whether a person holds, or held when the piece was handed in, an office of the same institution."""
    return belongs_to(actor, (evidence.office.institution.current_id,), since=evidence.submitted_on)


def _reviewable_by_role(actor: Officer, place: str) -> Q:
    """Keep the pieces of the places that let this role review them, by the role that handed them in."""
    of_coordination, others = [], []
    for one in _list_reviewed_places(actor):
        if actor.role in reviewing_roles(one, COORDINATION):
            of_coordination.append(one.pk)
        if actor.role in reviewing_roles(one, ""):
            others.append(one.pk)
    by_coordination = Q(office__role=COORDINATION)
    return by_coordination & Q(**{f"{place}__in": of_coordination}) | ~by_coordination & Q(**{f"{place}__in": others})


def _list_reviewed_places(actor: Officer) -> list[Jurisdiction]:
    """Civil society reviews in every place, others in their own, which a request has read with their office."""
    places = Jurisdiction.objects.only("pk", "reviewers", "reviewers_of_coordination")
    if actor.role == CIVIL_SOCIETY:
        return list(places)
    return [actor.office.institution.jurisdiction if actor.ties else places.get(pk=actor.jurisdiction_id)]
