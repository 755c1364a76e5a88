"""What juries add to the standing world. Monitoring and civil society sit in them, with their accounts."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.kit.actor import SYSTEM
from tequio.people.models import Institution
from tequio.practices.applications.models import Application
from tequio.practices.juries import actions as seating
from tequio.practices.juries.models import Jury
from tequio.practices.scoring import actions
from tequio.practices.tests import worlds, worlds_scoring


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a jury that votes on its rubric, one in which only monitoring has sealed, and one that calibrates."""
    bodies, first = world.institutions, world.monitoring
    world.jury = worlds_scoring.form_jury(world, world.award, at, {bodies.monitoring: first}, least_scores=1)
    world.jury_seat = seating.add_seat(
        jury=world.jury,
        institution=bodies.culture,
        email="invitada@jurado.example",
        reason="Faltaba.",
        actor=world.coordination,
        at=at,
    )
    world.jury_token = seating.write_juror_link(seat=world.jury_seat, actor=SYSTEM, at=at)
    seating.propose_rubric(jury=world.jury, criteria=worlds_scoring.CRITERIA, best_mark=5, actor=first, at=at)
    world.jury_sealed, world.judged = _begin_round(
        world, at, {bodies.monitoring: first, bodies.civil_society: world.civil_society}
    )
    world.seat_sealed, world.seat_awaited = world.jury_sealed.seats.all()
    world.jury_open, world.compared = _begin_round(world, at, {bodies.monitoring: first})
    actions.reveal_ballots(jury=world.jury_open, actor=first, at=at)


def _begin_round(world: SimpleNamespace, at: datetime, seats: Mapping[Institution, Any]) -> tuple[Jury, Application]:
    then = at - timedelta(hours=2)
    call = worlds.published(world, then, closes_at=then + timedelta(hours=1), title=f"Premio de apertura {len(seats)}")
    application = worlds.admitted(world, call, world.citizen, then)
    jury = worlds_scoring.prepare(
        worlds_scoring.form_jury(world, call, at, seats, least_scores=1, quorum=1), list(seats.values()), at
    )
    worlds_scoring.seal(jury, [world.monitoring], at)
    return jury, application
