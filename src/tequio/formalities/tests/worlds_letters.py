"""Worlds for tests of letters, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.formalities.correspondence import actions
from tequio.formalities.correspondence.models import Letter, Unit

SAID = {
    "subject": "Se designa suplente",
    "place": "Monterrey, N. L.",
    "sender": "Titular de la Secretaría de Cultura",
    "addressee": "Integrantes del Secretariado",
    "text": "Designo como suplente a la Dirección de Datos.",
    "legal_basis": "artículo 13 de los Lineamientos",
}


def registered(world: SimpleNamespace, at: datetime, *, by: Any = None, **values: Any) -> Letter:
    """Write down a letter of that day; its number is the next of a series, unless told otherwise."""
    usual = {"number": f"SC/{Letter.objects.count() + 1:03}/2023", "dated_on": world.jurisdiction.day_of(at)}
    return actions.register_letter(
        jurisdiction=world.jurisdiction, values=SAID | usual | values, actor=by or world.coordination, at=at
    )


def published(world: SimpleNamespace, at: datetime, **values: Any) -> Letter:
    """Write down a letter and publish it."""
    return actions.WORKFLOW.publish(item=registered(world, at, **values), actor=world.coordination, at=at)


def unit(world: SimpleNamespace, at: datetime, **values: Any) -> Unit:
    """Give folios to a unit of the coordination."""
    said = {"name": "Presidencia", "pattern": "SGA/P/{folio}/{año}"} | values
    return actions.save_unit(institution=world.institutions.coordination, values=said, actor=world.coordination, at=at)


def drafted(world: SimpleNamespace, at: datetime, of: Unit, **values: Any) -> Letter:
    """Write the draft of a letter."""
    return actions.draft_letter(unit=of, values=SAID | values, actor=world.coordination, at=at)


def issued(world: SimpleNamespace, at: datetime, of: Unit, **values: Any) -> Letter:
    """Write a letter and give it its folio."""
    return actions.issue_letter(letter=drafted(world, at, of, **values), actor=world.coordination, at=at)
