"""People register, wait, move up, arrive and are forgotten."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import pytest
import segno
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.gatherings import actions as gatherings
from tequio.gatherings.registration import actions, queries, tasks
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.views import visitors
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, offer, register, table, walk_in
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tests.dumping import dump_database
from tests.races import do_together

pytestmark = pytest.mark.postgres

ANA = {"name": "  Ána  Núñez <b>", "email": "ANA@correo.example", "needs": "=Rampa", "sex": "women"}
ANA["needs_consent"] = "on"


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = worlds.nuevo_leon(at)
    world.forum = forum(world, at)
    world.seating, world.by = offer(world, world.forum, at), {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


def read_mail() -> dict[str, Any]:
    mail.outbox.clear()
    drain()
    return {one.to[0]: one for one in mail.outbox if "Foro de agua" in one.subject}


def standings(world: Any) -> list[str]:
    return list(world.seating.registrations.values_list("standing", flat=True))


@pytest.mark.slow
def test_a_visitor_registers_gets_a_mail_and_cancels_with_its_link(world: Any, client: Client, at: datetime) -> None:
    water = table(world, world.forum, at, "Agua")

    ticket = client.post(world.forum.address("register"), ANA | {"table": water.pk}, follow=True)

    person = Registration.objects.get()
    assert (person.name, person.email, person.sex, person.table) == (
        "Ána Núñez <b>",
        "ana@correo.example",
        "women",
        water,
    )
    assert "Tienes lugar" in ticket.text
    assert "Núñez &lt;b&gt;" in ticket.text
    assert "no-store" in ticket["Cache-Control"]
    door = f"http://testserver{world.forum.address('door')}?q={person.code}"
    assert (
        segno.make(door, error="m", micro=False).svg_data_uri(scale=5, border=2)[-300:].replace("'", "&#x27;")
        in ticket.text
    )
    letter = read_mail()["ana@correo.example"]
    assert person.spoken_code in letter.body
    [link] = re.findall(r"/nl/encuentros/mi-inscripcion/\S+", letter.body)
    assert Client().get(link).status_code == 200
    assert link.split("/")[-2] not in dump_database()
    assert Client().post(link).status_code == 302
    assert Client().get(link).status_code == 404
    assert not re.search("Núñez|correo.example|Rampa", dump_database(), re.IGNORECASE)


@pytest.mark.slow
def test_the_first_who_waits_moves_up_and_is_told(world: Any, at: datetime) -> None:
    people = [register(world.seating, at, n)[0] for n in range(8)]
    assert standings(world) == ["placed"] * 5 + ["waiting"] * 3
    assert "número 2 " in read_mail()["vecina6@nl.example"].body

    actions.cancel_registration(registration=people[0], has_link=True, actor=worlds.STRANGER, at=at)
    told = read_mail()
    assert list(told) == ["vecina5@nl.example"]
    assert "Se liberó un lugar" in told["vecina5@nl.example"].body

    actions.cancel_registration(registration=people[6], **world.by)
    assert read_mail() == {}
    offer(world, world.forum, at, places=9)
    assert list(read_mail()) == ["vecina7@nl.example"]
    assert standings(world) == ["placed"] * 6


@pytest.mark.slow
def test_people_who_register_and_cancel_at_once_never_overbook(transactional_db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    world.seating = offer(world, forum(world, at), at)
    first = [register(world.seating, at, n)[0] for n in range(4)]
    steps: list[Any] = [partial(register, world.seating, at, n) for n in range(4, 16)]
    steps[5:5] = [
        partial(actions.cancel_registration, registration=one, actor=world.coordination, at=at) for one in first[:2]
    ]

    do_together(*steps)

    assert standings(world) == ["placed"] * 5 + ["waiting"] * 9


def test_the_same_person_again_only_gets_their_mail(world: Any, client: Client, at: datetime) -> None:
    register(world.seating, at, 1, name="Ana Núñez")
    read_mail()

    answer = client.post(world.forum.address("register"), {"name": "ANA NUNEZ", "email": "Vecina1@nl.example"})

    assert answer["Location"] == world.forum.get_absolute_url()
    assert (standings(world), list(read_mail())) == (["placed"], ["vecina1@nl.example"])
    for n in range(2, 6):
        register(world.seating, at, n, email="vecina1@nl.example")
    with pytest.raises(Refused, match="5"):
        register(world.seating, at, 6, email="vecina1@nl.example")


def test_what_is_refused_stays_typed(world: Any, client: Client, at: datetime, monkeypatch: Any) -> None:
    url, other = world.forum.address("register"), table(world, forum(world, at, title="Otro"), at, "Ajena")
    table(world, world.forum, at, "Agua")
    refused = [client.post(url, ANA | more) for more in ({"website": "x"}, {"table": other.pk}, {"email": "ana"})]
    with clock.frozen(at + timedelta(days=1)):
        refused.append(client.post(url, ANA))
    monkeypatch.setattr(visitors, "MOST_PER_HOUR", 0)
    refused.append(client.post(url, ANA))

    assert [one.status_code for one in refused] == [422, 422, 422, 422, 429]
    assert all("=Rampa" in one.text for one in refused)
    assert standings(world) == []


def test_the_last_day_is_whole_by_the_clock_of_the_place(world: Any, at: datetime) -> None:
    register(world.seating, at + timedelta(hours=14, minutes=59), 1)
    with pytest.raises(Denied):
        register(world.seating, at + timedelta(hours=15), 2)


def test_terms_break_no_promise(world: Any, at: datetime) -> None:
    offer(world, world.forum, at, places=6)
    for n in range(6):
        register(world.seating, at, n)

    late = world.forum.on + timedelta(days=1)
    for field, value in (("places", 5), ("places", 10**12), ("keep_days", 31), ("keep_days", 0), ("closes_on", late)):
        with pytest.raises(Refused) as refusal:
            offer(world, world.forum, at, **{"places": 6, field: value})
        assert refusal.value.field == field


@pytest.mark.slow
def test_the_public_reads_neither_names_nor_how_many(world: Any, client: Client, at: datetime) -> None:
    def read() -> str:
        return client.get(world.forum.get_absolute_url()).text.partition("<main")[2].partition("</main>")[0]

    before = read()
    for n in range(4):
        register(world.seating, at, n)
    assert read() == before
    register(world.seating, at, 4)
    assert "lista de espera" in read()
    for name in ("door", "door_list", "door_csv"):
        assert browser(world.liaison).get(world.forum.address(name)).status_code == 403


@pytest.mark.slow
def test_the_door_finds_by_name_code_or_qr_and_undoes(world: Any, at: datetime) -> None:
    water, staff, door = table(world, world.forum, at, "Agua"), browser(world.coordination), world.forum.address("door")
    register(world.seating, at, 1)
    ana = register(world.seating, at, 2, **ANA)[0]
    Registration.objects.filter(pk=ana.pk).update(code="01abcd")

    for typed in ("nunez ANA", "OLA-BCD", "oia bcd", f"https://nl.example{door}?q=01abcd", "ana@correo.example"):
        assert list(staff.get(door, {"q": typed}).context["people"]) == [ana], typed
    assert not staff.get(door, {"q": "%"}).context["people"]
    whole, found = staff.get(door).text, staff.get(door, {"q": "ana"}).text
    assert whole.index("sin-inscripcion/") < whole.index(ana.public_id)
    assert found.index(ana.public_id) < found.index("sin-inscripcion/")
    assert "autofocus" not in found
    noted = staff.post(f"{door}{ana.public_id}/", {"table": water.pk}, follow=True).text
    assert "Se anotó" in noted
    assert "autofocus" in noted
    assert "ya estaba" in staff.post(f"{door}{ana.public_id}/", follow=True).text
    staff.post(world.forum.address("walk_in"), {"name": "De paso", "sector": "media"})
    crowds = queries.count_arrivals(world.forum)
    assert (crowds[water.pk]["counts"]["sex"], crowds[None]["counts"]["sector"]) == ({"women": 1}, {"media": 1})
    staff.post(f"{door}{ana.public_id}/deshacer/")
    assert list(queries.count_arrivals(world.forum)) == [None]
    paper, file = (staff.get(world.forum.address(name)).text for name in ("door_list", "door_csv"))
    assert "01A-BCD" in paper
    assert not re.search("Rampa|correo.example", paper)
    assert "'=Rampa" in file
    assert "women" not in file


@pytest.mark.slow
def test_who_came_and_erases_their_name_is_still_counted_but_a_mistake_is_not(world: Any, at: datetime) -> None:
    came, mistaken = (register(world.seating, at, n)[0] for n in range(2))
    for one in (came, mistaken):
        actions.check_in(registration=one, table=None, **world.by)

    actions.cancel_registration(registration=came, has_link=True, actor=worlds.STRANGER, at=at)
    actions.cancel_registration(registration=mistaken, **world.by)

    assert queries.count_list(world.seating)["arrived"] == 1
    assert "ecina0" not in dump_database()


def test_the_door_is_open_from_the_day_until_the_report(world: Any, at: datetime) -> None:
    person = register(world.seating, at, 1)[0]
    with pytest.raises(Denied, match="día"):
        actions.check_in(registration=person, table=None, actor=world.coordination, at=at - timedelta(days=1))
    worlds.report(world.forum, world, at)
    with pytest.raises(Denied, match="cerr"):
        actions.check_in(registration=person, table=None, **world.by)


@pytest.mark.slow
def test_the_door_costs_the_same_however_many_it_lists(world: Any, at: datetime) -> None:
    staff, water = browser(world.coordination), table(world, world.forum, at, "Agua")

    def count_queries() -> list[int]:
        counted = []
        for name in ("door", "door_list", "door_csv"):
            with CaptureQueriesContext(connection) as asked:
                staff.get(world.forum.address(name))
            counted.append(len(asked))
        return counted

    register(world.seating, at, 0, table=water)
    count_queries()
    few = count_queries()
    walk_in(world, world.seating, at, 10, table=water)
    assert count_queries() == few


@pytest.mark.slow
def test_names_are_erased_after_their_days_and_the_counts_stay(world: Any, at: datetime) -> None:
    ana = register(world.seating, at, 1, **ANA)[0]
    register(world.seating, at, 2, sex="men")
    actions.check_in(registration=ana, table=None, **world.by)
    read_mail()
    counts = queries.count_arrivals(world.forum)

    with clock.frozen(at + timedelta(days=30)):
        tasks.erase_expired_names.call()
    assert "Núñez" in dump_database()
    with clock.frozen(at + timedelta(days=31)):
        tasks.erase_expired_names.call()

    assert not re.search("Núñez|nunez|correo.example|Rampa|vecina2", dump_database())
    assert not Registration.objects.filter(sex="men").exists()
    assert not Registration.objects.filter(links__isnull=False).exists()
    assert (queries.count_arrivals(world.forum), queries.count_list(world.seating)["placed"]) == (counts, 2)


@pytest.mark.slow
def test_everybody_is_told_of_a_change_and_of_a_cancellation(world: Any, at: datetime) -> None:
    register(world.seating, at, 1)
    read_mail()

    gatherings.WORKFLOW.change(
        item=world.forum, values={"venue": "El kiosco"}, revision=0, reason="Llueve.", **world.by
    )
    assert "El kiosco" in read_mail()["vecina1@nl.example"].body
    gatherings.WORKFLOW.withdraw(item=world.forum, reason="Se inundó.", **world.by)
    letter = read_mail()["vecina1@nl.example"]
    assert "Se inundó." in letter.body
    assert "Tienes lugar" not in letter.subject + letter.body


@pytest.mark.slow
def test_the_front_page_invites_to_register_until_the_last_day(world: Any, at: datetime) -> None:
    left = world.seating.last_day - world.jurisdiction.day_of(at)
    for later, is_open in ((timedelta(), True), (left, True), (left + timedelta(days=1), False)):
        with clock.frozen(at + later):
            assert ("Participa hoy" in Client().get("/nl/").text) is is_open


@pytest.mark.slow
def test_whoever_waits_is_handed_no_code_for_the_door(world: Any, at: datetime) -> None:
    for number in range(world.seating.places):
        register(world.seating, at, number)
    page = Client().post(world.forum.address("register"), ANA, follow=True).text
    code, letter = Registration.objects.last().spoken_code, read_mail()["ana@correo.example"].body

    assert "Todavía no tienes lugar" in page
    assert "lista de espera" in letter
    assert code not in page + letter
