"""What an office owes of its milestones. Thousands are counted from bare columns; only those shown are read whole."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import date, datetime
from functools import cache

from django.db.models import Case, Prefetch, Q, TextField, When
from django.db.models.functions import Cast, Coalesce
from django.utils.dateparse import parse_date
from django.utils.translation import gettext as _

from tequio.evidence.vocab import STANDING_PIECES
from tequio.kit.cache import cached
from tequio.kit.clock import find_day
from tequio.kit.duty import Duty
from tequio.kit.when import when
from tequio.people.queries import Officer
from tequio.plans.models import Commitment, Milestone
from tequio.tracking.models import Standing
from tequio.tracking.queries.answering import entrusted_to
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.proof import read_proof
from tequio.tracking.queries.rows import LeafRow, lacking_kinds, standing_of
from tequio.tracking.vocab import Status

# A milestone of which nothing more can be said: finished or reported so, or over without being done.
OVER = (Status.FINISHED, Status.INCOMPLETE)
MILESTONE, UNREPORTED = "milestone", "unreported"
_MOVING, _CLAIMED, _CLOSED = range(3)

# The last day (`date.max` if there is none), the title of the commitment, the key of the milestone, the kind of duty.
Owed = tuple[date, str, int, str]


def list_milestone_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Return a duty for each of an office's milestones that is open, or lacks its evidence."""
    return describe_owed(list_owed(actor, at), at)


def list_owed(actor: Officer, at: datetime) -> list[Owed]:
    """Return the same in brief, the first to end first."""
    return _keep_owed(*cached(_read_own, actor, at))


def list_owed_among(milestones: Collection[int], at: datetime) -> list[Owed]:
    """Return the same of some milestones, whoever answers for them."""
    return _keep_owed(*_read_milestones(Q(pk__in=milestones), at)) if milestones else []


def _keep_owed(commitments: list[int], own: list[Owed]) -> list[Owed]:
    if not own:
        return []
    reported = Standing.objects.filter(milestone__commitment__in=commitments, is_confirmed=True)
    stage = Case(When(is_claim=True, then=_CLAIMED), When(status__in=OVER, then=_CLOSED), default=_MOVING)
    stages = dict(reported.values_list("milestone", stage))
    found = [
        (due, about, key, MILESTONE if key in stages else kind)
        for due, about, key, kind in own
        if stages.get(key, _MOVING) == _MOVING
    ]
    if claims := [key for key, one in stages.items() if one == _CLAIMED]:
        kinds, pieces = read_proof(claims)
        bare = {key for key in claims if lacking_kinds(kinds.get(key, ()), pieces.get(key, Counter()), STANDING_PIECES)}
        found += [(date.max, about, key, MILESTONE) for _due, about, key, _kind in own if key in bare]
    return sorted(found)


def _read_own(actor: Officer, at: datetime) -> tuple[list[int], list[Owed]]:
    """Return an office's commitments, and what it would owe had nobody reported: this changes only with the plan."""
    return _read_milestones(entrusted_to(actor), at)


def _read_milestones(which: Q, at: datetime) -> tuple[list[int], list[Owed]]:
    own = Milestone.objects.filter(which).order_by()
    # Days come as text: few differ, and to make a date of each takes longer than the query.
    days = (Cast(Coalesce(one, f"key_action__{one}"), TextField()) for one in ("start", "end"))
    precision = Case(When(end=None, then="key_action__precision"), default="precision")
    rows = list(own.values_list("pk", "commitment", *days, precision))
    find_last, find_today = cache(_find_last_day), cache(lambda zone: find_day(at, zone).isoformat())
    shown = Commitment.objects.filter(public(""), plan__reported_until=None, pk__in=sorted({row[1] for row in rows}))
    named = shown.order_by("pk").values_list("pk", "title", "plan__jurisdiction__time_zone")
    above = {key: (title, find_today(zone)) for key, title, zone in named}
    return list(above), sorted(
        (find_last(end, exactness), title, key, MILESTONE if start and start > today else UNREPORTED)
        for key, commitment, start, end, exactness in rows
        if commitment in above
        for title, today in [above[commitment]]
    )


def _find_last_day(end: str | None, precision: str) -> date:
    found = when(parse_date(end or ""), precision)
    return found.last if found else date.max


def describe_owed(owed: Sequence[Owed], at: datetime) -> list[Duty]:
    """Make duties of some of what `list_owed` returned."""
    if not owed:
        return []
    leaves = Milestone.objects.filter(pk__in=[one[2] for one in owed])
    whole = Prefetch("commitment", Commitment.objects.select_related("plan__jurisdiction"))
    found = leaves.select_related("key_action", "standing").prefetch_related(whole).in_bulk()
    kinds, pieces = read_proof(list(found))
    return [
        _make_duty(LeafRow(leaf, standing_of(leaf), on, kinds.get(key, ()), pieces.get(key, Counter()), ()), kind)
        for _due, _about, key, kind in owed
        if (leaf := found.get(key))
        for on in [leaf.commitment.plan.jurisdiction.day_of(at)]
    ]


def _make_duty(row: LeafRow, kind: str) -> Duty:
    leaf = row.milestone
    url, about, named = leaf.get_absolute_url(), leaf.commitment.title, {"title": leaf.short}
    if row.is_claim:  # noted as finished when its plan came to this site
        what = _("Reported as finished, and its evidence is missing: %(title)s") % named
        return Duty(f"{leaf.urn}#prove", kind, what, f"{url}#report", None, about, _("Hand in evidence"))
    what = (
        _("Report how it stands (no report yet): %(title)s") if kind == UNREPORTED else _("Finish: %(title)s")
    ) % named
    return Duty(
        uid=f"{leaf.urn}#finish",
        kind=kind,
        what=f"{what} ({why})" if (why := row.reason_of_delay) else what,
        url=f"{url}#report",
        due=row.ends_on,
        about=about,
        step=_("Report on it"),
        is_late_unreported=row.is_late_unreported,
    )
