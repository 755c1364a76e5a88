"""What an office owes in following commitments, and by when."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from django.db.models import Count, Max, QuerySet
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.evidence.models import Piece
from tequio.evidence.queries import Waiting, group_waiting, pieces_to_review
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.cache import cached, cached_in_pages, keep_if_any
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
from tequio.tracking.queries.milestone_duties import OVER, describe_owed, list_milestone_duties, list_owed_among

RETURNED, REVIEW, NOBODY = "returned", "review", "nobody"
NEAR = timedelta(days=30)  # until then, the coordination is only asked to find somebody who reports


def duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return what an office owes here: its open milestones, what came back to it, what waits for its review."""
    return [one for source in DUTY_SOURCES for one in source(actor, at)]


def _list_returned(actor: Officer, _at: datetime) -> list[Duty]:
    back: dict[Milestone, list[Piece]] = {}
    for piece in keep_if_any(returned_to(actor)):
        back.setdefault(piece.milestone, []).append(piece)
    return [
        mend_pieces(pieces, leaf.short, leaf.commitment, f"{leaf.get_absolute_url()}#evidence")
        for leaf, pieces in back.items()
        if leaf.commitment.is_published
    ]


def _list_reviews(actor: Officer, _at: datetime) -> list[Duty]:
    return [_review_duty(some) for some in group_waiting(pieces_to_review(actor))]


def open_milestones_of(actor: Officer, also: Collection[int] = ()) -> QuerySet[Milestone]:
    """Return the milestones that an office still has something to say about."""
    return (
        own_milestones(actor, also)
        .exclude(standing__status__in=OVER)
        .select_related("commitment__plan__jurisdiction", "key_action", "standing")
    )


def milestones_to_report(actor: Actor, at: datetime) -> QuerySet[Milestone]:
    """Return an office's own milestones and, to the coordination, those on which nobody else can report."""
    return own_milestones(actor, _list_unstaffed(actor, at))


def _list_unstaffed(actor: Actor, at: datetime) -> list[int]:
    return cached(_read_unstaffed, actor, at) if isinstance(actor, Officer) and actor.role == COORDINATION else []


def _read_unstaffed(actor: Officer, at: datetime) -> list[int]:
    return [leaf.pk for gap in _find_own_gaps(actor, at) for leaf in gap.milestones]


def _find_own_gaps(actor: Officer, at: datetime) -> list[Gap]:
    place = actor.office.institution.jurisdiction
    followed = Commitment.objects.filter(public(), plan__jurisdiction=place, plan__reported_until=None)
    return find_gaps(place, followed, at)


def _list_gap_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Ask the coordination to report on what nobody else can, once it is late or near, and to find somebody."""
    if actor.role != COORDINATION:
        return []
    gaps, last = _find_own_gaps(actor, at), actor.office.institution.jurisdiction.day_of(at) + NEAR
    owed = list_owed_among([leaf.pk for gap in gaps for leaf in gap.milestones], at)
    return describe_owed([one for one in owed if one[0] <= last], at) + [_gap_duty(one) for one in gaps]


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


def mend_pieces(pieces: Sequence[Piece], thing: str, commitment: Commitment, url: str) -> Duty:
    """Ask the same in one line for all the returned pieces of a thing."""
    duty, count = mend_piece(pieces[0], commitment, url), len(pieces)
    text = ngettext(
        "Correct %(count)s returned item of evidence of “%(thing)s”",
        "Correct %(count)s returned items of evidence of “%(thing)s”",
        count,
    )
    return duty if count == 1 else replace(duty, what=text % {"count": count, "thing": thing})


def _review_duty(waiting: Sequence[Waiting]) -> Duty:
    """Ask in one line for the review of all that proves a thing; the oldest piece comes first."""
    first, count = waiting[0], len(waiting)
    piece, thing, day = first.piece, Truncator(first.thing).chars(90), write_day(first.piece.submitted_on)
    if count == 1:
        said = {"title": piece.title, "who": piece.office.institution, "day": day}
        what = fill_sentence(_("Review “%(title)s”, handed in by %(who)s on %(day)s"), said)
    else:
        what = ngettext(
            "Review %(count)s item of evidence of “%(thing)s”, waiting since %(day)s",
            "Review %(count)s items of evidence of “%(thing)s”, waiting since %(day)s",
            count,
        ) % {"count": count, "thing": thing, "day": day}
    about = f"{thing} · {first.about}" if count == 1 else first.about
    return Duty(f"{piece.urn}#review", REVIEW, what, first.url, about=about, step=_("Review"), is_awaited=True)


def last_changes(milestones: Iterable[int]) -> dict[int, int]:
    """Return the number of the last change of some milestones: whoever saw it knows how they stand. One query."""
    rows = StatusChange.objects.filter(milestone__in=list(milestones)).order_by().values("milestone")
    return {row["milestone"]: row["last"] for row in rows.annotate(last=Max("pk"))}


def find_change(number: int) -> StatusChange | None:
    """Return a change by the number that `last_changes` gave."""
    return StatusChange.objects.select_related("jurisdiction").filter(pk=number).first()


@cached_in_pages
def own_commitments(actor: Officer, at: datetime | None = None) -> list[tuple[str, str, int]]:
    """Return the public commitments in which an office has something to say: id, title, and how many milestones.

    With `at`, of all its `milestones_to_report`.
    """
    leaves = open_milestones_of(actor, _list_unstaffed(actor, at) if at else ())
    rows = leaves.order_by().values("commitment__public_id", "commitment__title")
    found = rows.annotate(count=Count("pk")).order_by("commitment__title", "commitment__public_id")
    return [(one["commitment__public_id"], one["commitment__title"], one["count"]) for one in found]
