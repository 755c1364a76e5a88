"""What an institution that ended owed to indicator formats passes to a successor. No deadline moves."""

from __future__ import annotations

from datetime import date, datetime

from django.db import transaction

from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.models import Institution
from tequio.people.policies import can_manage_institutions
from tequio.questionnaires import actions as questionnaires
from tequio.record.actions import audit, record
from tequio.tracking.actions._telling import passing_fields
from tequio.tracking.events import WorkPassedOn
from tequio.tracking.formats.events import FormatPassedOn, WindowPassedOn
from tequio.tracking.formats.models import FilledFormat, ObservationWindow
from tequio.tracking.formats.queries.held import find_held_formats, find_held_proofs
from tequio.tracking.queries import is_public


@transaction.atomic
def pass_on_format(
    *,
    filled: FilledFormat,
    ended: Institution,
    successor: Institution,
    succession: str,
    day: date,
    actor: Actor,
    at: datetime,
) -> None:
    """Give a successor a format that was not sent, with what was typed; of a sent one, only its open evidence."""
    require(can_manage_institutions(actor, ended.jurisdiction))
    found = find_held_formats(ended).select_for_update(of=("self",)).filter(pk=filled.pk).first()
    if found is None:
        return
    find_held_proofs(ended).filter(filled=found).update(heir=successor)
    if not found.response.is_submitted:
        questionnaires.pass_on_response(response=found.response, successor=successor, actor=actor, at=at)
        found.institution = successor
        found.save(update_fields=["institution"])
    commitment, said = found.commitment, passing_fields(ended, successor, succession, day)
    said |= {"tenant": commitment.plan.jurisdiction.urn, "subject": commitment.urn}
    if is_public(commitment):
        record(FormatPassedOn(**said, filled=found.urn), actor=actor, at=at)
    else:
        audit(WorkPassedOn(**said, thing=found.urn), actor=actor, at=at)


@transaction.atomic
def pass_on_window(
    *,
    window: ObservationWindow,
    ended: Institution,
    successor: Institution,
    succession: str,
    day: date,
    actor: Actor,
    at: datetime,
) -> None:
    """Invite a successor to observe a proposed format, in place of an institution that ended."""
    require(can_manage_institutions(actor, ended.jurisdiction))
    gone = [one for one in window.invited.all() if one.current_id == ended.pk]
    if not gone:
        return
    window.invited.remove(*gone)
    window.invited.add(successor)
    plan, said = window.format.plan, passing_fields(ended, successor, succession, day)
    said |= {"tenant": plan.jurisdiction.urn, "subject": plan.urn}
    if window.format.is_public:
        record(WindowPassedOn(**said, format=window.format.urn), actor=actor, at=at)
    else:
        audit(WorkPassedOn(**said, thing=window.format.urn), actor=actor, at=at)
