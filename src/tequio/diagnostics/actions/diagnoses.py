"""A diagnosis from its draft to its publication."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from pathlib import Path
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import events, policies, queries
from tequio.diagnostics.actions._stating import _lock_diagnosis, _name_subject, _state_change, _take_words
from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.vocab import REASON_KINDS, TOPIC_KINDS, DiagnosisState
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.queries import version_in_draft, version_in_force
from tequio.questionnaires.vocab import Audience
from tequio.record.actions import audit, record

_READY = Path(__file__).parents[1] / "data" / "proactive-transparency.json"
_NEEDED = ("title", "scope", "starts_on", "ends_on", "closes_on")
_OPTIONAL = ("caveat", "theory", "reminder_days", "topics_code", "reasons_code")
# Its answers are read as sums: a topic as it was written could name whoever asked for it.
_PRIVATE_FORM = {"audience": Audience.ASKED, "is_public": False}


@transaction.atomic
def draft_diagnosis(
    *, jurisdiction: Jurisdiction, values: Mapping[str, Any], is_ready: bool = True, actor: Actor, at: datetime
) -> Diagnosis:
    """Begin a diagnosis in private, with the draft of its form: the ready one on proactive transparency, or a blank."""
    require(policies.can_keep_diagnoses(actor, jurisdiction))
    ready = json.loads(_READY.read_text(encoding="utf-8")) if is_ready else {}
    diagnosis = Diagnosis(jurisdiction=jurisdiction, **ready.get("codes", {}))
    _fill_diagnosis(diagnosis, values)
    diagnosis.questionnaire = questionnaires.open_questionnaire(
        jurisdiction=jurisdiction,
        values={"title": diagnosis.title, "purpose": ready.get("purpose", ""), **_PRIVATE_FORM},
        sections=ready.get("sections", ()),
        actor=actor,
        at=at,
    )
    diagnosis.save()
    audit(events.DiagnosisDrafted(**_name_subject(diagnosis), after={"part": diagnosis.title}), actor=actor, at=at)
    return diagnosis


@transaction.atomic
def change_diagnosis(
    *,
    diagnosis: Diagnosis,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Diagnosis:
    """Change what a diagnosis says of itself; what is public, with a reason. Once published, its asking stays.

    Raises Refused if somebody else saved since `revision`, or without the reason.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_keep_diagnoses(actor, diagnosis.jurisdiction))
    before, held = queries.write_text(diagnosis)[1], _read_words(diagnosis)
    fixed = ("closes_on", "topics_code", "reasons_code") if diagnosis.is_published else ()
    _fill_diagnosis(diagnosis, {name: value for name, value in values.items() if name not in fixed})
    if _read_words(diagnosis) == held:
        return diagnosis
    if revision not in (None, diagnosis.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    diagnosis.revision += 1
    diagnosis.save()
    _state_change(diagnosis, before, reason, what=diagnosis, actor=actor, at=at)
    return diagnosis


@transaction.atomic
def delete_diagnosis(*, diagnosis: Diagnosis, actor: Actor, at: datetime) -> None:
    """Delete a diagnosis that was never public, and its form unless that was."""
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_delete_diagnosis(actor, diagnosis))
    trace = events.DiagnosisDeleted(**_name_subject(diagnosis), before={"title": diagnosis.title})
    diagnosis.delete()
    if version_in_force(diagnosis.questionnaire) is None:
        questionnaires.delete_questionnaire(questionnaire=diagnosis.questionnaire, actor=actor, at=at)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def open_diagnosis(*, diagnosis: Diagnosis, actor: Actor, at: datetime) -> Diagnosis:
    """Publish what is studied, its form and its jurisdictions, so that each comptroller's office can activate it.

    Once more changes nothing. Raises Refused without a jurisdiction or a question, or after its last day.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_keep_diagnoses(actor, diagnosis.jurisdiction))
    if diagnosis.is_public:
        return diagnosis
    if not diagnosis.areas.exists():
        raise Refused(None, _("Add at least one jurisdiction, with its comptroller's office."))
    if diagnosis.closes_on < diagnosis.jurisdiction.day_of(at):
        raise Refused(None, _("The last day to answer has passed: change it first."))
    _check_codes(diagnosis)
    form = diagnosis.questionnaire
    questionnaires.change_questionnaire(questionnaire=form, values=_PRIVATE_FORM, actor=actor, at=at)
    if draft := version_in_draft(form):
        questionnaires.publish_version(version=draft, actor=actor, at=at)
    diagnosis.state = DiagnosisState.ASKING
    diagnosis.save()
    asked, text = Recipient.objects.filter(area__diagnosis=diagnosis).count(), queries.write_text(diagnosis)[1]
    record(events.DiagnosisOpened(**_name_subject(diagnosis), recipients=asked, text=text), actor=actor, at=at)
    return diagnosis


@transaction.atomic
def publish_diagnosis(*, diagnosis: Diagnosis, actor: Actor, at: datetime) -> Diagnosis:
    """Close the form, freeze the figures and publish the whole; the addresses of its recipients are erased.

    Once more changes nothing. Raises Refused without an answer, or while a topic waits to be read.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_keep_diagnoses(actor, diagnosis.jurisdiction))
    if diagnosis.is_published:
        return diagnosis
    whole = reload_row(queries.diagnoses(), diagnosis.pk)
    progress = queries.count_progress(whole)
    if not progress.answered:
        raise Refused(None, _("No institution has answered yet."))
    if any(one.name is None for one in queries.list_wordings(diagnosis)):
        raise Refused(None, _("Some topics have not been read yet: group them first."))
    diagnosis.figures, diagnosis.state = queries.count_figures(whole), DiagnosisState.PUBLISHED
    diagnosis.save()
    Recipient.objects.filter(area__diagnosis=diagnosis).update(email="")
    if diagnosis.questionnaire.is_open:
        questionnaires.close_questionnaire(questionnaire=diagnosis.questionnaire, actor=actor, at=at)
    counts: dict[str, Any] = {"asked": progress.asked, "answered": progress.answered}
    fact = events.DiagnosisPublished(**_name_subject(diagnosis), **counts, text=queries.write_text(diagnosis)[1])
    record(fact, actor=actor, at=at)
    return diagnosis


def _fill_diagnosis(diagnosis: Diagnosis, values: Mapping[str, Any]) -> None:
    _take_words(diagnosis, values, needed=_NEEDED, more=_OPTIONAL)
    if diagnosis.ends_on < diagnosis.starts_on:
        raise Refused("ends_on", _("The period cannot end before it begins."))


def _read_words(diagnosis: Diagnosis) -> list[Any]:
    return [getattr(diagnosis, name) for name in (*_NEEDED, *_OPTIONAL)]


def _check_codes(diagnosis: Diagnosis) -> None:
    for code, kinds in ((diagnosis.topics_code, TOPIC_KINDS), (diagnosis.reasons_code, REASON_KINDS)):
        if code and code not in queries.offer_questions(diagnosis, kinds):
            raise Refused(None, _("The question for topics or for reasons is no longer in the form: choose it again."))
