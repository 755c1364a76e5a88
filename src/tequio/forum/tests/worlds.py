"""Worlds for tests of this room, upon one of `people.tests.worlds`.

board = worlds.secretariat(world, at)     # .body, and nine .seats with their .titulars; the first presides
session = worlds.called(board, at)        # with the six points of R071
"""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.forum.models import Body, Holder, Seat
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import ItemKind
from tequio.people.tests import worlds as people

STRANGER = people.STRANGER
nuevo_leon = people.nuevo_leon


def secretariat(world: SimpleNamespace, at: datetime, *, seats: int = 9, **procedure: Any) -> SimpleNamespace:
    """Found a public body. The offices of the world hold its first four seats: coordination presides."""
    name = "Secretariado Técnico Local"
    body = Body.objects.create(
        jurisdiction=world.jurisdiction, kind="secretariat", name=name, is_public=True, **procedure
    )
    offices = [one.office for one in (world.coordination, world.liaison, world.other_liaison, world.civil_society)]
    board = SimpleNamespace(body=body, seats=[], titulars=[], keeper=world.coordination)
    for order, office in enumerate([*offices, *[None] * seats][:seats], 1):
        institution = office.institution if office else None
        label, sector = (str(institution), institution.sector) if institution else (f"Asiento {order}", "academia")
        seat = Seat.objects.create(
            body=body, order=order, label=label, institution=institution, sector=sector, presides=order == 1
        )
        sitting = {"title": f"Representante {order}", "office": office, "since": at - timedelta(days=400)}
        board.seats.append(seat)
        board.titulars.append(Holder.objects.create(seat=seat, capacity="titular", **sitting))
    return board


def called(board: SimpleNamespace, at: datetime, **values: Any) -> Session:
    """Call the next ordinary session, for that very instant."""
    said = {"number": board.body.sessions.count() + 1, "starts_at": at, "venue": "Sala de juntas"} | values
    session = Session.objects.create(body=board.body, state="called", called_at=at - timedelta(days=10), **said)
    for order, kind in enumerate(list(ItemKind)[:6], 1):
        Item.objects.create(session=session, order=order, kind=kind, text=str(kind.label))
    return session
