"""What every action of this room shares: the lock, the change of status, and what its facts are about."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from typing import Any, cast

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused
from tequio.people.models import Institution
from tequio.people.queries import Officer
from tequio.plans.models import Milestone
from tequio.tracking import progress, queries
from tequio.tracking.models import Standing, StatusChange
from tequio.tracking.vocab import Cause, Status

MOST = Decimal(10) ** 12  # what the column holds: twelve digits before the point


def lock_milestone(milestone: Milestone) -> Milestone:
    """Lock a milestone and its commitment, so that two reviewers, or a publication, cannot judge the same state."""
    related = Milestone.with_dropped.select_related("commitment__plan__jurisdiction", "key_action")
    return lock_row(related, milestone.pk, of=("self", "commitment"))


def event_fields(milestone: Milestone) -> dict[str, Any]:
    """Name what a fact of this room is about."""
    commitment = milestone.commitment
    return {"tenant": commitment.plan.jurisdiction.urn, "subject": commitment.urn, "milestone": milestone.urn}


def officer(actor: Actor) -> Officer:
    """Return the actor as the office that every policy of this room has made sure of."""
    return cast(Officer, actor)


def load_standing(milestone: Milestone) -> Standing:
    """Return how a milestone stands, opening its row at the first report."""
    found = Standing.objects.filter(milestone=milestone).first() or Standing()
    found.milestone = milestone
    return found


def save_standing(
    standing: Standing,
    *,
    was: Standing,
    cause: Cause,
    actor: Actor,
    at: datetime,
    happened_on: date | None = None,
    begins: bool = False,
) -> None:
    """Save how a milestone stands and keep the line of its history.

    `happened_on` is the day that a report says; `begins`, that it is the day on which the milestone began.
    """
    if standing.status != was.status or standing.is_claim != was.is_claim:
        standing.since = at
    if begins:
        standing.began_at, standing.began_on = at, happened_on
    elif standing.began_at is None and standing.status != Status.NOT_STARTED:
        standing.began_at = at
    if standing.status != Status.FINISHED:
        standing.finished_at = standing.finished_on = None
    elif standing.finished_at is None or happened_on:
        standing.finished_at, standing.finished_on = at, happened_on
    standing.save()
    StatusChange.objects.create(
        milestone=standing.milestone,
        jurisdiction=standing.milestone.commitment.plan.jurisdiction,
        cause=cause,
        was=was.status,
        was_claim=was.is_claim,
        status=standing.status,
        is_claim=standing.is_claim,
        value=standing.value,
        note=standing.note if cause == Cause.REPORT else "",
        office=officer(actor).office,
        person=officer(actor).user,
        at=at,
        happened_on=happened_on,
    )


def is_proven(milestone: Milestone, standing: Standing) -> bool:
    """Tell whether accepted evidence proves the whole milestone.

    One accepted piece of each announced kind (of any kind where none is announced), and of a numeric target all of it.
    """
    if queries.evidence_lacking(milestone, accepted=True):
        return False
    target = milestone.target
    return not progress.has_target(target) or standing.accepted_value >= (target or 0)


def undo_claim(standing: Standing, cause: Cause, *, actor: Actor, at: datetime) -> bool:
    """Undo a claim whose evidence no longer covers every announced kind; tell whether it did.

    The milestone goes back to what was last true without a claim: at the beginning, to what nobody has confirmed.
    """
    milestone = standing.milestone
    if not standing.is_claim or not queries.evidence_lacking(milestone):
        return False
    was = copy_standing(standing)
    told = StatusChange.objects.filter(milestone=milestone, is_claim=False, cause__in=(Cause.REPORT, Cause.ACCEPTANCE))
    if undone := StatusChange.objects.filter(milestone=milestone, cause=Cause.UNDOING).order_by("-pk").first():
        told = told.exclude(status=Status.FINISHED, pk__lt=undone.pk)  # what verified it then no longer does
    before = told.order_by("-pk").first()
    standing.status = before.status if before else Status.NOT_STARTED
    standing.is_claim = False
    standing.is_confirmed = before is not None
    standing.value = before.value if before else None
    standing.note = before.note if before else ""
    if before is None:
        standing.began_at = standing.began_on = None
    save_standing(standing, was=was, cause=cause, actor=actor, at=at)
    return True


def copy_standing(standing: Standing) -> Standing:
    """Return a copy of how a milestone stands, to compare with later."""
    names = ("status", "is_claim", "is_confirmed", "value", "note")
    return Standing(**{name: getattr(standing, name) for name in names})


def check_value(milestone: Milestone, value: Decimal | None) -> Decimal | None:
    """Check a value reached, in the unit of the milestone's target; raise Refused beside the field."""
    if value is None:
        return None
    if not progress.has_target(milestone.target):
        raise Refused("value", _("This milestone has no numeric target, so it takes no number."))
    if not value.is_finite() or value < 0 or value >= MOST:
        raise Refused("value", _("Write how much has been reached: a number from zero upwards."))
    rounded = value.quantize(Decimal("0.01"))
    if rounded != value:
        raise Refused("value", _("Write the number with at most two decimals."))
    return rounded


def passing_fields(ended: Institution, successor: Institution, succession: str, day: date) -> dict[str, Any]:
    """Name from whom to whom something passes, why and since when."""
    return {"ended": ended.urn, "successor": successor.urn, "succession": succession, "on": day}
