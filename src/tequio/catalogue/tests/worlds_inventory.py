"""Wanted data, inventories, reviews, attributes, needs and a strategy, built by calling actions."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.catalogue.inventory import actions
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Need, Phase, Strategy, Want
from tequio.catalogue.inventory.vocab import CHECKS
from tequio.catalogue.models import Version
from tequio.people.queries import Visitor

SAID: dict[type[Line], dict[str, Any]] = {
    Holding: {"title": "Padrón de bibliotecas", "format": "Excel", "quality": "fair"},
    Attribute: {
        "title": "Con claves del INEGI",
        "definition": "Cada municipio lleva su clave.",
        "norm": "Lineamientos",
    },
    Need: {"title": "Sala con equipo", "medium": "physical", "users": "Vecinas sin computadora", "priority": "1-high"},
    Strategy: {"scope": "Todo el gobierno.", "participants": "Las secretarías.", "infrastructure": "Un servidor."},
    Phase: {"title": "Piloto", "starts_on": date(2023, 7, 1), "ends_on": date(2023, 9, 30)},
}


def draft_line(world: SimpleNamespace, kind: type[Line], at: datetime, **more: Any) -> Any:
    """Write down a line: of the inventory of Culture by its liaison, any other by the coordination."""
    values = SAID[kind] | ({"institution": world.institutions.culture} if kind is Holding else {}) | more
    actor = world.liaison if kind is Holding else world.coordination
    return actions.WORKFLOW.draft(kind=kind, jurisdiction=world.jurisdiction, values=values, actor=actor, at=at)


def publish_line(world: SimpleNamespace, kind: type[Line], at: datetime, **more: Any) -> Any:
    """Write down a line and publish it."""
    return actions.WORKFLOW.publish(item=draft_line(world, kind, at, **more), actor=world.coordination, at=at)


def review_version(world: SimpleNamespace, version: Version, at: datetime, **found: tuple[str, str]) -> Appraisal:
    """Publish the monitoring body's review; all is met but what is `found`: complete=("partly", "Falta 2021.")."""
    checks = dict.fromkeys(CHECKS, ("met", "")) | found
    values = {"version": version, "institution": world.institutions.monitoring, "checks": checks}
    by: dict[str, Any] = {"actor": world.monitoring, "at": at}
    made = actions.WORKFLOW.draft(kind=Appraisal, jurisdiction=world.jurisdiction, values=values, **by)
    return actions.WORKFLOW.publish(item=made, **by)


def want_data(world: SimpleNamespace, at: datetime, *, supports: int = 0, **more: Any) -> Want:
    """Ask Culture for data as a visitor, and let so many others support that."""
    said: dict[str, Any] = {"title": "Asistencia a los museos", "purpose": "Para planear visitas.", "actor": Visitor()}
    said |= {"institution": world.institutions.culture, **more}
    want, _token = actions.want_data(jurisdiction=world.jurisdiction, at=at, **said)
    for number in range(supports):
        actions.support_want(want=want, supporter=[f"browser {number}"], actor=Visitor(), at=at)
    return want


def build_inventory(world: SimpleNamespace, at: datetime) -> None:
    """Add one of each kind to the standing world, and a draft."""
    world.want = want_data(world, at, supports=1)
    world.holding = publish_line(world, Holding, at, exists=False, format="", quality="")
    world.holding_draft = draft_line(world, Holding, at, title="Becas de creación")
    world.appraisal = review_version(world, world.dataset.current, at, complete=("partly", "Falta 2021."))
    for kind in (Attribute, Need, Strategy, Phase):
        setattr(world, f"repository_{kind.__name__.lower()}", publish_line(world, kind, at))


def open_browser(actor: Any = None) -> Client:
    """Return a browser, signed in as somebody or as nobody."""
    client = Client()
    if actor:
        client.force_login(actor.user)
    return client
