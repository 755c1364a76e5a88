"""The steps of a launch. Each is saved whole or not at all, by the actions of the rooms below."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.evidence.queries import reviewing_roles
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.people import actions as people
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import institution_called
from tequio.people.vocab import COORDINATION, LIAISON, MONITORING
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import Section
from tequio.portal.events import LaunchStepSaved
from tequio.portal.launch import policies, queries
from tequio.portal.launch.vocab import Step
from tequio.portal.models import Launch
from tequio.record.actions import audit
from tequio.tracking import actions as tracking


@transaction.atomic
def save_institutions(
    *,
    plan: ActionPlan,
    duplicates: Sequence[queries.Duplicate],
    leads: Mapping[Commitment, str],
    actor: Actor,
    at: datetime,
) -> None:
    """Merge the institutions that are one, and name who answers for drafts that named nobody."""
    require(policies.can_launch_plan(actor, plan))
    launch = _lock_launch(plan)
    for pair in duplicates:
        kept, merged = (
            reload_row(Institution.objects.with_unlisted(), one.pk).current for one in (pair.kept, pair.merged)
        )
        if kept != merged:
            people.merge_institutions(kept=kept, merged=merged, actor=actor, at=at)
    for draft, name in leads.items():
        rows = [[{"name": name}]]
        plans.edit_section(
            commitment=draft, key=Section.GOVERNMENT, values={}, rows=rows, revision=draft.revision, actor=actor, at=at
        )
    _save_step(launch, Step.INSTITUTIONS, actor, at)


@transaction.atomic
def save_progress(*, plan: ActionPlan, reports: Sequence[queries.PriorReport], actor: Actor, at: datetime) -> None:
    """Note how milestones stand. Nothing is reported until their commitments are published."""
    require(policies.can_launch_plan(actor, plan))
    launch = _lock_launch(plan)
    launch.progress |= {one.milestone.public_id: [one.status, str(one.finished_on or "")] for one in reports}
    _save_step(launch, Step.PROGRESS, actor, at)


@transaction.atomic
def reset_progress(*, plan: ActionPlan, actor: Actor, at: datetime) -> None:
    """Forget what was noted of the milestones."""
    require(policies.can_launch_plan(actor, plan))
    launch = _lock_launch(plan)
    launch.progress = {}
    _save_step(launch, Step.PROGRESS, actor, at, is_done=False)


@transaction.atomic
def save_rules(*, plan: ActionPlan, period_months: int, is_member: bool, actor: Actor, at: datetime) -> None:
    """Note how often institutions report, and say whether the place belongs to the Partnership."""
    require(policies.can_launch_plan(actor, plan))
    launch = _lock_launch(plan)
    launch.period_months = period_months
    people.set_ogp_membership(jurisdiction=plan.jurisdiction, is_member=is_member, actor=actor, at=at)
    _save_step(launch, Step.RULES, actor, at)


@transaction.atomic
def invite_people(
    *,
    plan: ActionPlan,
    liaisons: Mapping[Institution, str],
    verifier: queries.Verifier | None,
    actor: Actor,
    at: datetime,
) -> None:
    """Invite the liaison of each institution, and whoever will verify."""
    require(policies.can_launch_plan(actor, plan))
    launch = _lock_launch(plan)
    for institution, email in liaisons.items():
        people.invite(institution=institution, role=LIAISON, email=email, actor=actor, at=at)
    if verifier:
        _invite_verifier(launch.plan.jurisdiction, verifier, actor, at)
    _save_step(launch, Step.PEOPLE, actor, at)


@transaction.atomic
def launch_plan(*, plan: ActionPlan, commitments: Sequence[Commitment], actor: Actor, at: datetime) -> None:
    """Publish the final version of a plan with some of its drafts, their progress so far, and its periods."""
    launch = _lock_launch(plan)
    plan = launch.plan
    require(policies.can_launch_plan(actor, plan))
    reports = queries.list_prior_reports(launch, commitments)
    if not plan.is_published:
        plans.publish_plan(plan=plan, is_final=True, actor=actor, at=at)
        if spans := queries.list_periods(plan, launch.period_months, at):
            tracking.lay_periods(plan=plan, spans=spans, actor=actor, at=at)
    name, to_rename = "", queries.find_misnamed(plan)
    try:
        for draft in commitments:
            name = draft.title
            if draft.pk in to_rename:
                plans.update_party_names(commitment=draft, actor=actor, at=at)
            plans.publish_commitment(commitment=draft, actor=actor, at=at)
        for one in reports:
            name = one.milestone.short
            tracking.report_prior_status(
                milestone=one.milestone, status=one.status, finished_on=one.finished_on, actor=actor, at=at
            )
    except Refused as refusal:
        raise Refused(None, f"{name}: {refusal.reason}") from refusal
    _save_step(launch, Step.PUBLISH, actor, at, is_done=False)
    if not queries.list_drafts(plan).exists():
        launch.delete()


def _lock_launch(plan: ActionPlan) -> Launch:
    return queries.get_launch(lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk))


def _save_step(launch: Launch, step: Step, actor: Actor, at: datetime, *, is_done: bool = True) -> None:
    launch.saved_steps = [one for one in launch.saved_steps if one != step] + ([step.value] if is_done else [])
    launch.save()
    trace = LaunchStepSaved(tenant=launch.plan.jurisdiction.urn, subject=launch.plan.urn, step=step.value)
    audit(trace, actor=actor, at=at)


def _invite_verifier(place: Jurisdiction, verifier: queries.Verifier, actor: Actor, at: datetime) -> None:
    """Invite to the monitoring role, and let that role review: civil society reviews only what names it."""
    body = institution_called(place, verifier.institution)
    if body is None:
        if not verifier.sector:
            raise Refused("sector", _("This institution is new here: choose its sector."))
        body = people.add_institution(
            jurisdiction=place, name=verifier.institution, sector=verifier.sector, is_listed=False, actor=actor, at=at
        )
    people.invite(institution=body, role=MONITORING, email=verifier.email, actor=actor, at=at)
    people.change_jurisdiction(
        jurisdiction=place,
        name=place.name,
        time_zone=place.time_zone,
        working_days=place.working_days,
        holidays=map(date.fromisoformat, place.holidays),
        reviewers=[*reviewing_roles(place, LIAISON), *([MONITORING] if verifier.reviews_all else [])],
        reviewers_of_coordination=[*reviewing_roles(place, COORDINATION), MONITORING],
        retention_days=place.retention_days,
        actor=actor,
        at=at,
    )
