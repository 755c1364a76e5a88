"""The evidence of milestones: which pieces may be seen, which wait for whom, and which came back."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise
from typing import Any

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from tequio.evidence.models import Piece
from tequio.evidence.queries import (
    Waiting,
    judged_files,
    original_files,
    people_lists,
    reviewable_pieces,
    reviewing_roles,
)
from tequio.evidence.vocab import UNDONE, EvidenceState
from tequio.files.models import Screening
from tequio.files.queries import Use, screenings_for
from tequio.kit import urn
from tequio.kit.actor import Actor
from tequio.kit.cache import cached_in_pages
from tequio.kit.unions import read_together
from tequio.people.models import Office, User
from tequio.people.queries import Bench, Officer, bench_of
from tequio.people.vocab import CIVIL_SOCIETY, COORDINATION, MONITORING
from tequio.plans.models import Commitment, Milestone
from tequio.record import queries as record
from tequio.tracking.models import Evidence, Review, StatusChange
from tequio.tracking.queries.answering import (
    open_milestones,
    own_milestones,
    sharing,
    sharing_bodies,
)
from tequio.tracking.queries.lists import is_public, public
from tequio.tracking.queries.rows import LeafRow, leaves
from tequio.tracking.vocab import CLAIM

_PLACE = "milestone__commitment__plan__jurisdiction"
_LOADED = (
    _PLACE,
    "milestone__key_action",
    "office__institution",
    "office__role",
    "file__public_copy",
    "file__screening",
    "file__original",
    "cited",
)
# What a page says of the version that a piece is; read only where there is one.
CITED_DATASET = "cited__version__dataset"


@dataclass(frozen=True)
class PieceRow:
    """A piece as an actor may see it. Where it is not open: only its kind, office, dates, state and hash."""

    evidence: Evidence
    is_open: bool
    may_review: bool
    may_withdraw: bool
    review: Review | None
    screening: Screening | None = None
    undone: Sequence[tuple[Review, Review]] = ()  # each review that was taken back, with what took it back


@cached_in_pages
def reviewers_of(milestone: Milestone, at: datetime) -> dict[int, list[Office]]:
    """Return, for each piece of a milestone that waits, the offices of its place that may review it; four queries."""
    waiting = Evidence.objects.filter(milestone=milestone, state=EvidenceState.SUBMITTED)
    return name_reviewers(waiting.select_related("office__institution"), milestone, milestone.commitment, at)


def name_reviewers(
    waiting: Iterable[Piece], thing: Milestone | Commitment, commitment: Commitment, at: datetime
) -> dict[int, list[Office]]:
    """Return the same for any pieces that wait and prove something of a commitment."""
    pieces, place = list(waiting), commitment.plan.jurisdiction
    if not pieces:
        return {}
    bench, sharers = bench_of(place, at), sharing_bodies(thing)
    return {one.pk: find_judges(one, bench, sharers) for one in pieces}


def find_judges(piece: Piece, bench: Bench, sharers: Collection[int]) -> list[Office]:
    """Return the offices of a place that may review a piece; civil society reviews what it takes part in."""
    able = bench.offices(
        roles=reviewing_roles(bench.place, piece.office.role_id),
        bodies=(piece.office.institution.current_id,),
        since=piece.submitted_on,
        by=piece.submitted_by_id,
    )
    return [who for who in able if who.role_id != CIVIL_SOCIETY or who.institution.current_id in sharers]


@dataclass(frozen=True)
class Desk:
    """What waits on an office's desk."""

    rows: list[LeafRow]
    queue: list[Evidence]
    returned: list[Evidence]


def evidence_visible_to(actor: Actor) -> QuerySet[Evidence]:
    """Return the pieces whose content an actor may see, as policies.can_view_evidence tells of one."""
    pieces = Evidence.objects.select_related(*_LOADED)
    return pieces.filter(accepted_and_public("milestone__commitment__") | _known_to_actor(actor))


def photographs_of(commitment: Commitment) -> QuerySet[Evidence]:
    """Return the pictures of a commitment that everybody sees, in the order in which they were taken."""
    pieces = Evidence.objects.filter(accepted_and_public("milestone__commitment__"), milestone__commitment=commitment)
    pieces = pieces.filter(file__is_private=False, file__public_copy__media_type__startswith="image/")
    return pieces.select_related(*_LOADED).order_by(Coalesce("dated_on", "submitted_on"), "pk")


