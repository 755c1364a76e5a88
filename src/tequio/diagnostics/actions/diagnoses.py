"""A diagnosis from its draft to its publication."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from datetime import date, datetime
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.utils import translation
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.diagnostics import events, policies, queries
from tequio.diagnostics.actions._stating import _lock_diagnosis, _name_subject, _send_links, _state_change, _take_words
from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.vocab import REASON_KINDS, TOPIC_KINDS, DiagnosisState
from tequio.jobs.actions import queue_letter
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import reload_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.queries import version_in_draft, version_in_force
from tequio.questionnaires.vocab import Audience, State
from tequio.record.actions import audit, record
from tequio.web.letters import write_letter

_READY = Path(__file__).parents[1] / "data" / "proactive-transparency.json"
_OPTIONAL = ("caveat", "theory", "reminder_days", "topics_code", "reasons_code")
# Its answers are read as sums: a topic as it was written could name whoever asked for it.
_PRIVATE_FORM = {"audience": Audience.ASKED, "is_public": False}


class DiagnosisWorkflow(Workflow[Diagnosis]):
    """The life of a diagnosis. It goes out when it is opened; `publish_diagnosis` adds what it found."""

    model = Diagnosis
    drafted, deleted = events.DiagnosisDrafted, events.DiagnosisDeleted
    published, corrected, withdrawn = events.DiagnosisOpened, events.DiagnosisCorrected, events.DiagnosisWithdrawn

    def can_keep(self, actor: Actor, item: Diagnosis) -> Decision:
        return policies.can_keep_diagnoses(actor, item.jurisdiction_id)

    def lock(self, item: Diagnosis) -> Diagnosis:
        return _lock_diagnosis(item.pk)

    def hash_words(self, item: Diagnosis) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Diagnosis) -> dict[str, Any]:
        return {"recipients": Recipient.objects.filter(area__diagnosis=item).count}

    def check_ready(self, item: Diagnosis, at: datetime) -> None:
        if not item.areas.exists():
            raise Refused(None, _("Add at least one jurisdiction, with its comptroller's office."))
        if item.closes_on < item.jurisdiction.day_of(at):
            raise Refused(None, _("The last day to answer has passed: change it first."))
        _check_codes(item)

    def check_return(self, item: Diagnosis, at: datetime) -> None:
        """Let it come back also after its last day: only then can it be given more."""

    def list_warnings(self, item: Diagnosis, step: str) -> Iterator[Any]:
        if step == "delete":
            yield from (*item.areas.all(), *item.notes.all(), *item.recommendations.all())
        elif step == "withdraw" and item.is_published:
            yield _("Its page keeps what it found. Its topics leave the board of needs.")
            if count := item.recommendations.count():
                said = ngettext("%(n)s recommendation leaves the list.", "%(n)s recommendations leave the list.", count)
                yield said % {"n": count}
        elif step == "withdraw":
            yield _("Its form closes and no more reminders are sent. The answers are kept.")
            yield _("The email addresses are erased once the last day to answer has passed.")
            if count := _find_invited(item).count():
                yield ngettext(
                    "%(n)s institution is told by email.", "%(n)s institutions are told by email.", count
                ) % {"n": count}
        elif step == "restore" and not item.was_published:
            yield _("While there is time to answer, its form opens again and each institution gets its link again.")

    def prepare(self, item: Diagnosis, step: str, actor: Actor, at: datetime) -> None:
        form = item.questionnaire
        if step == "publish":
            questionnaires.change_questionnaire(questionnaire=form, values=_PRIVATE_FORM, actor=actor, at=at)
            if draft := version_in_draft(form):
                questionnaires.publish_version(version=draft, actor=actor, at=at)
        elif step == "withdraw":
            if form.is_open:
                questionnaires.close_questionnaire(questionnaire=form, actor=actor, at=at)
            _tell_withdrawal(item)
        elif step == "restore" and item.figures:
            item.state = DiagnosisState.PUBLISHED
        elif step == "restore":
            if form.state == State.CLOSED:
                item.questionnaire = questionnaires.reopen_questionnaire(questionnaire=form, actor=actor, at=at)
            for area in item.areas.select_related("comptroller") if policies.takes_answers(item, at) else ():
                _send_links(area, list(_find_invited(item).filter(area=area)), at)

    @transaction.atomic
    def delete(self, *, item: Diagnosis, actor: Actor, at: datetime) -> None:
        """Delete a diagnosis that was never public, and its form unless that was."""
        super().delete(item=item, actor=actor, at=at)
        if version_in_force(item.questionnaire) is None:
            questionnaires.delete_questionnaire(questionnaire=item.questionnaire, actor=actor, at=at)


WORKFLOW = DiagnosisWorkflow()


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
    require(policies.can_change_diagnosis(actor, diagnosis))
    before, held = queries.write_text(diagnosis)[1], _read_words(diagnosis)
    fixed = ("closes_on", "topics_code", "reasons_code") if diagnosis.is_published else ()
    _fill_diagnosis(diagnosis, {name: value for name, value in values.items() if name not in fixed})
    if _read_words(diagnosis) == held:
        return diagnosis
    diagnosis.check_revision(revision)
    diagnosis.revision += 1
    diagnosis.save()
    _state_change(diagnosis, before, reason, what=diagnosis, actor=actor, at=at)
    return diagnosis


@transaction.atomic
def publish_diagnosis(*, diagnosis: Diagnosis, actor: Actor, at: datetime) -> Diagnosis:
    """Close the form, freeze the figures and publish the whole; the addresses of its recipients are erased.

    Once more changes nothing. Raises Refused without an answer, or while a topic waits to be read.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_change_diagnosis(actor, diagnosis))
    if diagnosis.is_published:
        return diagnosis
    whole = reload_row(queries.diagnoses(), diagnosis.pk)
    progress = queries.count_progress(whole)
    if obstacle := policies.find_publishing_obstacle(whole):
        raise Refused(None, obstacle)
    diagnosis.figures, diagnosis.state = queries.count_figures(whole), DiagnosisState.PUBLISHED
    diagnosis.save()
    Recipient.objects.filter(area__diagnosis=diagnosis).update(email="")
    if diagnosis.questionnaire.is_open:
        questionnaires.close_questionnaire(questionnaire=diagnosis.questionnaire, actor=actor, at=at)
    counts: dict[str, Any] = {"asked": progress.asked, "answered": progress.answered}
    fact = events.DiagnosisPublished(**_name_subject(diagnosis), **counts, text=queries.write_text(diagnosis)[1])
    record(fact, actor=actor, at=at)
    return diagnosis


