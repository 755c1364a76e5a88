"""Bodies for tests, built by calling actions."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.formalities.correspondence.actions import register_letter
from tequio.formalities.correspondence.models import Letter
from tequio.forum import actions
from tequio.forum.models import Body, Holder, Seat
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept


def draft_body(world: SimpleNamespace, at: datetime, **values: Any) -> Body:
    """Write down a body, without seats."""
    said = {"kind": "coalition", "name": "Coalición por los Datos"} | values
    return actions.found_body(jurisdiction=world.jurisdiction, values=said, actor=world.coordination, at=at)


def coalition(world: SimpleNamespace, at: datetime, **values: Any) -> SimpleNamespace:
    """Publish a body of three seats: of the liaison, which presides; of the other liaison; of civil society."""
    who = {"actor": world.coordination, "at": at}
    board = SimpleNamespace(body=draft_body(world, at, **values), seats=[], titulars=[], keeper=world.coordination)
    for n, one in enumerate((world.liaison, world.other_liaison, world.civil_society), 1):
        seat = actions.add_seat(
            body=board.body, values={"institution": one.office.institution, "presides": n == 1}, **who
        )
        said = {"title": f"Titular {n}", "office": one.office, "since": at - timedelta(days=30)}
        board.seats.append(seat)
        board.titulars.append(actions.seat_holder(seat=seat, values=said, **who))
    board.body = actions.WORKFLOW.publish(item=board.body, **who)
    return board


@kept
def seated(at: datetime) -> SimpleNamespace:
    """A place and its coalition as one, to pass as a world or a board; `.who` is its keeper at that instant."""
    world = people.nuevo_leon(at)
    return SimpleNamespace(**vars(world), **vars(coalition(world, at)), who={"actor": world.coordination, "at": at})


def letter(world: SimpleNamespace, at: datetime, number: str) -> Letter:
    """Register a letter that names a substitute."""
    said = {"number": number, "subject": "Se designa suplente", "dated_on": world.jurisdiction.day_of(at)}
    values = said | {"sender": "Titular del asiento"}
    return register_letter(
        jurisdiction=world.jurisdiction, values=values, is_other=True, actor=world.coordination, at=at
    )


def nominate(world: SimpleNamespace, seat: Seat, at: datetime, number: str = "SC/12/2023", **values: Any) -> Holder:
    """Name a substitute by a new letter."""
    said = {"title": f"Suplente por {number}", "basis": "artículo 13"} | values
    named = letter(world, at, number)
    return actions.nominate_substitute(seat=seat, letter=named, values=said, actor=world.coordination, at=at)
