"""Worlds for tests of this room, built by calling actions.

world = worlds.closed_call(at)    # people's Nuevo León; `call` closed a day before `at`
world.applications                # six, admitted; the first is of world.liaison and her institution
world = worlds.open_call(at)      # `call` is open for 30 days more, and has no application
"""

from __future__ import annotations

from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

from django.test import Client
from django.urls import reverse

from tequio.kit.actor import Actor
from tequio.people.queries import Visitor
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.practices import actions
from tequio.practices.applications import actions as applying
from tequio.practices.applications.models import Application
from tequio.practices.models import Call
from tequio.practices.vocab import Component

PRACTICE: dict[str, Any] = {
    "title": "Obras a la vista",
    "applicant": "Colectivo Banqueta",
    "sector": "civil-society",
    "began_on": date(2018, 3, 1),
    "stage": "advanced",
    "components": Component.values,
    "partners": ["public", "civil-society"],
    "objective": "Que cada colonia sepa qué obra le toca.",
    "before": "Nadie sabía cuánto costaba una calle.",
    "milestones": "Un mapa y doce recorridos.",
    "participation": "Los comités eligen qué obra visitar.",
    "accountability": "La dirección de obras responde cada mes.",
    "results": "Se repararon nueve calles.",
    "cost": "80,000 pesos al año.",
    "needs": "Dos personas y la lista de contratos.",
    "allows_bank": True,
    "accepts_bases": True,
}
LINK: dict[str, Any] = {"kind": "portal", "title": "El mapa", "url": "https://obras.example/", "has_consent": True}


def browse(actor: Any) -> Client:
    """Return a browser in which somebody is signed in."""
    client = Client()
    client.force_login(actor.user)
    return client


def locate(name: str, thing: Call | Application) -> str:
    """Return the address of a page of a call or an application of Nuevo León."""
    return reverse(f"practices:{name}", args=["nl", thing.public_id])


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Call:
    """Write a call that opens now and closes in 30 days, unless told otherwise."""
    closes_at = more.get("closes_at", at + timedelta(days=30))
    values = {
        "convener": world.institutions.coordination,
        "title": "Reconocimiento de prácticas",
        "objective": "Dar a conocer lo que funciona.",
        "bases": ["Participa cualquier persona.", "El fallo es definitivo."],
        "contact": "Oficina de apertura, de 9 a 15 horas.",
        "opens_at": at,
        "closes_at": closes_at,
        "results_by": closes_at.date() + timedelta(days=30),
        "began_from": date(2015, 1, 1),
        "began_until": date(2019, 12, 31),
    }
    return actions.WORKFLOW.draft(
        jurisdiction=world.jurisdiction, values=values | more, actor=world.coordination, at=at
    )


def published(world: SimpleNamespace, at: datetime, **more: Any) -> Call:
    """Write a call and publish it."""
    return actions.WORKFLOW.publish(item=draft(world, at, **more), actor=world.coordination, at=at)


def drafted(call: Call, actor: Actor, at: datetime, **more: Any) -> Application:
    """Write an application that meets everything, with a link as its evidence."""
    application = applying.draft_application(call=call, values=PRACTICE | more, actor=actor, at=at)
    applying.attach_evidence(application=application, **LINK, actor=actor, at=at)
    return application


def submitted(call: Call, actor: Actor, at: datetime, **more: Any) -> Application:
    """Write an application and send it."""
    return applying.submit_application(application=drafted(call, actor, at, **more), actor=actor, at=at)


def admitted(world: SimpleNamespace, call: Call, actor: Actor, at: datetime, **more: Any) -> Application:
    """Send an application, which the coordination admits."""
    sent = submitted(call, actor, at, **more)
    return applying.decide_admission(
        application=sent, is_admitted=True, reason="Cumple las bases.", actor=world.coordination, at=at
    )


@kept
def open_call(at: datetime) -> SimpleNamespace:
    """A state with a call that has just opened."""
    world = people.nuevo_leon(at)
    world.call = published(world, at)
    return world


@kept
def closed_call(at: datetime) -> SimpleNamespace:
    """A state with a call that closed yesterday, and six admitted applications of as many `applicants`."""
    then = at - timedelta(days=31)
    world = people.nuevo_leon(then)
    world.call = published(world, then)
    world.applicants = [
        world.liaison,
        world.citizen,
        *(Visitor(people.account(f"postula{n}@nl.example", then)) for n in range(4)),
    ]
    culture = {"institution": world.institutions.culture, "applicant": "Secretaría de Cultura", "sector": "government"}
    world.applications = [
        admitted(world, world.call, one, then, title=f"Práctica {n}", **(culture if n == 1 else {}))
        for n, one in enumerate(world.applicants, start=1)
    ]
    return world
