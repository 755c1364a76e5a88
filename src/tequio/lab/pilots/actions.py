"""Stopping a pilot, having it evaluated, and its adoption. Its words are written as those of every work."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.month import Precision
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.lab.models import Work
from tequio.lab.pilots import events, policies
from tequio.lab.pilots.checks import check_evaluations_used
from tequio.lab.pilots.models import Handover, Pilot
from tequio.lab.pilots.queries.telling import milestones_to_join
from tequio.lab.pilots.vocab import Answer
from tequio.lab.queries import lock_work
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment, Milestone, Template
from tequio.plans.vocab import PartyRole
from tequio.record.actions import record
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.queries import bodies_of_milestone


@transaction.atomic
def stop_pilot(*, pilot: Pilot, reason: str, actor: Actor, at: datetime) -> Pilot:
    """Say that a pilot goes no further, and why. All that it did stays on its page."""
    pilot = lock_work(pilot)
    require(policies.can_stop_pilot(actor, pilot))
    pilot.stopped_on, pilot.why_stopped = pilot.jurisdiction.day_of(at), take_reason(reason)
    record(events.PilotStopped(**_save_and_cite(pilot)), actor=actor, at=at)
    return pilot


@transaction.atomic
def resume_pilot(*, pilot: Pilot, actor: Actor, at: datetime) -> Pilot:
    """Let a pilot go on from where it was stopped. Once more changes nothing."""
    pilot = lock_work(pilot)
    require(policies.can_resume_pilot(actor, pilot))
    if not pilot.stopped_on:
        return pilot
    pilot.stopped_on, pilot.why_stopped = None, ""
    record(events.PilotResumed(**_save_and_cite(pilot)), actor=actor, at=at)
    return pilot


@transaction.atomic
def evaluate_pilot(
    *, pilot: Pilot, commitment: Commitment, criteria: Sequence[str], ends_on: date, actor: Actor, at: datetime
) -> Pilot:
    """Open an evaluation of a pilot under a commitment, where it is scored and published as every other."""
    pilot = lock_work(pilot)
    require(policies.can_evaluate_pilot(actor, pilot))
    check_evaluations_used(pilot)
    with translation.override(settings.LANGUAGE_CODE):
        title = _("Evaluation of the pilot “%(name)s”") % {"name": pilot}
    values = {"title": title, "thing": pilot.title, "starts_on": pilot.jurisdiction.day_of(at), "ends_on": ends_on}
    rows = [{"name": one} for one in criteria]
    made = evaluations.draft_evaluation(commitment=commitment, values=values, criteria=rows, actor=actor, at=at)
    pilot.evaluation = evaluations.WORKFLOW.publish(item=made, actor=actor, at=at)
    record(events.PilotPutToEvaluation(**_save_and_cite(pilot), evaluation=made.urn), actor=actor, at=at)
    return pilot


@transaction.atomic
def answer_handover(
    *, handover: Handover, answer: str, reason: str, revision: int | None = None, actor: Actor, at: datetime
) -> Handover:
    """Adopt a pilot or decline it, in public words. Raises Refused if the offer changed since `revision` was read."""
    handover = lock_work(handover)
    require(policies.can_answer_handover(actor, handover))
    reply = take_reason(reason)
    if (answer, reply) == (handover.answer, handover.reply):
        return handover
    handover.check_revision(revision)
    if answer not in Answer.values:
        raise Refused("answer", _("Choose one from the list."))
    if answer != handover.answer:
        if handover.is_promised:
            raise Refused("answer", _("It is now a public promise: report its progress on its page."))
        if answer == Answer.ACCEPTED and not (allowed := handover.can_write(actor)):
            raise Refused("answer", allowed.reason)
        handover.answered_on = handover.jurisdiction.day_of(at)
        handover.became, handover.commitment, handover.milestone = "", None, None
    handover.answer, handover.reply = answer, reply
    record(events.HandoverAnswered(**_save_and_cite(handover), is_accepted=handover.is_accepted), actor=actor, at=at)
    return handover


@transaction.atomic
def adopt_as_commitment(
    *, handover: Handover, plan: ActionPlan, template: Template, title: str, ends_on: date, actor: Actor, at: datetime
) -> Handover:
    """Begin the draft of a commitment that the adopting institution leads, with its words and a first milestone."""
    handover = lock_work(handover)
    require(policies.can_plan_handover(actor, handover))
    by: dict[str, Any] = {"actor": actor, "at": at}
    values = _describe_step(handover, title, ends_on, at)
    draft = plans.draft_commitment(plan=plan, template=template, author=handover.answerer, **values, **by)
    lead = _name_party(handover) | {"role": PartyRole.LEAD}
    for key, words, rows in (("text", {"text": handover.reply}, []), ("government", {}, [[lead]])):
        if template.section(key):
            draft = plans.edit_section(
                commitment=draft, key=key, values=words, rows=rows, revision=draft.revision, **by
            )
    _add_milestone(handover, draft, values, by)
    _state_promise(handover, draft, None, actor, at)
    return handover


@transaction.atomic
def adopt_as_milestone(
    *, handover: Handover, commitment: Commitment, title: str, ends_on: date, actor: Actor, at: datetime
) -> Handover:
    """Add a milestone for which the adopting institution answers. Raises Refused while the commitment is frozen."""
    handover = lock_work(handover)
    require(policies.can_plan_handover(actor, handover))
    made = _add_milestone(
        handover, commitment, _describe_step(handover, title, ends_on, at), {"actor": actor, "at": at}
    )
    _state_promise(handover, commitment, made, actor, at)
    return handover


@transaction.atomic
def adopt_in_milestone(*, handover: Handover, milestone: Milestone, actor: Actor, at: datetime) -> Handover:
    """Tie what was adopted to an unfinished public milestone for which that institution answers already."""
    handover = lock_work(handover)
    require(policies.can_plan_handover(actor, handover))
    if handover.milestone == milestone:
        return handover
    if not milestones_to_join(handover).contains(milestone) or handover.answerer.pk not in bodies_of_milestone(
        milestone
    ):
        raise Refused(
            "milestone", _("Choose an unfinished milestone for which the adopting institution is responsible.")
        )
    _state_promise(handover, milestone.commitment, milestone, actor, at)
    return handover


def _describe_step(handover: Handover, title: str, ends_on: date, at: datetime) -> dict[str, Any]:
    if ends_on < (today := handover.jurisdiction.day_of(at)):
        raise Refused("ends_on", _("That day has passed: choose a later one."))
    return {"title": title, "start": today, "end": ends_on, "precision": Precision.DAY}


def _name_party(handover: Handover) -> dict[str, Any]:
    return {"name": handover.answerer.name, "institution": handover.answerer}


def _add_milestone(handover: Handover, commitment: Commitment, values: dict[str, Any], by: dict[str, Any]) -> Milestone:
    """Put it last in the tree; where that is made of key actions, under one of its own."""
    told: dict[str, Any] = {"commitment": commitment, "parties": [_name_party(handover)], "revision": None, **by}
    above: dict[str, Any] = {"objective": commitment.objectives.last()}
    if commitment.template.section("key_actions"):
        above = {"key_action": plans.save_key_action(values=values, **told)}
    return plans.save_milestone(values=values | above | {"purpose": handover.reply}, **told)


def _state_promise(
    handover: Handover, commitment: Commitment, milestone: Milestone | None, actor: Actor, at: datetime
) -> None:
    handover.commitment, handover.milestone, handover.became = commitment, milestone, (milestone or commitment).urn
    record(events.HandoverPlanned(**_save_and_cite(handover)), actor=actor, at=at)


def _save_and_cite(work: Work) -> dict[str, Any]:
    work.revision += 1
    work.save()
    return work.envelope | {"text": work.write_text()[1]}