def review_queue(actor: Actor) -> QuerySet[Evidence]:
    """Return the pieces that an actor may review, as policies.can_review_evidence tells of one, the oldest first."""
    followed = evidence_visible_to(actor).filter(open_milestones("milestone__"))
    return reviewable_pieces(followed, actor, _PLACE)


def waiting_evidence(actor: Officer) -> list[Waiting]:
    """Return the same for the queue of everything that waits for an officer's review; two queries."""
    return [
        Waiting(
            piece=one,
            thing=one.milestone.title,
            about=one.milestone.commitment.title,
            url=one.get_absolute_url(),
            place=one.milestone.commitment.plan.jurisdiction,
        )
        for one in review_queue(actor)
    ]


@cached_in_pages
def pieces_of(milestone: Milestone, actor: Actor) -> list[PieceRow]:
    """Return a milestone's pieces, oldest first, each with what the actor may see of it and do about it."""
    pieces = Evidence.objects.filter(milestone=milestone).select_related(*_LOADED)
    listed = list(
        pieces.prefetch_related("reviews__office__institution", "heir", CITED_DATASET).order_by("submitted_at", "pk")
    )
    seen = set(evidence_visible_to(actor).filter(milestone=milestone).values_list("pk", flat=True))
    mine = set(review_queue(actor).filter(milestone=milestone).values_list("pk", flat=True))
    found = screenings_for(actor, [one.file_id for one in listed if one.file_id])
    return [_piece_row(one, actor, seen, mine, found) for one in listed]


def _piece_row(one: Evidence, actor: Actor, seen: set[int], mine: set[int], found: Mapping[int, Screening]) -> PieceRow:
    reviews = list(one.reviews.all())
    own = isinstance(actor, Officer) and (actor.office.pk == one.office_id or actor.institution_id == one.heir_id)
    return PieceRow(
        evidence=one,
        is_open=one.pk in seen,
        may_review=one.pk in mine,
        may_withdraw=own and one.state == EvidenceState.SUBMITTED and is_public(one.milestone.commitment),
        review=reviews[0] if reviews and reviews[0].decision != UNDONE else None,
        undone=[pair for pair in pairwise(reversed(reviews)) if pair[1].decision == UNDONE],
        screening=found.get(one.file_id or 0),
    )


def originals_visible(files: Iterable[int], actor: Actor) -> set[int]:
    """Return which originals an actor may download: its institution handed them in, or it reviews them."""
    own = match_holder(actor.institution_id) if isinstance(actor, Officer) else None
    return original_files(Evidence.objects.filter(_known_to_actor(actor)), actor, _PLACE, set(files), own)


