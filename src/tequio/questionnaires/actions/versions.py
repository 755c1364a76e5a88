"""Versions: the next one begins as a copy of the last, and publishing freezes it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.questionnaires import document, policies, queries
from tequio.questionnaires.actions import _laying
from tequio.questionnaires.actions.questions import lock_version
from tequio.questionnaires.events import QuestionsChanged, VersionDeleted, VersionPublished
from tequio.questionnaires.models import Question, Questionnaire, Version
from tequio.questionnaires.vocab import State
from tequio.record.actions import audit, record


@transaction.atomic
def draft_version(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> Version:
    """Open the next version as a copy of the last one.

    Raises Refused while another is being written.
    """
    questionnaire = lock_row(Questionnaire.objects.select_related("jurisdiction"), questionnaire.pk)
    require(policies.can_manage_questionnaires(actor, questionnaire.jurisdiction))
    last = Version.objects.filter(questionnaire=questionnaire).order_by("-number").first()
    if last is None or not last.is_published:
        raise Refused(None, _("A version is being written already: go on with that one."))
    last.questionnaire = questionnaire
    return _copy_version(last, actor, at)


@transaction.atomic
def delete_version(*, version: Version, actor: Actor, at: datetime) -> None:
    """Delete the next version before it is published; the one in force stays. Raises Refused for the first version."""
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    questionnaire = version.questionnaire
    if version.number == 1:
        raise Refused(None, _("It is the only version: delete the questionnaire."))
    version.delete()
    trace = VersionDeleted(tenant=questionnaire.jurisdiction.urn, subject=questionnaire.urn, number=version.number)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def publish_version(*, version: Version, actor: Actor, at: datetime) -> Version:
    """Freeze a version and open the questionnaire with it; the record cites the hash of what it asks.

    Raises Refused if it asks nothing.
    """
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    sections = queries.sections_of(version)
    count = sum(len(one.questions.all()) for one in sections)
    if not count:
        raise Refused(None, _("It has no questions yet: add one first."))
    version.document, version.sha256 = encode_document(document.version_document(version, sections))
    version.published_at = at
    version.save()
    questionnaire = version.questionnaire
    questionnaire.state = State.OPEN
    questionnaire.save()
    fact = VersionPublished(
        tenant=questionnaire.jurisdiction.urn,
        subject=questionnaire.urn,
        number=version.number,
        text=version.sha256,
        questions=count,
    )
    record(fact, actor=actor, at=at)
    return version


@transaction.atomic
def reword_question(*, question: Question, values: Mapping[str, str], actor: Actor, at: datetime) -> Version:
    """Publish the next version at once, with other words for a question and for its options, which stay the same ones.

    `values` is by the names of `queries.list_words`. A version that is being written gets them too, and comes after.
    """
    questionnaire = lock_version(question.version).questionnaire
    require(policies.can_reword_questions(actor, questionnaire))
    seen = queries.list_words(question)
    changed = {name: tidy(values[name]) for name in seen if name in values and tidy(values[name]) != seen[name]}
    _check_words(seen, changed)
    last, draft = queries.version_in_force(questionnaire), queries.version_in_draft(questionnaire)
    asked = Question.objects.filter(version=last, code=question.code).first()
    if last and asked and queries.list_words(asked) == seen | changed:
        return last
    if not (last and asked) or queries.list_words(asked) != seen:
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    if draft:
        draft.number += 1
        draft.save(update_fields=["number"])
    made = _copy_version(last, actor, at)
    for one in Question.objects.filter(version__in=filter(None, [made, draft]), code=question.code):
        own = queries.list_words(one)
        _put_words(one, own | {name: said for name, said in changed.items() if own.get(name) == seen[name]})
    return publish_version(version=made, actor=actor, at=at)


def _copy_version(last: Version, actor: Actor, at: datetime) -> Version:
    asked = last.questionnaire
    made = Version.objects.create(questionnaire=asked, number=last.number + 1, languages=last.languages)
    _laying.create_sections(made, document.version_document(last, queries.sections_of(last))["sections"])
    audit(QuestionsChanged(tenant=asked.jurisdiction.urn, subject=asked.urn, number=made.number), actor=actor, at=at)
    return made


def _check_words(seen: Mapping[str, str], changed: Mapping[str, str]) -> None:
    """Refuse a line that reads as another does or did: the answers to one would pass for those to the other."""
    if not changed:
        raise Refused(None, _("No word changed."))
    for name, said in changed.items():
        if not said and name != "help":
            raise Refused(name, _("It cannot be left empty. To remove it, open the next version."))
        box = name.partition(":")[0]
        beside = (one for other, one in (*seen.items(), *changed.items()) if other != name and other.startswith(box))
        if said.casefold() in map(str.casefold, beside):
            raise Refused(name, _("Another line already has these words."))


def _put_words(question: Question, said: Mapping[str, str]) -> None:
    question.text, question.help = said["text"], said["help"]
    for box in ("rows", "options"):
        for line in getattr(question, box):
            line["label"] = said[f"{box}:{line['code']}"]
    question.save()
