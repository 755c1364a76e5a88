"""Lessons outside of any gathering, and recommendations that become somebody's task."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import events, policies
from tequio.gatherings.models import Lesson
from tequio.gatherings.vocab import LessonKind
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people.models import Institution, Jurisdiction
from tequio.record.actions import record


@transaction.atomic
def add_lesson(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> Lesson:
    """Write down something learned that no gathering said; public at once.

    `values` has kind, text, source, and where known addressee and said_on. Raises Refused without kind, text or source.
    """
    require(policies.can_manage_gatherings(actor, jurisdiction))
    said = _read_lesson(values)
    day = values.get("said_on") or jurisdiction.day_of(at)
    lesson = Lesson.objects.create(jurisdiction=jurisdiction, said_on=day, **said)
    fact = events.LessonAdded(
        tenant=jurisdiction.urn,
        subject=jurisdiction.urn,
        lesson=lesson.urn,
        kind=lesson.kind,
        text=hash_text(lesson.text),
    )
    record(fact, actor=actor, at=at)
    return lesson


@transaction.atomic
def correct_lesson(*, lesson: Lesson, values: Mapping[str, Any], reason: str, actor: Actor, at: datetime) -> Lesson:
    """Correct, with a reason, what `add_lesson` took or the `outcome`; each as far as the actor may."""
    lesson = _lock_lesson(lesson)
    require(policies.can_correct_lesson(actor, lesson))
    if "text" in values:
        require(policies.can_reword_lesson(actor, lesson))
        for name, value in (_read_lesson(values) | {"said_on": values.get("said_on") or lesson.said_on}).items():
            setattr(lesson, name, value)
    if lesson.owner_id and lesson.kind != LessonKind.RECOMMENDATION:
        raise Refused("kind", _("Only a recommendation can be assigned as a task."))
    if lesson.settled_on and "outcome" in values:
        lesson.outcome = _read_outcome(values["outcome"])
    if not has_changes(lesson):
        return lesson
    lesson.reason = take_reason(reason)
    lesson.save()
    fact = events.LessonCorrected(
        tenant=lesson.jurisdiction.urn,
        subject=lesson.subject_urn,
        lesson=lesson.urn,
        kind=lesson.kind,
        text="" if lesson.gathering_id else hash_text(lesson.text),
        outcome=lesson.outcome and hash_text(lesson.outcome),
        why=hash_text(lesson.reason),
    )
    record(fact, actor=actor, at=at)
    return lesson


@transaction.atomic
def assign_recommendation(
    *, lesson: Lesson, owner: Institution, due_on: date | None, actor: Actor, at: datetime
) -> Lesson:
    """Ask an institution to see to a recommendation by a day. Raises Refused for one of another place.

    Whoever is asked again for what it was asked already hears nothing new; what was settled is open again.
    """
    lesson = _lock_lesson(lesson)
    require(policies.can_assign_recommendation(actor, lesson))
    if owner.jurisdiction_id != lesson.jurisdiction_id:
        raise Refused("owner", _("Choose an institution from this government's directory."))
    lesson.owner, lesson.due_on = owner, due_on
    lesson.settled_on, lesson.outcome = None, ""
    if not has_changes(lesson):
        return lesson
    lesson.save()
    fact = events.RecommendationAssigned(
        tenant=lesson.jurisdiction.urn, subject=lesson.subject_urn, lesson=lesson.urn, institution=owner.urn, due=due_on
    )
    record(fact, actor=actor, at=at)
    return lesson


@transaction.atomic
def settle_recommendation(*, lesson: Lesson, outcome: str, actor: Actor, at: datetime) -> Lesson:
    """Say what was done about a recommendation. Raises Refused without words."""
    lesson = _lock_lesson(lesson)
    require(policies.can_settle_recommendation(actor, lesson))
    lesson.outcome, lesson.settled_on = _read_outcome(outcome), lesson.jurisdiction.day_of(at)
    lesson.save()
    fact = events.RecommendationSettled(
        tenant=lesson.jurisdiction.urn, subject=lesson.subject_urn, lesson=lesson.urn, text=hash_text(lesson.outcome)
    )
    record(fact, actor=actor, at=at)
    return lesson


def _read_lesson(values: Mapping[str, Any]) -> dict[str, Any]:
    said = {name: tidy(values.get(name) or "") for name in ("kind", "text", "source", "addressee")}
    if said["kind"] not in LessonKind.values:
        raise Refused("kind", _("Choose what it is."))
    for name in ("text", "source"):
        if not said[name]:
            raise Refused(name, _("Write something here."))
    return said


def _read_outcome(outcome: str) -> str:
    if not tidy(outcome):
        raise Refused("outcome", _("Say what was done: it is published."))
    return tidy(outcome)


def _lock_lesson(lesson: Lesson) -> Lesson:
    return lock_row(Lesson.objects.select_related("jurisdiction", "gathering"), lesson.pk)
