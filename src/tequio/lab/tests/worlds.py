"""What the tests of this room share, upon people's Nuevo León."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.catalogue.models import Version
from tequio.catalogue.tests import worlds as catalogue
from tequio.lab import actions
from tequio.lab.models import Work
from tequio.people.tests import worlds as people

REPORTS = """fecha,municipio,tema,reportes,costo
2023-01-15,Monterrey,Fugas,120,15000.50
2023-01-20,Apodaca,Fugas,45,5200.00
2023-01-28,Guadalupe,Baches,60,9100.25
2023-02-14,Monterrey,Baches,80,12000.00
2023-02-17,Apodaca,Baches,30,4100.75
2023-02-25,Linares,Fugas,12,1500.00
2023-03-13,Monterrey,Fugas,150,18250.00
2023-03-21,Guadalupe,Fugas,70,8000.00
2023-03-30,Linares,Baches,8,
"""
INITIATIVE = {
    "title": "Alerta de fugas",
    "summary": "Avisa a la colonia.",
    "sort": "application",
    "other_data": "Censo",
}


def build(at: datetime) -> SimpleNamespace:
    """Found a place with its people."""
    return people.nuevo_leon(at)


def publish_data(world: SimpleNamespace, at: datetime, text: str = REPORTS, **more: Any) -> Version:
    """Publish a table as the first version of a new dataset."""
    told = {"title": "Reportes de fugas y baches", "description": "Lo que se reportó en cada municipio, y su costo."}
    return catalogue.publish(world, catalogue.draft(world, at, **told | more), at, text)


def draft(world: SimpleNamespace, at: datetime, kind: type[Work], by: Any = None, **values: Any) -> Any:
    """Write down a work, as the coordination or as somebody else."""
    return actions.WORKFLOW.draft(
        kind=kind, jurisdiction=world.jurisdiction, values=values, actor=by or world.coordination, at=at
    )


def publish(world: SimpleNamespace, at: datetime, kind: type[Work], by: Any = None, **values: Any) -> Any:
    """Write down a work and have it published."""
    work = draft(world, at, kind, by, **values)
    if by:
        actions.send_work(work=work, actor=by, at=at)
    return actions.WORKFLOW.publish(item=work, actor=world.coordination, at=at)


def browse(who: Any = None) -> Client:
    """Return a browser in Spanish, signed in as somebody or as nobody."""
    client = Client(headers={"accept-language": "es-MX"})
    if who:
        client.force_login(who.user)
    return client
