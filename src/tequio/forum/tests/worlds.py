"""Worlds for tests of this room, upon one of `people.tests.worlds`.

board = worlds.secretariat(world, at)     # .body, and nine .seats with their .titulars; the first presides
session = worlds.called(board, at)        # with the six points of R071
"""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.forum import actions
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions.models import Session
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept

STRANGER = people.STRANGER
nuevo_leon = people.nuevo_leon


def secretariat(world: SimpleNamespace, at: datetime, *, seats: int = 9, **procedure: Any) -> SimpleNamespace:
    """Found a public body. The offices of the world hold its first four seats: coordination presides."""
    who, others = {"actor": world.coordination, "at": at}, world.jurisdiction.bodies.filter(kind="secretariat").count()
    said = {"kind": "secretariat", "name": "Secretariado Técnico Local" + (f" {others + 1}" if others else "")}
    body = actions.found_body(jurisdiction=world.jurisdiction, values=said | procedure, **who)
    offices = [one.office for one in (world.coordination, world.liaison, world.other_liaison, world.civil_society)]
    board = SimpleNamespace(seats=[], titulars=[], keeper=world.coordination)
    for order, office in enumerate([*offices, *[None] * seats][:seats], 1):
        whose = {"institution": office.institution} if office else {"label": f"Asiento {order}", "sector": "academia"}
        board.seats.append(actions.add_seat(body=body, values=whose | {"presides": order == 1}, **who))
        sitting = {"title": f"Representante {order}", "office": office, "since": at - timedelta(days=400)}
        board.titulars.append(actions.seat_holder(seat=board.seats[-1], values=sitting, **who))
    board.body = actions.WORKFLOW.publish(item=body, **who)
    return board


def called(board: SimpleNamespace, at: datetime, *, is_retold: bool = False, **values: Any) -> Session:
    """Call the next ordinary session, ten days before, for that very instant; its agenda has only its six points."""
    said = {"number": board.body.sessions.count() + 1, "starts_at": at, "venue": "Sala de juntas"} | values
    who = {"actor": board.keeper, "at": at - timedelta(days=10)}
    session = sessions.draft_session(body=board.body, values=said, **who)
    session.papers.all().delete()
    session.items.exclude(parent=None).delete()
    if is_retold:
        return sessions.retell_session(session=session, actor=board.keeper, at=at)
    return sessions.call_session(session=session, **who)


@kept
def governed(at: datetime) -> SimpleNamespace:
    """A secretariat of nine seats, with its place as `.world`."""
    world = nuevo_leon(at)
    return SimpleNamespace(**vars(secretariat(world, at)), world=world)
