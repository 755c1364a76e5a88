"""People say their institution, are reminded, and are counted once, whatever telephones send."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import permutations
from typing import Any

import pytest
from django.core import mail
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st
from icalendar import Calendar

from tequio.gatherings import actions as gatherings
from tequio.gatherings.registration import actions, exports, queries, tasks
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, offer, register, walk_in
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.hours import read_hours
from tequio.kit.policy import Refused
from tests.dumping import dump_database


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = worlds.nuevo_leon(at)
    world.forum = forum(world, at)
    world.seating, world.by = offer(world, world.forum, at), {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


def note(key: str, code: str, is_undone: bool = False, **said: str) -> dict[str, Any]:
    return {"key": key.ljust(10, "0"), "code": code, "is_undone": is_undone, **said}


def send(world: Any, *notes: dict[str, Any]) -> int:
    """Send notes, and count who has arrived."""
    actions.take_notes(seating=world.seating, notes=notes, **world.by)
    return queries.count_list(world.seating)["arrived"]


@pytest.mark.slow
@pytest.mark.postgres
def test_attendance_is_counted_by_institution_sector_and_sex(world: Any, at: datetime) -> None:
    culture, staff = world.institutions.culture, browser(world.coordination)
    staff.post(world.forum.address("walk_in"), {"name": "Ana", "institution": culture.public_id, "sex": "men"})
    walk_in(world, world.seating, at, 2, other_institution=culture.name.upper(), sex="women")
    walk_in(world, world.seating, at, 1, other_institution="Café Cívico")
    walk_in(world, world.seating, at, 1, other_institution="cafe  civico")
    register(world.seating, at, 1, institution=culture)

    came, door = queries.count_attendance(world.forum), staff.get(world.forum.address("door")).text

    assert (came.total, came.institutions, list(came.others.values())) == (5, {culture: 3}, [2])
    assert (came.sectors, came.sexes) == ({culture.sector: 3, "": 2}, {"men": 1, "women": 2, "": 2})
    assert f"{culture.name}: 3" in door
    assert "Hombres" not in door
    actions.erase_names(seating=world.seating, actor=world.coordination, at=at + timedelta(days=1))
    assert queries.count_attendance(world.forum).institutions == {culture: 3}
    assert "Café Cívico" not in dump_database()


def test_a_resend_never_undoes_an_undo(world: Any, at: datetime) -> None:
    ana = register(world.seating, at, 1)[0]
    assert send(world, note("a", ana.code), note("b", ana.code), note("a", ana.code)) == 1
    actions.undo_check_in(registration=ana, **world.by)
    assert send(world, note("a", ana.code)) == 0
    actions.check_in(registration=ana, table=None, **world.by)
    assert send(world, note("a", ana.code, True), note("b", ana.code, True)) == 1


@pytest.mark.slow
def test_a_mistake_taken_back_at_one_door_keeps_what_the_other_saw_in_any_order(world: Any, at: datetime) -> None:
    for number, order in enumerate(permutations([("a", False), ("a", True), ("b", False)]), start=1):
        seen, mistaken = (register(world.seating, at, number * 2 + n)[0].code for n in range(2))
        for key, is_undone in order:
            count = send(world, note(key, seen, is_undone), note("c", mistaken, is_undone))
        assert count == number


def test_a_telephone_undoes_an_arrival_that_was_noted_on_the_site(world: Any, at: datetime) -> None:
    walk_in(world, world.seating, at, 1)
    [person] = exports.write_roster(world.seating, at)["people"]
    assert send(world, *(note(key, person["code"], True) for key in person["marks"])) == 0


@pytest.mark.postgres
def test_a_walk_in_is_listed_once_and_stays_off_once_taken_off(world: Any) -> None:
    came = note("a", "abc123", name="De paso")
    assert (send(world, came), send(world, came)) == (1, 1)
    actions.cancel_registration(registration=world.seating.registrations.get(), **world.by)
    assert send(world, came) == 0


def test_a_telephone_is_told_what_was_not_taken_and_gets_no_more_than_it_needs(world: Any, at: datetime) -> None:
    staff, url = browser(world.coordination), world.forum.address("door_notes")
    good = note("a", register(world.seating, at, 1, needs="Rampa")[0].code)
    for wrong in (7, [7], [good, note("b", "")], [good] * 201, [good, note("b", "abc123", name="\x01")]):
        assert staff.post(url, {"notes": json.dumps(wrong)}).status_code == 422
    assert queries.count_list(world.seating)["arrived"] == 0

    answer = staff.post(url, {"notes": json.dumps([good, note("b", "zzzzzz")])})

    assert answer.json()["unknown"] == ["b000000000"]
    assert answer.json()["roster"]["people"][0]["marks"] == {good["key"]: True}
    assert not [one for one in ("Rampa", "@") if one in answer.text]
    assert "Vecina 1" not in staff.get(world.forum.address("door_telephone")).text


@pytest.mark.postgres
def test_what_is_sent_after_the_report_is_kept_and_moves_no_public_count(world: Any, at: datetime) -> None:
    staff, url = browser(world.coordination), world.forum.address("door_notes")
    late, mistaken, seen = (register(world.seating, at, n)[0].code for n in range(3))
    send(world, note("a", mistaken), note("b", seen))
    met = worlds.report(world.forum, world, at)
    counted = queries.count_arrivals(met)
    sent = {"notes": json.dumps([note("a", mistaken, True), note("c", late), note("d", "abc123", name="De paso")])}

    for _again in range(2):
        answer = staff.post(url, sent).json()

    assert (answer["unknown"], answer["roster"], queries.count_arrivals(met)) == ([], None, counted)
    assert {one.code for one in queries.find_attendees(met)} == {late, seen, "abc123"}
    assert [one.code for one in staff.get(met.address("door")).context["late"]] == [late, mistaken, "abc123"]
    assert met.address("door_telephone") in staff.get(met.address("door")).text
    actions.erase_names(seating=world.seating, **world.by)
    assert list(staff.post(url, sent).json()) == ["refusal"]


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_has_a_place_is_reminded_once(world: Any, at: datetime) -> None:
    met, quiet = forum(world, at, days=3), forum(world, at, days=3)
    seating = offer(world, met, at)
    offer(world, met, at, remind_days=2)
    register(offer(world, quiet, at, remind_days=0), at, 9)
    for number in range(6):
        register(seating, at, number)
    sent = []
    for hours in (0, 23, 24, 25, 48, 72):
        with clock.frozen(at + timedelta(hours=hours)):
            tasks.remind_of_gatherings.call()
            drain()
        sent.append(sum("Recordatorio" in one.subject for one in mail.outbox))

    assert sent == [0, 0, 5, 5, 5, 5]
    with pytest.raises(Refused):
        offer(world, met, at, remind_days=31)


@pytest.mark.slow
def test_the_calendar_in_mail_and_ticket_follows_the_gathering(world: Any, client: Client, at: datetime) -> None:
    def read_last() -> Any:
        drain()
        letter: Any = [one for one in mail.outbox if one.to == ["vecina1@nl.example"]][-1]
        return Calendar.from_ical(letter.alternatives[-1][0]).walk("VEVENT")[0]

    token, on = register(world.seating, at, 1)[1], world.forum.on
    first = read_last()
    change = {"values": {"hours": "10:00 a 12:00"}, "revision": 0, "reason": "Hay hora."}
    gatherings.WORKFLOW.change(item=world.forum, **change | world.by)
    second = read_last()
    assert world.forum.address("calendar") in client.get(f"/nl/encuentros/mi-inscripcion/{token}/").text
    assert f"DTEND:{on:%Y%m%d}T180000Z" in client.get(world.forum.address("calendar")).text
    gatherings.WORKFLOW.withdraw(item=world.forum, reason="Llueve.", **world.by)
    last = read_last()

    assert (first.start, second.start) == (on, datetime(on.year, on.month, on.day, 16, tzinfo=UTC))
    assert (last["UID"], last["STATUS"]) == (first["UID"], "CANCELLED")
    assert first["SEQUENCE"] < second["SEQUENCE"] < last["SEQUENCE"]


@given(st.lists(st.integers(7 * 60, 24 * 60 - 1), min_size=2, max_size=2, unique=True), st.data())
def test_hours_are_read_however_they_are_written(minutes: list[int], data: st.DataObject) -> None:
    hour = data.draw(st.sampled_from(["%H:%M", "%H.%M hrs.", "%I:%M %p"]))
    shape = data.draw(st.sampled_from(["{} a {}", "De las {} a las {}", "{}–{}"]))
    span = tuple(timedelta(minutes=one) for one in sorted(minutes))
    written = [(datetime(2024, 1, 1, tzinfo=UTC) + one).strftime(hour) for one in span]
    assert read_hours(shape.format(*written)) == span


def test_doubtful_hours_are_not_guessed() -> None:
    assert read_hours("de 4 a 6 p. m.") == (timedelta(hours=16), timedelta(hours=18))
    assert not any(map(read_hours, ["4 a 6", "10 a 2", "10:00", "9 a 11 y 16 a 18", "10 a 25", ""]))
