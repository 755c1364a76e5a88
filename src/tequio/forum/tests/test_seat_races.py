"""Two people who change one seat at the same instant leave it with one substitute."""

from __future__ import annotations

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
from django.db import connection

from tequio.forum import actions
from tequio.forum.tests import worlds, worlds_bodies
from tests.waiting import HANG

pytestmark = pytest.mark.slow


def do_together(*acts: Callable[[], object]) -> None:
    """Do some things at once; in turn where the database has one connection, as SQLite in memory does."""
    if connection.vendor == "sqlite":
        for act in acts:
            act()
        return
    ready = threading.Barrier(len(acts))

    def do_one(act: Callable[[], object]) -> None:
        try:
            ready.wait(HANG)
            act()
        finally:
            connection.close()

    with ThreadPoolExecutor(len(acts)) as pool:
        list(pool.map(do_one, acts))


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
