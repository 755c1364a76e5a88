"""Two people who change one seat at the same instant leave it with one substitute."""

from __future__ import annotations

from datetime import datetime

import pytest

from tequio.forum import actions
from tequio.forum.tests import worlds, worlds_bodies
from tests.races import do_together

pytestmark = pytest.mark.slow


@pytest.mark.django_db(transaction=True)
def test_a_seat_keeps_one_substitute_and_one_nomination(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    seat, who = worlds_bodies.coalition(world, at).seats[1], {"actor": world.coordination, "at": at}
    named = worlds_bodies.nominate(world, seat, at)

    do_together(
        lambda: actions.confirm_holder(holder=named, **who),
        lambda: actions.confirm_holder(holder=named, **who),
        lambda: actions.seat_holder(seat=seat, values={"capacity": "substitute", "title": "Otra"}, **who),
    )
    do_together(*(lambda number=number: worlds_bodies.nominate(world, seat, at, number) for number in "AB"))

    states = sorted(one.state for one in seat.holders.filter(capacity="substitute"))
    assert states == ["accredited", "ended", "waiting", "withdrawn"]
