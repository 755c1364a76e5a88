"""The door: who arrived. Whoever stands at it decides who comes in; the places that were promised do not change."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.gatherings.registration import events, policies
from tequio.gatherings.registration.actions._listing import (
    describe_person,
    lock_registration,
    lock_seating,
    name_gathering,
    take_table,
)
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.tables.models import Table
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.record.actions import audit


@transaction.atomic
def check_in(*, registration: Registration, table: Table | None, actor: Actor, at: datetime) -> bool:
    """Note that somebody arrived, and at which table they sit. Return False if that was noted already."""
    person = lock_registration(registration)
    require(policies.can_check_in(actor, person.seating, at))
    if person.has_arrived:
        return False
    person.has_arrived, person.table = True, take_table(person.seating, table)
    person.save(update_fields=["has_arrived", "table"])
    audit(_note_arrival(person), actor=actor, at=at)
    return True


@transaction.atomic
def undo_check_in(*, registration: Registration, actor: Actor, at: datetime) -> None:
    """Take back an arrival that was noted by mistake."""
    person = lock_registration(registration)
    require(policies.can_check_in(actor, person.seating, at))
    if not person.has_arrived:
        return
    person.has_arrived = False
    person.save(update_fields=["has_arrived"])
    audit(_note_arrival(person), actor=actor, at=at)


@transaction.atomic
def admit_walk_in(*, seating: Seating, values: Mapping[str, Any], actor: Actor, at: datetime) -> Registration:
    """Write down somebody who came without registering: a name and, if they are told, needs, table and a profile."""
    seating = lock_seating(seating)
    require(policies.can_check_in(actor, seating, at))
    person = describe_person(seating, values)
    person.standing, person.has_arrived = Standing.WALK_IN, True
    person.save()
    trace = events.PersonRegistered(**name_gathering(seating), registration=person.public_id, standing=person.standing)
    audit(trace, actor=actor, at=at)
    return person


def _note_arrival(person: Registration) -> events.ArrivalNoted:
    about = name_gathering(person.seating)
    return events.ArrivalNoted(**about, registration=person.public_id, has_arrived=person.has_arrived)
