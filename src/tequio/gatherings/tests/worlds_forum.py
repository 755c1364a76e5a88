"""A forum with tables and registration, built by calling actions."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.gatherings import actions
from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import actions as registration
from tequio.gatherings.registration import queries
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.tables import actions as tables
from tequio.gatherings.tables.models import Table
from tequio.gatherings.tests import worlds


def forum(world: SimpleNamespace, at: datetime, days: int = 0, title: str = "Foro de agua y obra") -> Gathering:
    """Announce a forum for so many days ahead."""
    on = world.jurisdiction.day_of(at) + timedelta(days=days)
    draft = worlds.session(world, at, kind="forum", title=title, on=on, precision="day")
    return actions.WORKFLOW.publish(item=draft, actor=world.coordination, at=at)


def table(world: SimpleNamespace, met: Gathering, at: datetime, theme: str, **said: str) -> Table:
    """Add a table and publish it."""
    draft = tables.add_table(gathering=met, values={"theme": theme, **said}, actor=world.coordination, at=at)
    return tables.publish_table(table=draft, actor=world.coordination, at=at)


def offer(world: SimpleNamespace, met: Gathering, at: datetime, **terms: Any) -> Seating:
    """Open registration: five places, until the day itself."""
    terms = {"places": 5, "closes_on": met.on} | terms
    return registration.offer_registration(gathering=met, **terms, actor=world.coordination, at=at)


def register(seating: Seating, at: datetime, number: int, **said: Any) -> tuple[Registration, str]:
    """Register an invented person; return them, and the secret of their link."""
    values = {"name": f"Vecina {number}", "email": f"vecina{number}@nl.example"} | said
    token = registration.register_person(seating=seating, values=values, actor=worlds.STRANGER, at=at) or ""
    person = queries.registration_by_token(token, seating.gathering.jurisdiction)
    assert person is not None
    return person, token


def walk_in(world: SimpleNamespace, seating: Seating, at: datetime, count: int, **said: Any) -> None:
    """Let so many people who are alike come through the door."""
    for _one in range(count):
        registration.admit_walk_in(seating=seating, values={"name": "De paso"} | said, actor=world.coordination, at=at)


def browser(actor: Any) -> Client:
    """Return a browser signed in as somebody."""
    client = Client()
    client.force_login(actor.user)
    return client


def enlist(seating: Seating, count: int = 1, **columns: Any) -> list[Registration]:
    """Write people who are alike straight into the list."""
    said = {"name": "Vecina", "email": "vecina@example.org", "standing": "placed"} | columns
    return Registration.objects.bulk_create(Registration(seating=seating, **said) for _one in range(count))
