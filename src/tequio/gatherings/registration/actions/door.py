"""The door: who arrived. Whoever stands at it decides who comes in; the places that were promised do not change."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.gatherings.registration import events, policies, queries
from tequio.gatherings.registration.actions._listing import (
    count_groups,
    describe_person,
    lock_registration,
    lock_seating,
    name_gathering,
    take_table,
)
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import Standing
from tequio.gatherings.tables.models import Table
from tequio.kit import ids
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
    person.marks[ids.public_id()] = True
    person.has_arrived, person.table = True, take_table(person.seating, table)
    person.save(update_fields=["has_arrived", "marks", "table"])
    audit(_note_arrival(person), actor=actor, at=at)
    return True


@transaction.atomic
def undo_check_in(*, registration: Registration, actor: Actor, at: datetime) -> None:
    """Take back an arrival that was noted by mistake."""
    person = lock_registration(registration)
    require(policies.can_check_in(actor, person.seating, at))
    if not person.has_arrived:
        return
    person.marks, person.has_arrived = dict.fromkeys(person.all_marks, False), False
    person.save(update_fields=["has_arrived", "marks"])
    audit(_note_arrival(person), actor=actor, at=at)


@transaction.atomic
def admit_walk_in(*, seating: Seating, values: Mapping[str, Any], actor: Actor, at: datetime) -> Registration:
    """Write down somebody who came without registering: a name and, if they are told, needs, table and a profile.

    After the report they are listed as seen, and not counted until it is corrected.
    """
    seating = lock_seating(seating)
    require(policies.can_send_notes(actor, seating, at))
    person = describe_person(seating, values)
    person.standing, person.has_arrived = Standing.WALK_IN, not seating.gathering.is_reported
    if not person.has_arrived:
        person.marks = {ids.public_id(): True}
    person.save()
    count_groups(seating, values, at)
    queries.newcomers.ask(person, "", at)
    trace = events.PersonRegistered(**name_gathering(seating), registration=person.public_id, standing=person.standing)
    audit(trace, actor=actor, at=at)
    return person


@transaction.atomic
def take_notes(*, seating: Seating, notes: Sequence[Mapping[str, Any]], actor: Actor, at: datetime) -> list[str]:
    """Take what a telephone noted at the door, and return the keys of the arrivals whose code nobody has.

    A note has a `key`, a `code` and `is_undone`; of a walk-in, also what `admit_walk_in` takes. A key that was undone
    stays so, and somebody has arrived while any key of theirs stands. So neither the order of notes nor their
    repetition matters, and a mistake that one door takes back does not erase what another door saw.

    After the report notes are kept and not counted: a public count that moved by one would tell what that one said.
    """
    seating = lock_seating(seating)
    require(policies.can_send_notes(actor, seating, at))
    people = queries.find_coded(seating, {note["code"] for note in notes})
    for note in notes:
        if note.get("name") and note["code"] not in people and note["code"] not in seating.walked_in:
            people[note["code"]] = _write_down(seating, note, at)
    unknown = [note["key"] for note in notes if note["code"] not in people and not note["is_undone"]]
    changed = {person for note in notes if (person := people.get(note["code"])) and _join_mark(person, note)}
    if not changed:
        return unknown
    Registration.objects.bulk_update(changed, ["marks"] if seating.gathering.is_reported else ["marks", "has_arrived"])
    audit(events.NotesTaken(**name_gathering(seating), people=len(changed)), actor=actor, at=at)
    return unknown


def _write_down(seating: Seating, note: Mapping[str, Any], at: datetime) -> Registration:
    """List a walk-in under the code that the telephone drew."""
    person = describe_person(seating, note)
    person.standing, person.code = Standing.WALK_IN, note["code"]
    person.save()
    seating.walked_in.append(person.code)
    seating.save(update_fields=["walked_in"])
    queries.newcomers.ask(person, "", at)
    return person


def _join_mark(person: Registration, note: Mapping[str, Any]) -> bool:
    """Add a note to the marks of a person; tell whether it was news."""
    before = person.all_marks
    person.marks = before | {note["key"]: before.get(note["key"], True) and not note["is_undone"]}
    person.has_arrived = person.was_seen
    return bool(person.marks != before)


def _note_arrival(person: Registration) -> events.ArrivalNoted:
    about = name_gathering(person.seating)
    return events.ArrivalNoted(**about, registration=person.public_id, has_arrived=person.has_arrived)
