"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from datetime import datetime, time, timedelta
from types import SimpleNamespace
from typing import Any

from django.test import Client
from lxml import html

from tequio.gatherings import actions as gatherings
from tequio.people.tests import worlds as people
from tequio.training import actions
from tequio.training.library.actions import save_material
from tequio.training.library.models import Material
from tequio.training.models import Cycle, Workshop
from tequio.training.reporting.actions import report_workshop
from tequio.training.reporting.models import Report

STRANGER = people.STRANGER
nuevo_leon = people.nuevo_leon


def draft(world: SimpleNamespace, at: datetime, days: int = 0, **values: Any) -> Workshop:
    """Write down a workshop of two hours for so many days ahead."""
    said = {
        "title": "Introducción a los Datos Abiertos",
        "on": world.jurisdiction.day_of(at) + timedelta(days=days),
        "starts": time(10),
        "minutes": 120,
        "venue": "Biblioteca Central",
        "purpose": "Saber qué son los datos abiertos.",
        "audience": "Quienes publican datos",
    }
    return actions.draft_workshop(
        jurisdiction=world.jurisdiction, values=said | values, actor=world.coordination, at=at
    )


def announced(world: SimpleNamespace, at: datetime, days: int = 0, **values: Any) -> Workshop:
    """Announce such a workshop."""
    workshop = draft(world, at, days, **values)
    workshop.gathering = gatherings.WORKFLOW.publish(item=workshop.gathering, actor=world.coordination, at=at)
    return workshop


def cycle(world: SimpleNamespace, at: datetime, **values: Any) -> Cycle:
    """Publish a cycle of three stages."""
    said = {"title": "Primer ciclo", "year": 2024, "stages": "Introducción\nLimpieza\nUso", "publish": True} | values
    return actions.save_cycle(jurisdiction=world.jurisdiction, values=said, actor=world.coordination, at=at)


def material(world: SimpleNamespace, at: datetime, workshop: Workshop | None = None, **values: Any) -> Material:
    """Publish a material that is an address."""
    said = {"title": "Láminas del taller", "kind": "slides", "credit": "Área de formación", "licence": "cc-by-4.0"}
    more = {"link": "https://nl.example/laminas", "publish": True} | values
    return save_material(
        jurisdiction=world.jurisdiction, values=said | more, workshop=workshop, actor=world.coordination, at=at
    )


def report(world: SimpleNamespace, workshop: Workshop, at: datetime, **more: Any) -> Report:
    """Report on a workshop with typed counts: 49 people of two institutions."""
    workshop.gathering.refresh_from_db()
    told = {
        "summary": "Se trabajó en equipos.",
        "attendance": [{"sector": "government", "women": 27, "men": 22}],
        "minute": {"parties": f"{world.institutions.culture.name}\nInstituto del Agua"},
        "moments": [],
        "lessons": [],
        "credit": "Área de formación",
        "licence": "cc-by-nc-sa-4.0",
        "revision": workshop.gathering.revision,
    }
    return report_workshop(gathering=workshop.gathering, told=told | more, actor=world.coordination, at=at)


def send_form(client: Client, url: str, **typed: Any) -> Any:
    """Open a page, and send its form as it stands but for what is typed."""
    (form,) = html.fromstring(client.get(url).text).xpath("//main//form")
    return client.post(url, dict(form.form_values()) | typed, follow=True)
