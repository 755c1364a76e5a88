"""What an office owes of its milestones. What the plan says is cached apart from how they stand, which changes more."""

from __future__ import annotations

from collections import Counter
from datetime import date, datetime
from decimal import Decimal
from functools import cache
from typing import Any, NamedTuple

from django.db.models import F, Prefetch
from django.utils.translation import gettext as _

from tequio.kit.cache import cached
from tequio.kit.duty import Duty
from tequio.kit.month import Precision
from tequio.people.queries import Officer
from tequio.plans.models import Commitment, Milestone
from tequio.tracking.models import Standing
from tequio.tracking.queries.answering import entrusted_to, open_milestones
from tequio.tracking.queries.proof import announced_kinds, pieces_by_kind
from tequio.tracking.queries.rows import LeafRow
from tequio.tracking.vocab import Status

# A milestone of which nothing more can be said: finished or reported so, or over without being done.
OVER = (Status.FINISHED, Status.INCOMPLETE)
MILESTONE, UNREPORTED = "milestone", "unreported"
_STANDING = ("status", "is_claim", "is_confirmed", "value")


class _Terms(NamedTuple):
    """What the plan asks of a milestone, and the day of its place."""

    begins_on: date | None
    ends_on: date | None
    target: Decimal | None
    announced: tuple[str, ...]
    on: date


def list_milestone_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return a duty for each of an office's milestones that is open, or lacks its evidence."""
    commitments, own = cached(_read_own, actor, at)
    if not own:
        return []
    leaves = Milestone.objects.filter(commitment__in=commitments)
    rows = Standing.objects.filter(milestone__in=leaves).values_list("milestone", *_STANDING)
    standings, pieces, judge = {row[0]: row[1:] for row in rows}, pieces_by_kind(leaves), cache(_judge_terms)
    return [
        Duty(urn + one.uid, one.kind, one.what % {"title": title}, url + one.url, one.due, about, one.step,
             is_late_unreported=one.is_late_unreported)
        for key, terms, urn, title, url, about in own
        if (one := judge(terms, standings.get(key, ()), tuple(pieces.get(key, ()))))
    ]  # fmt: skip


def _read_own(actor: Officer, at: datetime) -> tuple[list[int], list[tuple[int, _Terms, str, str, str, str]]]:
    found = Milestone.objects.filter(open_milestones(), entrusted_to(actor)).order_by(
        F("end").asc(nulls_last=True), "pk"
    )
    whole = Prefetch("commitment", Commitment.objects.select_related("plan__jurisdiction"))
    leaves = list(found.select_related("key_action").prefetch_related(whole))
    days = {one.pk: one.plan.jurisdiction.day_of(at) for one in {leaf.commitment for leaf in leaves}}
    kinds, share = announced_kinds(Milestone.objects.filter(commitment__in=sorted(days))), cache(_Terms)
    return sorted(days), [
        (one.pk, terms, one.urn, one.short, one.get_absolute_url(), one.commitment.title)
        for one in leaves
        for terms in [share(one.begins_on, one.ends_on, one.target, kinds.get(one.pk, ()), days[one.commitment_id])]
    ]


def _judge_terms(terms: _Terms, stands: tuple[Any, ...], pieces: tuple[tuple[str, str], ...]) -> Duty | None:
    """Return the duty of any milestone that stands so: its title, urn and address are still to be put in."""
    milestone = Milestone(public_id="", end=terms.ends_on, precision=Precision.DAY, target=terms.target)
    standing = Standing(**dict(zip(_STANDING, stands, strict=False)))
    row = LeafRow(milestone, standing, terms.on, terms.announced, Counter(pieces), parties=())
    if row.is_claim and row.missing_kinds:  # noted as finished when its plan came to this site
        what = _("Reported as finished, and its evidence is missing: %(title)s")
        return Duty("#prove", MILESTONE, what, "#evidence", step=_("Hand in evidence"))
    if row.is_claim or row.status in OVER:
        return None
    if (terms.begins_on or terms.on) <= terms.on and not row.is_confirmed:
        kind, what = UNREPORTED, _("Say how it stands, for nobody has: %(title)s")
    else:
        kind, what = MILESTONE, _("Finish: %(title)s")
    if why := row.reason_of_delay:
        what += f" ({why.replace('%', '%%')})"
    return Duty(
        "#finish",
        kind,
        what,
        "#report",
        terms.ends_on,
        "",
        _("Report on it"),
        is_late_unreported=row.is_late_unreported,
    )
