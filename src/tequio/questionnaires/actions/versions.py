"""Versions: the next one begins as a copy of the last, and publishing freezes it."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.questionnaires import document, policies, queries
from tequio.questionnaires.actions import _laying
from tequio.questionnaires.actions.questionnaires import delete_questionnaire
from tequio.questionnaires.actions.questions import lock_version
from tequio.questionnaires.events import QuestionsChanged, VersionDeleted, VersionPublished
from tequio.questionnaires.models import Question, Questionnaire, Version
from tequio.questionnaires.vocab import Audience, State
from tequio.record.actions import audit


class VersionWorkflow(Workflow[Version]):
    """The life of what a questionnaire asks. It goes out with its first version, and is deleted with it."""

    model = Version
    drafted, deleted, published = QuestionsChanged, VersionDeleted, VersionPublished

    def can_keep(self, actor: Actor, item: Version) -> Decision:
        return policies.can_manage_questionnaires(actor, item.questionnaire.jurisdiction_id)

    def lock(self, item: Version) -> Version:
        return lock_version(item)

    def hash_words(self, item: Version) -> str:
        return item.sha256

    def describe_facts(self, item: Version) -> dict[str, Any]:
        sections = json.loads(item.document)["sections"] if item.document else ()
        return {"number": item.number, "questions": sum(len(one["questions"]) for one in sections)}

    def check_ready(self, item: Version, at: datetime) -> None:
        if not item.questions.exists():
            raise Refused(None, _("It has no questions yet: add one first."))
        if item.questionnaire.audience == Audience.ANYBODY and not item.questions.filter(is_sensitive=False).exists():
            raise Refused(None, _("All its questions are sensitive: add one that is not."))

    def check_unused(self, item: Version) -> None:
        if item.number == 1:
            policies.check_unused(item.questionnaire, item)

    def list_warnings(self, item: Version, step: str) -> Iterable[Any]:
        if step == "delete":
            return item.sections.all()
        said = _(
            "Nothing in a published version changes: whoever answers, and whoever reads, knows what was asked. "
            "To change something, open the next version."
        )
        return [*queries.warn_of_sensitive(item), said]

    def prepare(self, item: Version, step: str, actor: Actor, at: datetime) -> None:
        """Freeze it, and open its questionnaire."""
        if step == "publish":
            item.document, item.sha256 = encode_document(document.version_document(item, queries.sections_of(item)))
            item.published_at, item.questionnaire.state = at, State.OPEN
            item.questionnaire.save()

    def delete(self, *, item: Version, actor: Actor, at: datetime) -> None:
        """Delete a version that was never published; the first, with its questionnaire."""
        if item.number == 1:
            delete_questionnaire(questionnaire=item.questionnaire, actor=actor, at=at)
        else:
            super().delete(item=item, actor=actor, at=at)


WORKFLOW = VersionWorkflow()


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
    require(policies.can_edit_version(actor, version))
    if version.number == 1:
        raise Refused(None, _("It is the only version: delete the questionnaire."))
    WORKFLOW.delete(item=version, actor=actor, at=at)


def publish_version(*, version: Version, actor: Actor, at: datetime) -> Version:
    """Publish, in the workflow's transaction, the questions that another app asks. Raises Denied if they were."""
    require(policies.can_edit_version(actor, version))
    return WORKFLOW.publish(item=version, actor=actor, at=at)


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
    return WORKFLOW.publish(item=made, actor=actor, at=at)


def _copy_version(last: Version, actor: Actor, at: datetime) -> Version:
    asked = last.questionnaire
    made = Version.objects.create(questionnaire=asked, number=last.number + 1, languages=last.languages)
    _laying.create_sections(made, document.version_document(last, queries.sections_of(last))["sections"])
    audit(WORKFLOW.build_event(QuestionsChanged, made), actor=actor, at=at)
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
