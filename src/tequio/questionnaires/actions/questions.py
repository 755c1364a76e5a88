"""Sections and questions of a version that nobody has published yet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import copy
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Max, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.questionnaires import policies
from tequio.questionnaires.actions import _laying
from tequio.questionnaires.events import QuestionsChanged
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.policies import require_sound
from tequio.record.actions import audit


@transaction.atomic
def save_section(
    *, version: Version, section: Section | None = None, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Section:
    """Add a section at the end, or change one; `values` holds heading, title and help, or its condition."""
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    if section is None:
        section = Section(version=version, order=_next_order(version.sections.all()))
    else:
        section = reload_row(Section.objects.filter(version=version), section.pk)
    section.version = version
    _laying.fill_section(section, values)
    section.save()
    if "shown_if" in values:
        require_sound(version)
    audit(describe_change(version, section.title), actor=actor, at=at)
    return section


@transaction.atomic
def remove_section(*, section: Section, actor: Actor, at: datetime) -> None:
    """Remove a section with its questions; raise Refused while a condition elsewhere needs one of them."""
    version = lock_version(section.version)
    require(policies.can_edit_version(actor, version))
    require_sound(version, without=section)
    Section.objects.filter(pk=section.pk, version=version).delete()
    audit(describe_change(version, section.title), actor=actor, at=at)


@transaction.atomic
def move_section(*, section: Section, place: int, actor: Actor, at: datetime) -> None:
    """Put a section at another place of its version, counted from 1; no condition may come to look ahead."""
    version = lock_version(section.version)
    require(policies.can_edit_version(actor, version))
    _move_row(list(version.sections.order_by("order", "pk")), section, place)
    require_sound(version)
    audit(describe_change(version, section.title), actor=actor, at=at)


@transaction.atomic
def save_question(
    *, section: Section, question: Question | None = None, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Question:
    """Add a question at the end of a section, or change one; raise Refused beside what contradicts itself."""
    version = lock_version(section.version)
    require(policies.can_edit_version(actor, version))
    before = None
    if question is None:
        question = Question(version=version, order=_next_order(section.questions.all()))
    else:
        question = reload_row(Question.objects.filter(version=version), question.pk)
        before = copy(question)
    question.version = version
    question.section = reload_row(Section.objects.filter(version=version), section.pk)
    _laying.fill_question(question, values)
    question.save()
    if before is not None or question.shown_if:
        require_sound(version, before=before)
    audit(describe_change(version, question.text), actor=actor, at=at)
    return question


@transaction.atomic
def remove_question(*, question: Question, actor: Actor, at: datetime) -> None:
    """Remove a question; raise Refused while a condition needs it."""
    version = lock_version(question.version)
    require(policies.can_edit_version(actor, version))
    require_sound(version, without=question)
    Question.objects.filter(pk=question.pk, version=version).delete()
    audit(describe_change(version, question.text), actor=actor, at=at)


@transaction.atomic
def move_question(*, question: Question, place: int, actor: Actor, at: datetime) -> None:
    """Put a question at another place of its section, counted from 1; no condition may come to look ahead."""
    version = lock_version(question.version)
    require(policies.can_edit_version(actor, version))
    _move_row(list(question.section.questions.order_by("order", "pk")), question, place)
    require_sound(version)
    audit(describe_change(version, question.text), actor=actor, at=at)


def lock_version(version: Version) -> Version:
    """Lock a version and its questionnaire, so that nobody publishes what somebody else is changing."""
    return lock_row(
        Version.objects.select_related("questionnaire__jurisdiction"), version.pk, of=("self", "questionnaire")
    )


def _next_order(rows: QuerySet[Any]) -> int:
    """Return the order after the last one: what was removed leaves gaps."""
    return int(rows.aggregate(last=Max("order"))["last"] or 0) + 1


def _move_row(rows: Sequence[Any], moved: Section | Question, place: int) -> None:
    if not 1 <= place <= len(rows):
        raise Refused("place", _("Write a position between 1 and %(n)s.") % {"n": len(rows)})
    others = [one for one in rows if one.pk != moved.pk]
    others.insert(place - 1, next(one for one in rows if one.pk == moved.pk))
    for order, one in enumerate(others, start=1):
        one.order = order
        one.save(update_fields=["order"])


def describe_change(version: Version, what: str) -> QuestionsChanged:
    """Return the trace of a change to a version."""
    questionnaire = version.questionnaire
    place = questionnaire.jurisdiction.urn
    return QuestionsChanged(tenant=place, subject=questionnaire.urn, number=version.number, after={"about": what})
