"""A pledge has a letter to sign, is followed after its plan, and is never called broken."""

from __future__ import annotations

import json
import re
from datetime import datetime
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.core import mail
from django.test import Client
from django.utils.html import strip_tags

from tequio.agreements import actions, demo, queries
from tequio.agreements.models import Pledge
from tequio.agreements.tests import worlds
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.notices.tasks.reminders import remind
from tequio.people.tests import worlds as places
from tequio.plans.tests import worlds as plans

pytestmark = pytest.mark.django_db
BOARD = "/nl/cartas-compromiso"
BLAME = re.compile(r"breach|overdue|\blate\b|delay|incumpl|atras|retras|vencid|\btard[eí]|sanci[oó]n", re.IGNORECASE)


def test_twelve_listed_are_not_the_thirteen_declared(at: datetime) -> None:
    with pytest.raises(Refused, match=r"13.*12"):
        worlds.draft(places.nuevo_leon(at), at, practices=[f"Práctica {n}" for n in range(12)], stated=13)


def test_a_practice_of_which_nobody_told_has_no_report(at: datetime, client: Client) -> None:
    world = places.nuevo_leon(at)
    pledge = worlds.published(world, at)

    def count() -> list[int]:
        return [client.get(one).text.count("Sin informe") for one in (f"{BOARD}/", pledge.get_absolute_url())]

    assert count() == [1, 2]
    actions.report_practice(pledge=pledge, number=1, progress="pending", url="", actor=world.liaison, at=at)
    assert count() == [0, 1]
    assert [one["unreported"] for one in client.get(f"{BOARD}.json").json()["records"]] == [1]


def test_the_letter_to_sign_has_its_practices_and_its_post(at: datetime, client: Client) -> None:
    pledge = worlds.published(places.nuevo_leon(at), at)

    paper = worlds.read_paper(client.get(f"{BOARD}/{pledge.public_id}/carta.pdf", headers={"Accept-Language": "en"}))

    wanted = ("Secretaría de Cultura", "2 prácticas nuevas", *worlds.TITLES, "voluntaria", "Titular", "12 de junio")
    assert [one for one in wanted if one not in paper] == []


@pytest.mark.slow
def test_years_after_the_plan_it_is_followed_and_no_page_file_or_mail_blames(at: datetime, client: Client) -> None:
    world, later = plans.nuevo_leon(at), at.replace(year=2026)
    pledge = worlds.published(world, at, commitment=world.lab)
    own, page = f"{BOARD}/{pledge.public_id}", pledge.get_absolute_url()
    assert world.plan.end < later.date()
    with clock.frozen(later):
        actions.report_practice(
            pledge=pledge, number=1, progress="published", url="https://a.example", actor=world.liaison, at=later
        )
        remind.call()
        drain()
        client.force_login(world.liaison.user)
        said = [worlds.read_paper(client.get(one)) for one in (f"{own}/carta.pdf", f"{BOARD}/formato.pdf")]
        for language in ("es-mx", "en"):
            client.cookies["django_language"] = language
            for one in (f"{BOARD}/", page, f"{own}/practicas/2/"):
                said.append(strip_tags(client.get(one).text.split("<main")[1].split("</main>")[0]))
            said += [
                client.get(one).getvalue().decode()
                for one in (f"{BOARD}.csv", f"{BOARD}.json", f"{page[:-1]}.json", "/api/v1/pledges")
            ]
            with ZipFile(BytesIO(client.get(f"{BOARD}.xlsx").getvalue())) as book:
                said.append("".join(book.read(name).decode() for name in book.namelist()))

    assert queries.count_pledges(world.jurisdiction) == {
        "institutions": 1,
        "practices": 2,
        "published": 1,
        "unreported": 1,
    }
    assert sum(worlds.TITLES[1] not in one for one in said) == 1, "all but the blank form tell of what is pending"
    assert "In progress" in " ".join(said)
    assert BLAME.findall(" ".join(said)) == []
    assert any(BLAME.search(str(one.body)) for one in mail.outbox), "milestones are owed"
    assert not [one for one in mail.outbox if BOARD in one.body or worlds.TITLES[1] in one.body]


@pytest.mark.postgres
def test_a_pasted_list_is_not_numbered_twice(at: datetime, client: Client) -> None:
    world = places.nuevo_leon(at)
    client.force_login(world.coordination.user)
    typed = {"institution": world.institutions.culture.pk, "practices": "1. Rutas\r\n\r\n• 3 museos"}
    client.post(f"{BOARD}/nueva/", worlds.letter(world, at) | typed)
    assert [one.title for one in Pledge.objects.get().practices.all()] == ["Rutas", "3 museos"]


@pytest.mark.postgres
def test_the_demo_has_the_institutions_of_its_source(at: datetime) -> None:
    world = plans.nuevo_leon(at)
    for _day, _who, kind, told in json.loads(
        (Path(__file__).parents[4] / "demo/agreements/nuevo-leon.json").read_bytes()
    ):
        demo.TELLERS[kind](world.plan, told, {"actor": world.coordination, "at": at.replace(year=2025)})
    counts = {one.institution.name.split()[-1]: one.practices.count() for one in Pledge.objects.all()}
    assert counts == {
        "Administración": 3,
        "Deporte": 3,
        "Trabajo": 2,
        "Ambiente": 2,
        "Mujeres": 1,
        "Cultura": 1,
        "Economía": 1,
    }
