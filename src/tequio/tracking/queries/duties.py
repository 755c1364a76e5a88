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
from tequio.tracking.queries.rows import LeafRow, leaves
from tequio.tracking.vocab import Status

# A milestone of which nothing more can be said: finished or reported so, or over without being done.
OVER = (Status.FINISHED, Status.INCOMPLETE)
MILESTONE, UNREPORTED, RETURNED, REVIEW, NOBODY = "milestone", "unreported", "returned", "review", "nobody"


def duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return what an office owes here: its open milestones, what came back to it, what waits for its review."""
    rows = leaves(own_milestones(actor).exclude(standing__status__in=OVER, standing__is_claim=False), at=at)
    owed = [_milestone_duty(row) for row in rows if not row.is_claim]
    owed += [_evidence_duty(row.milestone) for row in rows if row.is_claim and row.missing_kinds]
    owed += [
        mend_piece(piece, piece.milestone.commitment, f"{piece.milestone.get_absolute_url()}#evidence")
        for piece in returned_to(actor)
        if piece.milestone.commitment.is_published
    ]
    owed += [_review_duty(one) for one in pieces_to_review(actor)]
    return owed + ([_gap_duty(one) for one in _gaps_here(actor, at)] if actor.role == COORDINATION else [])


def open_milestones_of(actor: Officer) -> QuerySet[Milestone]:
    """Return the milestones that an office still has something to say about."""
    return (
        own_milestones(actor)
        .exclude(standing__status__in=OVER)
        .select_related("commitment__plan__jurisdiction", "key_action", "standing")
    )


def _milestone_duty(row: LeafRow) -> Duty:
    one, why = row.milestone, row.reason_of_delay
    has_begun = one.begins_on is None or one.begins_on <= row.on
    if has_begun and not row.is_confirmed:
        kind, what = UNREPORTED, _("Say how it stands, for nobody has: %(title)s")
    else:
        kind, what = MILESTONE, _("Finish: %(title)s")
    return Duty(
        uid=f"{one.urn}#finish",
        kind=kind,
        what=what % {"title": one.short} + (f" ({why})" if why else ""),
        url=one.get_absolute_url() + "#report",
        due=one.ends_on,
        about=one.commitment.title,
        step=_("Report on it"),
        is_late_unreported=row.is_late_unreported,
    )


def _evidence_duty(one: Milestone) -> Duty:
    """Ask for the evidence of what was noted as finished when its plan came to this site."""
    return Duty(
        uid=f"{one.urn}#prove",
        kind=MILESTONE,
        what=_("Reported as finished, and its evidence is missing: %(title)s") % {"title": one.short},
        url=one.get_absolute_url() + "#evidence",
        about=one.commitment.title,
        step=_("Hand in evidence"),
    )


def _gaps_here(actor: Officer, at: datetime) -> list[Gap]:
    place = actor.office.institution.jurisdiction
    return find_gaps(place, Commitment.objects.filter(public(), plan__jurisdiction=place), at)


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
        what=_("Mend “%(title)s”: it was returned") % {"title": piece.title},
        url=url,
        about=commitment.title,
        step=_("Mend it"),
        is_awaited=True,
    )


def _review_duty(one: Waiting) -> Duty:
    said = {"title": one.piece.title, "who": one.piece.office.institution, "day": f"{one.piece.submitted_on:%d/%m/%Y}"}
    return Duty(
        uid=f"{one.piece.urn}#review",
        kind=REVIEW,
        what=_("Review “%(title)s”, handed in by %(who)s on %(day)s") % said,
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


def own_commitments(actor: Officer) -> list[tuple[str, str, int]]:
    """Return the public commitments in which an office has something to say: id, title, and how many milestones."""
    rows = open_milestones_of(actor).order_by().values("commitment__public_id", "commitment__title")
    found = rows.annotate(count=Count("pk")).order_by("commitment__title", "commitment__public_id")
    return [(one["commitment__public_id"], one["commitment__title"], one["count"]) for one in found]
