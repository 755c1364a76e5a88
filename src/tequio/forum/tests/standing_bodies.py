"""What bodies add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum import actions
from tequio.forum.tests import worlds_bodies as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a draft with a seat; and a public body with a commission, a renewed term, and a chain of substitutes."""
    who = {"actor": world.coordination, "at": at}
    world.body_draft = worlds.draft_body(world, at, kind="jury", name="Jurado en preparación")
    world.seat_draft = actions.add_seat(
        body=world.body_draft, values={"label": "Academia", "sector": "academia"}, **who
    )
    board = worlds.coalition(world, at, name="Coalición de los Asientos", term_months=24)
    world.seated_body, world.body_seat, world.seat_titular = board.body, board.seats[1], board.titulars[1]
    actions.renew_term(holder=board.titulars[2], reason="Lo acordó el pleno.", **who)
    actions.confirm_holder(holder=worlds.nominate(world, world.body_seat, at, "SP/1/2023", sex="women"), **who)
    world.seat_nominee = worlds.nominate(world, world.body_seat, at, "SP/2/2023")
    world.seat_letter = worlds.letter(world, at, "SP/3/2023")
    said = {"kind": "commission", "name": "Comisión de Datos", "parent": board.body, "commitment": world.lab}
    world.body_commission = actions.WORKFLOW.publish(
        item=worlds.draft_body(world, at, tasks="Revisar avances", **said), **who
    )
