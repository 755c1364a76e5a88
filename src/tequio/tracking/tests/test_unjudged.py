"""Evidence on which nobody can decide is on the desk of the coordination, with the way to mend it."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest

from tequio.kit.duty import Duty
from tequio.people import actions as people
from tequio.people.models import Tenure
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as people_worlds
from tequio.plans.models import Party
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    """The coordination handed in a piece, in a place without monitoring body."""
    made = worlds.nuevo_leon(at)
    held = Tenure.objects.get(user=made.monitoring.user)
    people.end_office(tenure=held, reason="Se fue.", actor=made.coordination, at=at)
    made.piece = worlds.hand_in(worlds.milestone(made.lab, "Convenios"), made.coordination, at, kind="agreement")
    return made


def owed(world: SimpleNamespace, at: datetime) -> list[Duty]:
    return [one for one in duties_of(world.coordination, at) if one.kind == "unjudged"]


def test_is_on_no_desk_while_civil_society_that_takes_part_can_decide(world: SimpleNamespace, at: datetime) -> None:
    assert owed(world, at) == []


@pytest.mark.postgres
def test_asks_to_invite_who_can_decide_until_somebody_accepts(world: SimpleNamespace, at: datetime) -> None:
    Party.objects.filter(institution=world.institutions.civil_society).delete()

    (duty,) = owed(world, at)
    assert duty.url == "/nl/personas/invitar/?role=monitoring-body"
    assert world.piece.title in duty.what
    assert [one for one in duties_of(world.liaison, at) if one.kind == "unjudged"] == []

    worlds.hand_in(worlds.milestone(world.lab, "Reglas"), world.coordination, at)
    assert [one.url for one in owed(world, at)] == [duty.url]

    body = world.institutions.civil_society
    by = {"actor": world.coordination, "at": at}
    people.invite(institution=body, role="monitoring-body", email="nueva@nl.example", **by)
    assert [one.url for one in owed(world, at)] == ["/nl/personas/"]

    people_worlds.officer(body, "monitoring-body", "otra@nl.example", at, world.coordination)
    assert owed(world, at) == []
