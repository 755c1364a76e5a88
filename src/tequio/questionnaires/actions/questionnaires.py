"""Questionnaires: open, change, close."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import models, transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.questionnaires import document, policies, queries
from tequio.questionnaires.actions import _laying, _wording
from tequio.questionnaires.events import (
    QuestionnaireClosed,
    QuestionnaireDeleted,
    QuestionnaireDrafted,
    QuestionnaireReopened,
    SurveyClosed,
)
from tequio.questionnaires.models import Questionnaire, Response, Version
from tequio.questionnaires.policies import NEEDED
from tequio.questionnaires.vocab import LEAST_RETENTION, MOST_RETENTION, RETENTION_DAYS, Audience, Naming, State
from tequio.record.actions import audit, record

FIELDS = (
    "title",
    "purpose",
    "audience",
    "is_public",
    "naming",
    "asks_profile",
    "asks_groups",
    "population",
    "shows_results",
    "retention_days",
)


@transaction.atomic
def open_questionnaire(
    *,
    jurisdiction: Jurisdiction,
    values: Mapping[str, Any],
    sections: Sequence[Mapping[str, Any]] = (),
    languages: Sequence[Mapping[str, str]] = (),
    actor: Actor,
    at: datetime,
) -> Questionnaire:
    """Open the draft of a questionnaire with its first version.

    `values` holds any of FIELDS; `sections` holds sections with their `questions`, as documents have them.
    `languages` holds a code and a name for each, first the one that the questions are written in.
    """
    require(policies.can_manage_questionnaires(actor, jurisdiction))
    made = _save_draft(jurisdiction, values, sections, languages)
    trace = QuestionnaireDrafted(tenant=jurisdiction.urn, subject=made.urn, after=_questionnaire_values(made))
    audit(trace, actor=actor, at=at)
    return made


@transaction.atomic
def copy_questionnaire(*, like: Questionnaire, values: Mapping[str, Any], actor: Actor, at: datetime) -> Questionnaire:
    """Open a draft with the settings of another, but for `values`, and the questions that it asks; no answer."""
    require(policies.can_manage_questionnaires(actor, like.jurisdiction))
    version = queries.version_in_force(like) or like.versions.get()
    made = _save_draft(
        like.jurisdiction,
        {name: getattr(like, name) for name in FIELDS} | dict(values),
        document.version_document(version, queries.sections_of(version))["sections"],
        version.languages,
    )
    trace = QuestionnaireDrafted(tenant=like.jurisdiction.urn, subject=made.urn, after=_questionnaire_values(made))
    audit(trace, actor=actor, at=at)
    return made


@transaction.atomic
def change_questionnaire(
    *, questionnaire: Questionnaire, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Questionnaire:
    """Change any of FIELDS; what was promised to whoever began to answer stays."""
    questionnaire = _lock_questionnaire(questionnaire)
    require(policies.can_manage_questionnaires(actor, questionnaire.jurisdiction))
    before = _questionnaire_values(questionnaire)
    _fill_questionnaire(questionnaire, values)
    _keep_promises(questionnaire, before)
    questionnaire.save()
    place = questionnaire.jurisdiction.urn
    trace = QuestionnaireDrafted(
        tenant=place, subject=questionnaire.urn, before=before, after=_questionnaire_values(questionnaire)
    )
    audit(trace, actor=actor, at=at)
    return questionnaire


@transaction.atomic
def delete_questionnaire(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> None:
    """Delete a questionnaire that was never published, with its questions.

    Raises Refused while something asks with it: an indicator format, an answer.
    """
    questionnaire = _lock_questionnaire(questionnaire)
    require(policies.can_delete_questionnaire(actor, questionnaire))
    place, urn = questionnaire.jurisdiction.urn, questionnaire.urn
    try:
        with transaction.atomic():
            questionnaire.versions.all().delete()
            questionnaire.delete()
    except models.ProtectedError:
        raise Refused(None, NEEDED) from None
    trace = QuestionnaireDeleted(tenant=place, subject=urn, before=_questionnaire_values(questionnaire))
    audit(trace, actor=actor, at=at)


@transaction.atomic
def close_questionnaire(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> Questionnaire:
    """Take no more answers; what was being written stays, unsent."""
    questionnaire = _lock_questionnaire(questionnaire)
    require(policies.can_manage_questionnaires(actor, questionnaire.jurisdiction))
    if questionnaire.state != State.OPEN:
        raise Refused(None, _("This questionnaire is not open."))
    questionnaire.state = State.CLOSED
    questionnaire.save()
    sent = Response.objects.filter(version__questionnaire=questionnaire).only_submitted()
    place = questionnaire.jurisdiction.urn
    if 0 < sent.filter(institution__isnull=True).count() < queries.rules_of(questionnaire.jurisdiction).least:
        record(SurveyClosed(tenant=place, subject=questionnaire.urn), actor=actor, at=at)
    else:
        record(QuestionnaireClosed(tenant=place, subject=questionnaire.urn, responses=sent.count()), actor=actor, at=at)
    return questionnaire


@transaction.atomic
def reopen_questionnaire(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> Questionnaire:
    """Take answers again, to the newest published version."""
    questionnaire = _lock_questionnaire(questionnaire)
    require(policies.can_manage_questionnaires(actor, questionnaire.jurisdiction))
    version = queries.version_in_force(questionnaire)
    if questionnaire.state != State.CLOSED or version is None:
        raise Refused(None, _("This questionnaire is not closed."))
    questionnaire.state = State.OPEN
    questionnaire.save()
    fact = QuestionnaireReopened(
        tenant=questionnaire.jurisdiction.urn, subject=questionnaire.urn, number=version.number
    )
    record(fact, actor=actor, at=at)
    return questionnaire


def _save_draft(
    place: Jurisdiction,
    values: Mapping[str, Any],
    sections: Sequence[Mapping[str, Any]],
    languages: Sequence[Mapping[str, str]],
) -> Questionnaire:
    made = Questionnaire(jurisdiction=place, retention_days=RETENTION_DAYS)
    _fill_questionnaire(made, values)
    made.save()
    version = Version.objects.create(questionnaire=made, number=1, languages=_wording.tidy_languages(languages))
    _laying.create_sections(version, sections)
    return made


def _lock_questionnaire(questionnaire: Questionnaire) -> Questionnaire:
    return lock_row(Questionnaire.objects.select_related("jurisdiction"), questionnaire.pk)


def _fill_questionnaire(questionnaire: Questionnaire, values: Mapping[str, Any]) -> None:
    for name in FIELDS:
        if name in values:
            value = values[name]
            setattr(questionnaire, name, words.tidy(value) if isinstance(value, str) else value)
    if not questionnaire.title:
        raise Refused("title", _("Give it a title."))
    if questionnaire.audience not in Audience.values:
        raise Refused("audience", _("Choose who can answer it."))
    if questionnaire.naming not in Naming.values:
        raise Refused("naming", _("Choose one of the options."))
    if questionnaire.population and questionnaire.population.jurisdiction_id != questionnaire.jurisdiction_id:
        raise Refused("population", _("Choose one of the options."))
    days = questionnaire.retention_days
    if days is not None and not LEAST_RETENTION <= days <= MOST_RETENTION:
        said = _("Write from %(least)s to %(most)s days.") % {"least": LEAST_RETENTION, "most": MOST_RETENTION}
        raise Refused("retention_days", said)


def _keep_promises(questionnaire: Questionnaire, before: Mapping[str, Any]) -> None:
    """Refuse to change what whoever began to answer was told."""
    begun = Response.objects.filter(version__questionnaire=questionnaire)
    if questionnaire.is_public != before["is_public"] and begun.exists():
        raise Refused("is_public", _("Somebody already began to answer: who reads the answers cannot change now."))
    of_people = begun.filter(institution__isnull=True)
    if questionnaire.naming != before["naming"] and of_people.exists():
        raise Refused("naming", _("Somebody already began to answer: whether names are asked cannot change now."))
    promised, days = before["retention_days"], questionnaire.retention_days
    if promised and (days is None or days > promised) and of_people.exists():
        said = _("Whoever answered was promised %(days)s days: it can be shorter now, not longer.")
        raise Refused("retention_days", said % {"days": promised})


def _questionnaire_values(questionnaire: Questionnaire) -> dict[str, Any]:
    values = {name: getattr(questionnaire, name) for name in FIELDS}
    return values | {"population": questionnaire.population.urn if questionnaire.population else None}