@transaction.atomic
def reopen_diagnosis(*, diagnosis: Diagnosis, closes_on: date, reason: str, actor: Actor, at: datetime) -> Diagnosis:
    """Let a diagnosis that was published too early ask again until a day; its links open as before.

    What it found is private until it is published anew. Its page says with how many answers it had been.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_reopen_diagnosis(actor, diagnosis))
    if obstacle := policies.find_reopening_obstacle(diagnosis):
        raise Refused(None, obstacle)
    if closes_on < diagnosis.jurisdiction.day_of(at):
        raise Refused("closes_on", _("That day has passed: nobody could answer."))
    progress = queries.count_progress(reload_row(queries.diagnoses(), diagnosis.pk))
    told = {"answered": progress.answered, "asked": progress.asked, "why": take_reason(reason)}
    with translation.override(settings.LANGUAGE_CODE):
        said = _("It had been published with the answers of %(answered)s of %(asked)s, and was reopened: %(why)s")
        diagnosis.reason = said % told
    diagnosis.figures, diagnosis.state, diagnosis.closes_on = [], DiagnosisState.ASKING, closes_on
    diagnosis.revision += 1
    diagnosis.save()
    if diagnosis.questionnaire.state == State.CLOSED:
        form = questionnaires.reopen_questionnaire(questionnaire=diagnosis.questionnaire, actor=actor, at=at)
        diagnosis.questionnaire = form
    text, why = queries.write_text(diagnosis)[1], hash_text(diagnosis.reason)
    record(events.DiagnosisReopened(**_name_subject(diagnosis), text=text, why=why), actor=actor, at=at)
    return diagnosis


def _find_invited(diagnosis: Diagnosis) -> QuerySet[Recipient]:
    """Return the institutions that were mailed their link, and can still be written to."""
    found = Recipient.objects.filter(area__diagnosis=diagnosis, institution__ended_on=None)
    return found.exclude(written_on=None).exclude(email="")


def _tell_withdrawal(diagnosis: Diagnosis) -> None:
    context = {"diagnosis": diagnosis, "page": f"{settings.BASE_URL}{diagnosis.get_absolute_url()}"}
    for address in _find_invited(diagnosis).values_list("email", flat=True):
        queue_letter(
            write_letter(
                to=address, template="diagnostics/mail/withdrawal", context=context, place=diagnosis.jurisdiction
            )
        )


def _fill_diagnosis(diagnosis: Diagnosis, values: Mapping[str, Any]) -> None:
    _take_words(diagnosis, values, needed=Diagnosis.TOLD, more=_OPTIONAL)
    if diagnosis.ends_on < diagnosis.starts_on:
        raise Refused("ends_on", _("The period cannot end before it begins."))


def _read_words(diagnosis: Diagnosis) -> list[Any]:
    return [getattr(diagnosis, name) for name in (*Diagnosis.TOLD, *_OPTIONAL)]


def _check_codes(diagnosis: Diagnosis) -> None:
    chosen = ((diagnosis.topics_code, TOPIC_KINDS), (diagnosis.reasons_code, REASON_KINDS))
    asked = queries.list_newest_questions(diagnosis) if diagnosis.topics_code or diagnosis.reasons_code else []
    for code, kinds in chosen:
        if code and not any(one.code == code and one.kind in kinds for one in asked):
            raise Refused(None, _("The question for topics or for reasons is no longer in the form: choose it again."))
