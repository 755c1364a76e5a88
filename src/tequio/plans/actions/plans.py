"""Plans: open, change, publish, withdraw."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.models import Jurisdiction
from tequio.plans import document, events, policies
from tequio.plans.actions._publication import publish_text, refuse_stopped_clock
from tequio.plans.actions._reviewing import close_reviews
from tequio.plans.models import ActionPlan
from tequio.plans.vocab import Movers, PublicationKind, State, Version
from tequio.record.actions import audit, record

FIELDS = ("name", "ordinal", "start", "end", "precision", "forum", "version", "predecessor", "description", "movers")


@transaction.atomic
def open_plan(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> ActionPlan:
    """Open the draft of a plan.

    `values` holds any of FIELDS. Raises Refused without a name, or if it ends before it starts.
    """
    require(policies.can_manage_plans(actor, jurisdiction))
    plan = ActionPlan(jurisdiction=jurisdiction)
    _apply_values(plan, values)
    plan.save()
    audit(
        events.PlanDrafted(tenant=jurisdiction.urn, subject=plan.urn, after=document.plan_document(plan)),
        actor=actor,
        at=at,
    )
    return plan


@transaction.atomic
def change_plan(
    *, plan: ActionPlan, values: Mapping[str, Any], revision: int, reason: str = "", actor: Actor, at: datetime
) -> ActionPlan:
    """Change a plan; once it is public this is a correction and needs its reason, which alone changes nothing.

    Raises Refused if somebody else saved since `revision`, or without a reason where one is needed.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk, of=())
    require(policies.can_manage_plans(actor, plan.jurisdiction))
    if plan.revision != revision:
        raise Refused("revision", _("Somebody else saved this plan while you were editing it. Look at it again first."))
    before = document.plan_document(plan)
    _apply_values(plan, values)
    after = document.plan_document(plan)
    if after == before:
        return plan
    plan.revision += 1
    plan.save()
    if plan.state == State.PUBLISHED:
        reason = take_reason(reason)
        made = publish_text(plan, PublicationKind.CORRECTED, reason=reason, actor=actor, at=at)
        record(
            events.PlanCorrected(
                tenant=plan.jurisdiction.urn,
                subject=plan.urn,
                number=made.number,
                text=made.sha256,
                why=hash_text(reason),
            ),
            actor=actor,
            at=at,
        )
    else:
        audit(
            events.PlanDrafted(tenant=plan.jurisdiction.urn, subject=plan.urn, before=before, after=after),
            actor=actor,
            at=at,
        )
    return plan


@transaction.atomic
def publish_plan(
    *, plan: ActionPlan, reason: str = "", is_final: bool = False, actor: Actor, at: datetime
) -> ActionPlan:
    """Make a plan public, its commitments each on its own day. After a public review it `is_final` anyway.

    Raises Refused if it is public already, or without a reason when it was withdrawn before.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk, of=())
    require(policies.can_manage_plans(actor, plan.jurisdiction))
    if plan.state == State.PUBLISHED:
        raise Refused(None, _("This plan is public already."))
    if plan.state == State.WITHDRAWN:
        reason = take_reason(reason)
    if close_reviews(plan, actor=actor, at=at) or is_final:
        plan.version = Version.FINAL
    plan.state = State.PUBLISHED
    plan.revision += 1
    plan.save()
    made = publish_text(plan, PublicationKind.PUBLISHED, reason=reason, actor=actor, at=at)
    record(
        events.PlanPublished(
            tenant=plan.jurisdiction.urn,
            subject=plan.urn,
            number=made.number,
            text=made.sha256,
            version=plan.version,
        ),
        actor=actor,
        at=at,
    )
    return plan


@transaction.atomic
def withdraw_plan(*, plan: ActionPlan, reason: str, actor: Actor, at: datetime) -> ActionPlan:
    """Take a plan out of public view, with everything below it; the record keeps what was stated.

    Raises Refused if it is not public, or without a reason.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk, of=())
    require(policies.can_manage_plans(actor, plan.jurisdiction))
    if plan.state != State.PUBLISHED:
        raise Refused(None, _("This plan is not public."))
    reason = take_reason(reason)
    plan.state = State.WITHDRAWN
    plan.revision += 1
    plan.save()
    made = publish_text(plan, PublicationKind.WITHDRAWN, reason=reason, actor=actor, at=at)
    record(
        events.PlanWithdrawn(
            tenant=plan.jurisdiction.urn, subject=plan.urn, number=made.number, text=made.sha256, why=hash_text(reason)
        ),
        actor=actor,
        at=at,
    )
    return plan


@transaction.atomic
def close_reporting(*, plan: ActionPlan, on: date | None, source: str, actor: Actor, at: datetime) -> ActionPlan:
    """Say up to which day a past plan has information, and by which documents; without a day, take that back.

    Raises Refused unless all its dates had passed when it came to this site (`queries/arrival.py`), for a day before
    its start or after today, and without a source.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk, of=())
    require(policies.can_manage_plans(actor, plan.jurisdiction))
    source, before = words.tidy(source), document.plan_document(plan)
    if on and not plan.start <= on <= plan.jurisdiction.day_of(at):
        raise Refused("on", _("Choose a day between the start of the plan and today."))
    if not source:
        raise Refused("source", _("Name the documents, or say why the day is taken off."))
    plan.reported_until, plan.reported_source = on, source if on else ""
    after = document.plan_document(plan)
    if after == before:
        return plan
    refuse_stopped_clock(plan, at)
    plan.revision += 1
    plan.save()
    named: dict[str, Any] = {"tenant": plan.jurisdiction.urn, "subject": plan.urn}
    if plan.state == State.PUBLISHED:
        made = publish_text(plan, PublicationKind.CORRECTED, reason=source, actor=actor, at=at)
        closed = events.ReportingClosed(**named, number=made.number, text=made.sha256, why=hash_text(source), on=on)
        record(closed, actor=actor, at=at)
    else:
        audit(events.PlanDrafted(**named, before=before, after=after), actor=actor, at=at)
    return plan


def _apply_values(plan: ActionPlan, values: Mapping[str, Any]) -> None:
    for name in (*FIELDS, "original"):
        if name in values:
            value = values[name]
            setattr(plan, name, words.tidy(value) if isinstance(value, str) else value)
    if not plan.name:
        raise Refused("name", _("Give the plan a name."))
    if plan.end < plan.start:
        raise Refused("end", _("It cannot end before it starts."))
    if plan.movers not in Movers.values:
        raise Refused("movers", _("Choose who may move its dates."))
    before = plan.predecessor
    if before is not None and (before.pk == plan.pk or before.jurisdiction_id != plan.jurisdiction_id):
        raise Refused("predecessor", _("Choose another plan of the same government."))
