"""What an office owes in following commitments, and by when."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from django.db.models import Count, Max, QuerySet
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.evidence.models import Piece
from tequio.evidence.queries import Waiting, pieces_to_review
from tequio.kit.articles import fill_sentence
from tequio.kit.cache import cached_in_pages, keep_if_any
from tequio.kit.days import write_day
from tequio.kit.duty import Duty
from tequio.people.queries import Officer
from tequio.people.vocab import COORDINATION
from tequio.plans.models import Commitment, Milestone
from tequio.plans.queries import Gap
from tequio.tracking.models import StatusChange
from tequio.tracking.queries.answering import own_milestones
from tequio.tracking.queries.evidence import returned_to
from tequio.tracking.queries.gaps import find_gaps
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.milestone_duties import OVER, list_milestone_duties

RETURNED, REVIEW, NOBODY = "returned", "review", "nobody"


def duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return what an office owes here: its open milestones, what came back to it, what waits for its review."""
    return [one for source in DUTY_SOURCES for one in source(actor, at)]


def _list_returned(actor: Officer, _at: datetime) -> list[Duty]:
    return [
        mend_piece(piece, piece.milestone.commitment, f"{piece.milestone.get_absolute_url()}#evidence")
        for piece in keep_if_any(returned_to(actor))
        if piece.milestone.commitment.is_published
    ]


def _list_reviews(actor: Officer, _at: datetime) -> list[Duty]:
    return [_review_duty(one) for one in pieces_to_review(actor)]


def open_milestones_of(actor: Officer) -> QuerySet[Milestone]:
    """Return the milestones that an office still has something to say about."""
    return (
        own_milestones(actor)
        .exclude(standing__status__in=OVER)
        .select_related("commitment__plan__jurisdiction", "key_action", "standing")
    )


def _list_gap_duties(actor: Officer, at: datetime) -> list[Duty]:
    if actor.role != COORDINATION:
        return []
    place = actor.office.institution.jurisdiction
    gaps = find_gaps(
        place, Commitment.objects.filter(public(), plan__jurisdiction=place, plan__reported_until=None), at
    )
    return [_gap_duty(one) for one in gaps]


DUTY_SOURCES = (list_milestone_duties, _list_returned, _list_reviews, _list_gap_duties)


def _gap_duty(gap: Gap) -> Duty:
    """Ask the coordination to find who reports on what nobody can."""
    count, first = len(gap.milestones), gap.milestones[0]
    text = ngettext(
        "%(why)s So only the coordination can report on “%(title)s”.",
        "%(why)s So only the coordination can report on %(count)s milestones.",
        count,
    )
    return Duty(
        uid=f"{first.urn}#reporter",
        kind=NOBODY,
        what=text % {"why": gap.sentence, "title": first.short, "count": count},
        url=gap.way.url,
        about=first.commitment.title,
        step=gap.way.text,
    )


def mend_piece(piece: Piece, commitment: Commitment, url: str) -> Duty:
    """Ask whoever handed in a piece of evidence to mend it: it was returned."""
    return Duty(
        uid=f"{piece.urn}#mend",
        kind=RETURNED,
        what=_("Correct “%(title)s”: it was returned") % {"title": piece.title},
        url=url,
        about=commitment.title,
        step=_("Fix it"),
        is_awaited=True,
    )


def _review_duty(one: Waiting) -> Duty:
    said = {"title": one.piece.title, "who": one.piece.office.institution, "day": write_day(one.piece.submitted_on)}
    return Duty(
        uid=f"{one.piece.urn}#review",
        kind=REVIEW,
        what=fill_sentence(_("Review “%(title)s”, handed in by %(who)s on %(day)s"), said),
        url=one.url,
        about=f"{Truncator(one.thing).chars(90)} · {one.about}",
        step=_("Review"),
        is_awaited=True,
    )


def last_changes(milestones: Iterable[int]) -> dict[int, int]:
    """Return the number of the last change of some milestones: whoever saw it knows how they stand. One query."""
    rows = StatusChange.objects.filter(milestone__in=list(milestones)).order_by().values("milestone")
    return {row["milestone"]: row["last"] for row in rows.annotate(last=Max("pk"))}


def find_change(number: int) -> StatusChange | None:
    """Return a change by the number that `last_changes` gave."""
    return StatusChange.objects.select_related("jurisdiction").filter(pk=number).first()


@cached_in_pages
def own_commitments(actor: Officer) -> list[tuple[str, str, int]]:
    """Return the public commitments in which an office has something to say: id, title, and how many milestones."""
    rows = open_milestones_of(actor).order_by().values("commitment__public_id", "commitment__title")
    found = rows.annotate(count=Count("pk")).order_by("commitment__title", "commitment__public_id")
    return [(one["commitment__public_id"], one["commitment__title"], one["count"]) for one in found]
