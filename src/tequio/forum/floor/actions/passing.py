"""A seat passes to a successor while a session is under way."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from django.db import transaction

from tequio.forum.floor.actions._log import take_pen
from tequio.forum.floor.verdict import Chair
from tequio.forum.floor.vocab import StepKind
from tequio.forum.models import Seat
from tequio.forum.queries.procedure import count_needed
from tequio.forum.sessions.models import Session
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.record.actions import audit


@transaction.atomic
def note_succession(*, session: Session, seat: Seat, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Count the successor's seat from this step on, in place of one that passed. What was counted before stays."""
    pen = take_pen(session, "", None, at)
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    frozen, rules, heir = pen.session.procedure, pen.floor.rules, seat.passed_to
    if not (heir and frozen) or pen.session.closed_at or all(one.id != seat.public_id for one in rules.seats):
        return
    chair = Chair(heir.public_id, heir.label, heir.sector, heir.counts, heir.has_vote, heir.presides)
    seats = tuple(dict.fromkeys(chair if one.id in (seat.public_id, chair.id) else one for one in rules.seats))
    needed = count_needed(rules.threshold, sum(one.counts for one in seats))
    pen.floor.rules = replace(rules, seats=seats, needed=needed)
    frozen.setdefault("later", []).append(pen.floor.rules.as_json())
    step = pen.write(StepKind.SUCCESSION, text=bequest.reason, frozen=pen.floor.freeze(None), item=pen.floor.item)
    audit(pen.trace(step), actor=actor, at=at)
