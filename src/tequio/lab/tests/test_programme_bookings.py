"""A space of the lab…"""

from __future__ import annotations

from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.db import connection
from django.test.utils import CaptureQueriesContext

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.lab.actions import WORKFLOW
from tequio.lab.programme import actions, slots, tasks
from tequio.lab.programme.models import Booking, Space
from tequio.lab.programme.queries.agenda import read_week
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import browse
from tequio.lab.tests.worlds_programme import LINK, make_space
from tests.chance import dice
from tests.races import do_together

pytestmark = pytest.mark.postgres

AT = datetime(2023, 6, 12, 16, 10, tzinfo=UTC)  # a Monday, 10:10 in Monterrey
DAY = date(2023, 6, 13)
AGENDA, BOOKINGS = "/nl/laboratorio/agenda/", "/nl/laboratorio/reservaciones/"


@pytest.fixture
def world(db: None) -> Any:
    with clock.frozen(AT):
        world = worlds.build(AT)
        world.space = make_space(world, AT)
        yield world


def book(world: SimpleNamespace, **more: Any) -> Booking:
    told = {"space": world.space, "on": DAY, "starts": time(10), "ends": time(12), "people": 3, "actor": world.citizen}
    return actions.book_space(**told | more, at=AT)


def read_mail() -> tuple[str, str]:
    mail.outbox.clear()
    drain()
    letters: Any = [one for one in mail.outbox if "Sala de datos" in one.subject]
    (letter,) = letters
    return letter.body, letter.alternatives[-1].content


@pytest.mark.slow
def test_is_booked_by_its_clock_and_tells_link_and_needs_to_nobody_else(world: SimpleNamespace) -> None:
    typed = {"on": DAY, "starts": "18:00", "ends": "19:30", "people": "3", "needs": "Rampa ancha"}
    assert "Marca esta casilla" in browse(world.citizen).post(world.space.address("book_space"), typed).text
    typed["needs_consent"] = "on"
    own = browse(world.citizen).post(world.space.address("book_space"), typed, follow=True).text
    for page in (own, browse(world.coordination).get(BOOKINGS).text):
        assert all(one in page for one in (LINK, "Rampa ancha", "13 de junio de 2023, 18:00–19:30"))
    body, calendar = read_mail()
    assert LINK in body
    assert "DTSTART:20230614T000000Z" in calendar
    (duty,) = slots.list_asked_support(world.coordination, AT)
    assert "Rampa" not in f"{body}{calendar}{duty}"
    other = browse(world.liaison)
    for url in (AGENDA, BOOKINGS, world.space.get_absolute_url(), world.space.address("work_text"), "/api/v1/works"):
        page = other.get(url).text
        assert not any(one in page for one in (LINK, "Rampa", world.citizen.user.email))
    assert all(one in other.get(AGENDA).text for one in ("10:30–14:00", "16:00–18:00", "19:30–20:00", "No abre"))


def test_refuses_what_does_not_fit_and_says_why(world: SimpleNamespace) -> None:
    world.jurisdiction.holidays = ["2023-06-14"]
    world.jurisdiction.save()
    cases: list[tuple[dict[str, Any], str]] = [
        *(({"on": one}, "on") for one in (date(2023, 6, 14), date(2023, 6, 17), date(2023, 6, 9), date.max)),
        ({"on": AT.date()}, "starts"),
        ({"starts": time(13), "ends": time(17)}, "starts"),
        ({"ends": time(9)}, "ends"),
        ({"starts": time(9), "ends": time(14)}, "ends"),
        *(({"people": one}, "people") for one in (0, 13)),
    ]
    for told, field in cases:
        with pytest.raises(Refused) as refusal:
            book(world, **told)
        assert refusal.value.field == field, told
    for week in range(5):
        book(world, on=DAY + timedelta(weeks=week))
    with pytest.raises(Refused, match="5"):
        book(world, starts=time(12), ends=time(13))
    with pytest.raises(Refused, match="9:00 a 18:00"):
        make_space(world, AT, monday="por la tarde")
    assert {browse().get(AGENDA, {"desde": one}).status_code for one in ("9999-12-31", "0001-01-01", "x")} == {200}


