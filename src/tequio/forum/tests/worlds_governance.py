"""Rules, reforms, turns and contact points, built by calling actions upon `worlds.secretariat`."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

from tequio.forum.charter import actions as charters
from tequio.forum.charter.models import Charter, Reform
from tequio.forum.rotation import actions as rotations
from tequio.forum.rotation.models import ContactPoint, Rotation

CLAUSES = """Capítulo I. Integración
Artículo 1. El grupo se integra por siete instituciones.
Artículo 2. Sesiona cada mes.
Transitorios
ÚNICO.- Estas reglas rigen desde su firma."""


def draft_rules(board: SimpleNamespace, at: datetime, **values: Any) -> Charter:
    """Write the next version of the rules."""
    said = {"title": "Reglas de operación", "clauses": CLAUSES} | values
    return charters.draft_charter(body=board.body, values=said, actor=board.keeper, at=at)


def propose_rules(board: SimpleNamespace, at: datetime, **values: Any) -> Charter:
    """Write the next version and make it public."""
    return charters.CHARTER_WORKFLOW.publish(item=draft_rules(board, at, **values), actor=board.keeper, at=at)


def enact_rules(board: SimpleNamespace, at: datetime, on: date | None = None, **values: Any) -> Charter:
    """Put the next version in force, by an approval of long ago."""
    said: dict[str, Any] = {"in_force_on": on or at.date(), "basis": "Se aprobaron en la sesión de instalación."}
    return charters.enact_charter(charter=propose_rules(board, at, **values), **said, actor=board.keeper, at=at)


def begin_reform(board: SimpleNamespace, at: datetime, **values: Any) -> Reform:
    """Begin a reform with two topics, not public yet."""
    said = {"title": "Reforma de las reglas", "topics": "1. Crear comisiones.\n2. Fijar la asistencia."} | values
    return charters.open_reform(body=board.body, values=said, actor=board.keeper, at=at)


def rotate(board: SimpleNamespace, at: datetime, **more: Any) -> Rotation:
    """Let the seats of the two liaisons coordinate by half years, from January 2023 to June 2024."""
    said = {"seats": board.seats[1:3], "starts_on": date(2023, 1, 1), "ends_on": date(2024, 6, 30)} | more
    return rotations.plan_rotation(body=board.body, duties="Convocar\nComunicar", **said, actor=board.keeper, at=at)


def name_contact(seat: Any, actor: Any, at: datetime, **values: Any) -> ContactPoint:
    """Name a private contact point."""
    said = {"role": "Enlace técnico", "channel": "email", "value": "punto@enlace.example"} | values
    return rotations.save_contact_point(seat=seat, values=said, actor=actor, at=at)
