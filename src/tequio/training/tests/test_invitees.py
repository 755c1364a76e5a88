"""People are mapped by profile, invited, reminded once, and erased."""

from __future__ import annotations

import io
import json
import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from openpyxl import Workbook

from tequio.gatherings.registration import actions as registration
from tequio.gatherings.registration.queries import count_attendance
from tequio.gatherings.tests.worlds_forum import browser, offer, register, walk_in
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people import actions as people
from tequio.people.queries import InstitutionNames
from tequio.people.tests.worlds_electoral import period
from tequio.training.demo import TELLERS
from tequio.training.invitations import actions, imports, queries
from tequio.training.invitations.queries import Mapped
from tequio.training.seating.queries import read_room
from tequio.training.tests import worlds
from tests.chance import dice
from tests.changed import ROOT
from tests.dumping import dump_database

UT, IT = "Unidad de transparencia", "Tecnologías de la información"


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = worlds.nuevo_leon(at)
    world.workshop = worlds.announced(world, at, 5)
    world.seating = offer(world, world.workshop.gathering, at, places=60)
    world.by = {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        world.staff = browser(world.coordination)
        yield world


def bring(world: Any, **sent: Any) -> Any:
    return world.staff.post(world.workshop.address("map_people"), sent, follow=True)


def listed(world: Any) -> list[tuple[str, ...]]:
    return list(world.seating.invitees.values_list("email", "name", "institution", "profile"))


def send(world: Any, **sent: str) -> dict[str, str]:
    drain()
    mail.outbox.clear()
    world.staff.post(world.workshop.address("send_invitations"), sent)
    drain()
    return {one.to[0][0]: str(one.body) for one in mail.outbox}


@pytest.mark.slow
@pytest.mark.postgres
def test_the_invited_register_decline_or_are_reminded_once_and_all_are_erased(world: Any, at: datetime) -> None:
    culture = world.institutions.culture
    bring(world, pasted="\n".join(f"Núñez {n}, {n}@mapa.example, {culture.name}" for n in "abcde"), profile=UT)
    letters = send(world)
    assert (sorted(letters), send(world), send(world, remind="1")) == (list("abcde"), {}, {})
    [accept], [decline] = (
        re.findall(r"/nl/\S+/inscripcion/\S+", letters["a"]),
        re.findall(r"/nl/\S+/no-voy/\S+", letters["b"]),
    )

    opened = Client().get(accept)
    assert 'value="a@mapa.example"' in opened.text
    assert f'value="{culture.public_id}" selected' in opened.text
    assert "no-store" in opened["Cache-Control"]
    assert "Núñez" not in Client().get(f"{accept[:-2]}/").text
    Client().post(accept, {"name": "Ana", "email": "personal@mapa.example"})
    Client().get(decline)
    assert "b@mapa" in dump_database()
    Client().post(decline)
    leaving = register(world.seating, at, 1, email="C@mapa.example")[0]
    registration.cancel_registration(registration=leaving, has_link=True, actor=worlds.STRANGER, at=at)
    assert not re.search("[bc]@mapa|Núñez [bc]", dump_database())
    with clock.frozen(at + timedelta(days=1)):
        assert (sorted(send(world, remind="1")), send(world, remind="1")) == (["d", "e"], {})
    walk_in(world, world.seating, at + timedelta(days=5), 1, name="NUNEZ D", institution=culture)

    page = world.staff.get(world.workshop.address("invitees"), {"ver": "silent", "q": "nunez"})
    assert [one.name for one in page.context["people"]] == ["Núñez e"]
    assert page.context["counts"][0] == (UT, {"mapped": 5, "invited": 5, "registered": 2, "came": 1})
    assert ",came" in world.staff.get(world.workshop.address("invitees_csv")).text
    later = world.by | {"at": at + timedelta(days=6)}
    with pytest.raises(Denied):
        actions.send_invitations(seating=world.seating, **later)
    registration.erase_names(seating=world.seating, **later)
    assert not re.search("mapa.example|Núñez", dump_database())
    assert queries.count_replies(queries.list_invitees(world.seating)) == page.context["counts"]


@pytest.mark.postgres
def test_the_directory_is_mapped_by_the_profiles_of_the_place(world: Any, at: datetime) -> None:
    culture = world.institutions.culture
    for n, title in enumerate(["Directora de Tecnologías", "Titular de la UT", "Archivo del Instituto"]):
        post = people.add_post(institution=culture, title=title, **world.by)
        people.keep_contacts(post=post, contacts=[("email", f"{n}@mapa.example"), ("name", f"Ana {n}")], **world.by)

    bring(world, directory=[IT])
    world.staff.post(world.workshop.address("invited_profiles"), {"profiles": "Archivos: archivo, acervo\r\n"})
    bring(world, directory=["Archivos"])

    assert listed(world) == [
        ("0@mapa.example", "Ana 0", culture.name, IT),
        ("2@mapa.example", "Ana 2", culture.name, "Archivos"),
    ]
    place = world.jurisdiction
    assert queries.map_directory(place, at.date(), queries.profiles_of(place), public_only=True) == []


@pytest.mark.slow
def test_a_pasted_list_is_read_whatever_its_order_and_separators(world: Any) -> None:
    chance, culture = dice(114), world.institutions.culture.name
    names, profiles = InstitutionNames(world.jurisdiction), queries.profiles_of(world.jurisdiction)
    for _list in range(200):
        order, mark = chance.sample(range(4), 4), chance.choice(["\t", ";", ", ", " | "])
        wanted = [Mapped(f"p{n}@mapa.example", f"Ána O'Núñez {n}", culture, IT) for n in range(chance.randint(1, 4))]
        rows = [[one.name, one.email.upper(), culture.upper(), "Jefa de sistemas"] for one in wanted]
        head = chance.choice([[], [["Nombre completo", "Correo electrónico", "Nombre de la dependencia", "CARGO"]]])
        lines = [mark.join(row[at] for at in order) for row in head + rows]
        reading = imports.Reading(names, profiles)

        reading.read_pasted(chance.choice(["\r\n", "\n\n"]).join(["\ufeffLista de mayo"] * len(head) + lines))

        assert (reading.people, reading.problems, reading.skipped) == (wanted, [], [])
        reading.read_pasted(
            "".join(chance.choices(['"', "@", "<", ">", "\n", mark, "a@b.example", "correo", " "], k=20))
        )
        assert all(re.fullmatch(r"[^@\s]+@[\w.]+", one.email) for one in reading.people)


@pytest.mark.postgres
def test_files_and_addressees_are_read_and_nobody_is_listed_twice(world: Any) -> None:
    rows = [["Personas mapeadas"], ["No.", "Nombre", "Apellidos", "E-mail", "Perfil"]]
    rows += [["1", "Ána", "Núñez", "a@mapa.example", "TI"], ["2", "Sin", "Buzón", "", "UT"]]
    book, held, text = Workbook(), io.BytesIO(), "\r\n".join(map(";".join, rows))
    for row in rows:
        book.worksheets[0].append(row)
    book.save(held)
    for content in (held.getvalue(), text.encode("cp1252"), text.encode("utf-16")):
        assert "el renglón 4 porque" in bring(world, upload=SimpleUploadedFile("lista", content)).text
        assert listed(world) == [("a@mapa.example", "Ána Núñez", "", IT)]

    bring(world, pasted='"Núñez, Ana" <A@mapa.example>; Luis <l@mapa.example>, m@mapa.example;')

    assert [(one[1], one[3]) for one in listed(world)] == [("Núñez, Ana", IT), ("Luis", ""), ("", "")]


@pytest.mark.slow
def test_a_list_with_a_fault_or_past_the_limit_saves_nobody(world: Any) -> None:
    many = "\n".join(f"{n}@mapa.example" for n in range(2000))
    for wrong, said in (
        ("Luis, luis@", "2: "),
        ("Luis\tl@a.example / m@a.example", "2: "),
        ("x" * 200_000 + ", l@a.example", "largo"),
        (many, "2,000"),
    ):
        assert said in str(bring(world, pasted=f"a@mapa.example\n{wrong}").context["form"].errors)
    assert bring(world, upload=SimpleUploadedFile("a.xlsx", b"%PDF-1.4\n\0")).status_code == 422
    assert listed(world) == []


@pytest.mark.slow
def test_the_demo_seats_49_people_of_13_institutions_at_7_tables(world: Any, at: datetime) -> None:
    lines = json.loads((ROOT / "demo/seating/nuevo-leon.json").read_text(encoding="utf-8"))
    for _day, _who, what, told in lines:
        TELLERS[what](world, told, world.by | {"at": at + timedelta(days=5)})

    came = count_attendance(world.workshop.gathering)
    assert (came.total, len(came.institutions) + len(came.others)) == (49, 13)
    assert [one.size for one in read_room(world.workshop).tables] == [7] * 7


def test_news_of_a_workshop_do_not_bring_an_invitation_that_an_electoral_period_holds(world: Any, at: datetime) -> None:
    bring(world, pasted=f"Núñez, a@mapa.example, {world.institutions.culture.name}", profile=UT)
    drain()
    actions.send_invitations(seating=world.seating, **world.by)
    actions.tell_invitees(seating=world.seating, news="changed", **world.by)
    period(world, at, at.date(), at.date())
    drain()
    assert [one.subject for one in mail.outbox if one.to == ["a@mapa.example"]] == []

    with clock.frozen(at + timedelta(days=2)):
        drain()
    assert len([one for one in mail.outbox if one.to == ["a@mapa.example"]]) == 2
