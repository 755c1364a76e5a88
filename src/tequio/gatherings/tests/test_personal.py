"""The register erases and corrects a registration as its private link does."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest

from tequio.gatherings.registration import actions
from tequio.gatherings.tests.worlds_forum import forum, offer, register
from tequio.kit.policy import Refused
from tequio.people.rights.exports import read_sheets
from tequio.people.rights.queries import find_items, find_person
from tests.dumping import dump_database
from tests.erasing import erase_items, find_kind

pytestmark = pytest.mark.postgres
HERS = {"name": "Zenaida Ruiz", "email": "zenaida@example.org", "needs": "Rampa", "other_institution": "Casa Zenaida"}


@pytest.fixture
def person(world: Any, at: datetime) -> Any:
    return register(offer(world, forum(world, at), at), at, 0, **HERS)[0]


def arrive(world: Any, person: Any) -> datetime:
    """Let her come, and return when."""
    then = datetime.combine(person.seating.gathering.on, world.by["at"].timetz())
    actions.check_in(registration=person, table=None, actor=world.coordination, at=then)
    return then


def test_her_place_goes_to_the_first_who_waits(person: Any, at: datetime) -> None:
    *_placed, waiting = (register(person.seating, at, number)[0] for number in range(5))
    assert waiting.standing == "waiting"

    assert erase_items("registrations", HERS["email"], at) == [person.seating.gathering.title]

    waiting.refresh_from_db()
    assert waiting.standing == "placed"
    assert "zenaida" not in dump_database().lower()


def test_she_reads_what_she_said_of_herself_in_words(world: Any, at: datetime) -> None:
    register(offer(world, forum(world, at), at), at, 0, **HERS, sex="women", sector="academia", municipality="García")

    (sheet,) = read_sheets(find_items(find_person(HERS["email"])))

    assert sheet.lists[0].items() >= {("Sexo", "Mujeres"), ("Sector", "Academia"), ("Municipio", "García")}


def test_whoever_came_is_still_counted(world: Any, person: Any) -> None:
    erase_items("registrations", HERS["email"], arrive(world, person))

    assert person.seating.registrations.get().has_arrived
    assert "zenaida" not in dump_database().lower()


def test_she_retypes_her_name_and_after_coming_only_its_spelling(world: Any, person: Any, at: datetime) -> None:
    correct = find_kind("registrations").correct
    assert correct is not None

    correct(person, {"name": "Zoila Paz"}, at)

    assert person.seating.registrations.values(*HERS).get() == HERS | {"name": "Zoila Paz"}
    with pytest.raises(Refused):
        correct(person, {"name": "Mengano Torres"}, arrive(world, person))
