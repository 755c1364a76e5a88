"""Storing sums: so that pages need not count them again, and so that they outlive the answers."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.db.models import QuerySet

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.policies import can_manage_questionnaires
from tequio.questionnaires.results import queries
from tequio.questionnaires.results.events import ResultsKept
from tequio.questionnaires.results.models import Snapshot
from tequio.record.actions import audit


@transaction.atomic
def keep_results(
    *, questionnaire: Questionnaire, leaving: QuerySet[Response] | None = None, actor: Actor, at: datetime
) -> Snapshot:
    """Store the sums before responses are merged, parted or, those that are `leaving`, erased in this transaction."""
    questionnaire = _lock_questionnaire(questionnaire)
    require(can_manage_questionnaires(actor, questionnaire.jurisdiction_id))
    snapshot = queries.snapshot_of(questionnaire)
    if queries.is_of_people(questionnaire):
        snapshot = queries.advance_snapshot(snapshot)
    if leaving is not None:
        going = queries.standing_responses(questionnaire).filter(pk__in=leaving.values("pk"))
        snapshot.erased = queries.add_counts(snapshot.erased, queries.count_responses(questionnaire, going))
    snapshot.revision += 1
    snapshot.save()
    audit(_tell_of(snapshot), actor=actor, at=at)
    return snapshot


@transaction.atomic
def store_snapshot(*, snapshot: Snapshot, actor: Actor, at: datetime) -> None:
    """Store sums that were counted outside any transaction, unless responses were merged or erased meanwhile."""
    questionnaire = _lock_questionnaire(snapshot.questionnaire)
    require(can_manage_questionnaires(actor, questionnaire.jurisdiction_id))
    stored = queries.snapshot_of(questionnaire)
    if (stored.pk, stored.revision) != (snapshot.pk, snapshot.revision) or stored.shown == snapshot.shown:
        return
    snapshot.save()
    audit(_tell_of(snapshot), actor=actor, at=at)


def _lock_questionnaire(questionnaire: Questionnaire) -> Questionnaire:
    related = Questionnaire.objects.select_related("jurisdiction")
    return lock_row(related, questionnaire.pk)


def _tell_of(snapshot: Snapshot) -> ResultsKept:
    asked = snapshot.questionnaire
    shown, erased = (one.get("responses", 0) for one in (snapshot.shown, snapshot.erased))
    return ResultsKept(tenant=asked.jurisdiction.urn, subject=asked.urn, shown=shown, erased=erased)