def files_judged(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them, because of the evidence that they are."""
    return judged_files(Evidence.objects.filter(_known_to_actor(actor)), actor, _PLACE, files)


def select_addresses(which: Q) -> QuerySet[Evidence]:
    """Return some pieces with only what names them and leads to them."""
    above = (f"milestone__{one}" for one in ("public_id", "title", "commitment__public_id"))
    return Evidence.objects.filter(which).select_related(_PLACE).only("public_id", "title", "file", _PLACE, *above)


def milestones_of_files(files: Collection[int]) -> dict[int, Use]:
    """Return which milestone each of some files proves."""
    found = select_addresses(Q(file__in=set(files)))
    return {one.file_id: Use(one.milestone.title, one.get_absolute_url()) for one in found if one.file_id is not None}


def lists_of_people(files: Collection[int]) -> set[int]:
    """Return which files were handed in as a list of people."""
    return people_lists(Evidence.objects.all(), files)


def files_visible(files: Iterable[int], actor: Actor) -> set[int]:
    """Return which of some stored files an actor may download because of the evidence that they are."""
    found = evidence_visible_to(actor).filter(file__in=set(files))
    return {key for key in found.values_list("file_id", flat=True) if key is not None}


def evidence_with_file(file: str) -> QuerySet[Evidence]:
    """Return the pieces that are a stored file, by its urn."""
    return Evidence.objects.select_related(*_LOADED).filter(file__public_id=urn.parse(file).id)


def is_copy_cited(piece: Piece, subject: str) -> bool:
    """Tell whether the last fact about a piece, among those of a subject, cites the public copy that it has now."""
    told = (row.stated for row in record.entries_of(subject).iterator())
    last = next((one for one in told if one and one.data.get("piece") == piece.urn), None)
    return last is None or piece.proofs[-1].sha256 in {one.sha256 for one in last.evidence}


def accepted_pieces(milestones: Iterable[int]) -> dict[int, list[str]]:
    """Return the public ids of the accepted pieces behind some milestones."""
    found: dict[int, list[str]] = defaultdict(list)
    accepted = Evidence.objects.filter(milestone__in=set(milestones), state=EvidenceState.ACCEPTED)
    for key, piece in accepted.order_by("submitted_at", "pk").values_list("milestone_id", "public_id"):
        found[key].append(piece)
    return found


def personal_data(user: User) -> dict[str, Any]:
    """Return what this room keeps about an account: what it reported, handed in and reviewed."""
    parts: list[tuple[QuerySet[Any], str]] = [
        (StatusChange.objects.filter(person=user), "milestone__public_id is_claim status note at happened_on"),
        (Evidence.objects.filter(submitted_by=user), "public_id milestone__public_id title submitted_at"),
        (Review.objects.filter(person=user), "evidence__public_id decision reason at"),
    ]
    changes, pieces, reviews = read_together({rows.model: (rows, names.split()) for rows, names in parts}).values()
    return {
        "status_changes": [
            {
                "milestone": record.urn("milestone", milestone),
                "status": CLAIM if is_claim else status,
                "note": note,
                "at": at.isoformat(),
                "happened_on": day and day.isoformat(),
            }
            for milestone, is_claim, status, note, at, day in changes
        ],
        "evidence": [
            {
                "evidence": record.urn("evidence", piece),
                "milestone": record.urn("milestone", milestone),
                "title": title,
                "at": at.isoformat(),
            }
            for piece, milestone, title, at in pieces
        ],
        "reviews": [
            {"evidence": record.urn("evidence", piece), "decision": decision, "reason": reason, "at": at.isoformat()}
            for piece, decision, reason, at in reviews
        ],
    }


def match_holder(institution: int) -> Q:
    """Keep the pieces for which an institution answers: it handed them in, or inherited them."""
    return Q(heir=institution) | Q(heir=None, office__institution=institution)


def returned_to(actor: Actor) -> QuerySet[Evidence]:
    """Return what came back to the actor's institution and has no successor yet, the newest first."""
    if not isinstance(actor, Officer):
        return Evidence.objects.none()
    pieces = Evidence.objects.filter(match_holder(actor.institution_id), state=EvidenceState.RETURNED)
    pieces = pieces.filter(milestone__is_dropped=False)
    return pieces.filter(successors__isnull=True).select_related(*_LOADED).order_by("-submitted_at", "-pk")


def desk(actor: Actor, *, at: datetime, limit: int | None = None) -> Desk:
    """Return what the actor's institution answers for, what it may review, and what came back to it."""
    own, queue, back = own_milestones(actor), review_queue(actor), returned_to(actor)
    if limit is not None:
        own, queue, back = own[:limit], queue[:limit], back[:limit]
    return Desk(leaves(own, at=at), list(queue), list(back))


def accepted_and_public(commitment: str) -> Q:
    """Keep the pieces that everybody sees: accepted, of something public. `commitment` leads to its commitment."""
    return public(commitment) & Q(state=EvidenceState.ACCEPTED)


def known_to(actor: Officer, commitment: str, shared: Q) -> Q:
    """Keep the pieces that an office knows, accepted or not: its institution's own, and those that it oversees.

    `commitment` leads there from a piece; `shared` keeps those of work that the actor's organisation shares.
    """
    seen_by_all = public(commitment)
    here = Q(**{f"{commitment}plan__jurisdiction": actor.jurisdiction_id})
    own = Q(office__institution=actor.institution_id) | Q(heir=actor.institution_id)
    if actor.role == COORDINATION:
        return own | here
    if actor.role == MONITORING:
        return own | here & seen_by_all
    if actor.role == CIVIL_SOCIETY:
        return own | (here | seen_by_all) & shared
    return own


def _known_to_actor(actor: Actor) -> Q:
    if not isinstance(actor, Officer):
        return Q(pk__in=[])
    return known_to(actor, "milestone__commitment__", sharing(actor.institution_id, "milestone__"))
