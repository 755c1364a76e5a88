"""Versions: the next one begins as a copy of the last, and publishing freezes it."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.questionnaires import document, policies, queries
from tequio.questionnaires.actions import _laying
from tequio.questionnaires.actions.questions import lock_version
from tequio.questionnaires.events import QuestionsChanged, VersionDeleted, VersionPublished
from tequio.questionnaires.models import Questionnaire, Version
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
    made = Version.objects.create(questionnaire=questionnaire, number=last.number + 1, languages=last.languages)
    _laying.create_sections(made, document.version_document(last, queries.sections_of(last))["sections"])
    place = questionnaire.jurisdiction.urn
    audit(QuestionsChanged(tenant=place, subject=questionnaire.urn, number=made.number), actor=actor, at=at)
    return made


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
