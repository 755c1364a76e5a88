"""Sharing tasks, and closing them."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Institution
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Officer
from tequio.plans.models import Milestone
from tequio.record.actions import audit
from tequio.tracking.actions._telling import passing_fields
from tequio.tracking.errands import policies
from tequio.tracking.errands.events import ErrandAsked, ErrandClosed
from tequio.tracking.errands.models import LONGEST_NOTE, LONGEST_TEXT, Errand
from tequio.tracking.events import WorkPassedOn

MOST = 12  # institutions that share a task


@transaction.atomic
def ask_errand(
    *,
    milestone: Milestone,
    text: str,
    institutions: Collection[Institution],
    due_on: date | None = None,
    actor: Actor,
    at: datetime,
) -> Errand:
    """Share a task for a milestone with institutions of its place: it stands on the desk of each.

    Raises Denied for whoever may not report on the milestone, and Refused without words or institutions.
    """
    require(policies.can_ask_errand(actor, milestone))
    assert isinstance(actor, Officer)  # noqa: S101 - the policy lets only officers in
    place = milestone.commitment.plan.jurisdiction
    text = " ".join(words.tidy(text).split())
    if not text or words.length(text) > LONGEST_TEXT:
        raise Refused("text", _("Say in one sentence what has to be done."))
    if not 0 < len(institutions) <= MOST or any(one.jurisdiction_id != place.pk for one in institutions):
        raise Refused("institutions", _("Choose between 1 and %(most)s institutions from here.") % {"most": MOST})
    made = Errand.objects.create(milestone=milestone, text=text, due_on=due_on, asked_by=actor.office, asked_at=at)
    made.institutions.set(institutions)
    trace = ErrandAsked(
        tenant=place.urn, subject=milestone.urn, errand=made.urn, institutions=tuple(one.urn for one in institutions)
    )
    audit(trace, actor=actor, at=at)
    return made


@transaction.atomic
def finish_errand(*, errand: Errand, note: str = "", actor: Actor, at: datetime) -> Errand:
    """Say that a shared task is done: for all the institutions that share it."""
    errand = _lock_errand(errand)
    require(policies.can_finish_errand(actor, errand))
    note = words.tidy(note)
    if words.length(note) > LONGEST_NOTE:
        raise Refused("note", _("Write at most %(most)s characters.") % {"most": LONGEST_NOTE})
    errand.note = note
    return _close_errand(errand, actor, at)


@transaction.atomic
def withdraw_errand(*, errand: Errand, actor: Actor, at: datetime) -> Errand:
    """Take back a task that was shared."""
    errand = _lock_errand(errand)
    require(policies.can_withdraw_errand(actor, errand))
    errand.is_withdrawn = True
    return _close_errand(errand, actor, at)


def _lock_errand(errand: Errand) -> Errand:
    related = ("milestone__commitment__plan__jurisdiction", "asked_by")
    return lock_row(Errand.objects.select_related(*related), errand.pk)


def _close_errand(errand: Errand, actor: Actor, at: datetime) -> Errand:
    assert isinstance(actor, Officer)  # noqa: S101 - the policies let only officers in
    errand.closed_by, errand.closed_at = actor.office, at
    errand.save()
    milestone = errand.milestone
    trace = ErrandClosed(
        tenant=milestone.commitment.plan.jurisdiction.urn,
        subject=milestone.urn,
        errand=errand.urn,
        is_withdrawn=errand.is_withdrawn,
    )
    audit(trace, actor=actor, at=at)
    return errand


@transaction.atomic
def pass_on_errand(
    *,
    errand: Errand,
    ended: Institution,
    successor: Institution,
    succession: str,
    day: date,
    actor: Actor,
    at: datetime,
) -> None:
    """Put an open task on the desk of a successor, for the same day."""
    errand = lock_row(Errand.objects, errand.pk)
    require(can_manage_institutions(actor, ended.jurisdiction))
    gone = [one for one in errand.institutions.all() if one.current_id == ended.pk]
    if errand.closed_at or not gone:
        return
    errand.institutions.remove(*gone)
    errand.institutions.add(successor)
    said = passing_fields(ended, successor, succession, day)
    audit(
        WorkPassedOn(tenant=ended.jurisdiction.urn, subject=errand.milestone.urn, thing=errand.urn, **said),
        actor=actor,
        at=at,
    )
