"""The open evidence of an institution that ended passes to a successor."""

from __future__ import annotations

from datetime import date, datetime

from django.db import transaction

from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.models import Institution
from tequio.people.policies import can_manage_institutions
from tequio.record.actions import audit, record
from tequio.tracking import queries
from tequio.tracking.actions import _telling
from tequio.tracking.events import EvidencePassedOn, WorkPassedOn
from tequio.tracking.models import Evidence
from tequio.tracking.queries.held import find_held_evidence


@transaction.atomic
def pass_on_evidence(
    *,
    evidence: Evidence,
    ended: Institution,
    successor: Institution,
    succession: str,
    day: date,
    actor: Actor,
    at: datetime,
) -> None:
    """Let a successor read, withdraw or mend a piece that waits or was returned. It keeps its author and its turn."""
    milestone = _telling.lock_milestone(evidence.milestone)
    require(can_manage_institutions(actor, ended.jurisdiction))
    if not find_held_evidence(ended).filter(pk=evidence.pk).update(heir=successor):
        return
    commitment, said = milestone.commitment, _telling.passing_fields(ended, successor, succession, day)
    said |= {"tenant": commitment.plan.jurisdiction.urn, "subject": commitment.urn}
    if queries.is_public(commitment):
        record(EvidencePassedOn(**said, milestone=milestone.urn, piece=evidence.urn), actor=actor, at=at)
    else:
        audit(WorkPassedOn(**said, thing=evidence.urn), actor=actor, at=at)