@pytest.mark.slow
def test_offers_in_its_agenda_exactly_what_can_be_booked(world: SimpleNamespace) -> None:
    draw, taken = dice(130), set[int]()
    opens = {*range(9 * 4, 14 * 4), *range(16 * 4, 20 * 4)}
    for _try in range(50):
        first = draw.randrange(8 * 4, 20 * 4)
        last = first + draw.randrange(2, 7)
        starts, ends = (time(one // 4, one % 4 * 15) for one in (first, last))
        free = read_week([world.space], DAY, AT)[world.space][0].free
        is_offered, made = any(one.time() <= starts and ends <= other.time() for one, other in free), None
        with suppress(Refused):
            made = book(world, starts=starts, ends=ends, actor=world.coordination)
        assert bool(made) == is_offered == (set(range(first, last)) <= opens - taken)
        taken |= set(range(first, last)) if made else set()
    assert taken


@pytest.mark.slow
def test_goes_to_one_of_those_who_book_at_once(transactional_db: None) -> None:
    world = worlds.build(AT)
    world.space = make_space(world, AT)

    def race(minute: int) -> None:
        with suppress(Refused):
            book(world, starts=time(10, minute))

    do_together(*(partial(race, minute) for minute in (0, 15, 30)))
    assert Booking.objects.count() == 1


@pytest.mark.slow
def test_is_free_again_once_cancelled_and_forgets_who_came(world: SimpleNamespace) -> None:
    booking = book(world, needs="Rampa")
    read_mail()
    with pytest.raises(Denied):
        actions.cancel_booking(booking=booking, reason="Mía", actor=world.liaison, at=AT)
    browse(world.coordination).post(f"{BOOKINGS}{booking.public_id}/cancelar/", {"reason": "No hay luz."})
    body, calendar = read_mail()
    assert "No hay luz." in body
    assert all(one in calendar for one in ("METHOD:CANCEL", "SEQUENCE:1"))
    assert LINK not in body + calendar
    assert not Booking.objects.get().needs
    book(world, actor=world.liaison)
    for days, left in ((30, 2), (32, 0)):
        with clock.frozen(AT + timedelta(days=days)):
            tasks.erase_expired_participants.call()
        assert Booking.objects.count() == left


@pytest.mark.slow
def test_tells_whoever_booked_when_it_changes_or_is_withdrawn(world: SimpleNamespace) -> None:
    by = {"actor": world.coordination, "at": AT}
    book(world)
    read_mail()
    actions.set_link(space=world.space, link="https://otra.example/", **by)
    assert "https://otra.example/" in read_mail()[0]
    WORKFLOW.change(item=world.space, values={"tuesday": "de 4 a 6 p. m."}, reason="Verano.", **by)
    assert "ya no abre en este horario" in read_mail()[0]
    assert Space.objects.get().link == "https://otra.example/"
    with clock.frozen(by["at"]):
        assert "Se cancela 1 reservación" in list(WORKFLOW.list_warnings(world.space, "withdraw"))[1]
    WORKFLOW.withdraw(item=world.space, reason="Obras.", **by)
    assert "METHOD:CANCEL" in read_mail()[1]
    with pytest.raises(Denied):
        book(world)


@pytest.mark.slow
def test_costs_its_pages_no_more_queries_among_ten(world: SimpleNamespace) -> None:
    def count_queries() -> int:
        with CaptureQueriesContext(connection) as asked:
            for url in (AGENDA, BOOKINGS, world.space.programme.get_absolute_url()):
                assert "Sala de datos" in staff.get(url).text
        return len(asked)

    staff = browse(world.coordination)
    book(world)
    few = count_queries()
    for _more in range(9):
        book(world, space=make_space(world, AT), actor=world.coordination)
    assert count_queries() <= few
