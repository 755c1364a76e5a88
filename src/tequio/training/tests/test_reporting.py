"""The frozen report of a workshop, where `reports` does not write it…"""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterator
from datetime import datetime, timedelta
from hashlib import sha256
from typing import Any

import pikepdf
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import translation

from tequio.gatherings.registration.tasks import erase_expired_names
from tequio.gatherings.tests import worlds_forum as door
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.paper.pdf import read_pages
from tequio.record import queries as record
from tequio.tracking.formats.actions import ask_format
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tequio.training import demo
from tequio.training.models import Workshop
from tequio.training.queries import report_forms
from tequio.training.reporting import queries
from tequio.training.seating.queries import read_room
from tequio.training.tests import worlds
from tequio.training.tests.worlds import send_form
from tests.changed import ROOT


@pytest.fixture
def world(db: None, at: datetime, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    monkeypatch.setattr(report_forms, "ask", lambda _workshop: [])
    made = tracking.nuevo_leon(at)
    with clock.frozen(at):
        made.browser = door.browser(made.coordination)
        yield made


def read_words(pdf: bytes) -> str:
    return " ".join(" ".join(read_pages(io.BytesIO(pdf))).split())


def read_matrix(query: str = "") -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(Client().get(f"/nl/talleres.csv{query}").getvalue().decode("utf-8-sig"))))


@pytest.mark.slow
def test_writes_itself_from_the_door_and_gives_tasks(world: Any, at: datetime, client: Client) -> None:
    made, own = worlds.announced(world, at), world.liaison.office.institution
    worlds.material(world, at, made)
    worlds.material(world, at, made, title="Sin publicar", publish=False)
    seating = door.offer(world, made.gathering, at)
    door.walk_in(world, seating, at, 1, sector="government", sex="women", institution=own)
    assert queries.offer_institutions(made) == []
    for n in range(12):
        sex = ("women", "men")[n % 2]
        door.walk_in(world, seating, at, 4, sector="government", sex=sex, other_institution=f"Instituto {n}")
    tasks = {f"tareas-{n}-text": f"Capacitar al nivel {n}" for n in range(4)} | {
        f"tareas-{n}-owner": own.pk for n in range(4)
    }

    send_form(world.browser, made.gathering.address("report"), **tasks, licence="cc-by-nc-sa-4.0")

    (row,) = read_matrix()
    assert [row[name] for name in ("institutions", "people", "hours", "women", "men")] == ["13", "49", "2", "25", "24"]
    pdf = client.get(made.gathering.address("report_pdf")).content
    said, desk = read_words(pdf), door.browser(world.liaison).get("/escritorio/").text
    for words in ("13 49 2", "Instituto 11", "Láminas del taller", "CC BY-NC-SA 4.0", "4. Capacitar al nivel 3"):
        assert words in said
    assert "Sin publicar" not in said
    assert [n for n in range(4) if f"Capacitar al nivel {n}" not in desk] == []
    assert sha256(pdf).hexdigest() in str(record.feed().get(type="training.report-issued").stated)
    with pikepdf.open(io.BytesIO(pdf)) as opened:
        assert b"pdfuaid" in opened.Root.Metadata.read_bytes()


def test_counts_an_institution_once_however_it_is_typed(world: Any, at: datetime) -> None:
    name = world.institutions.culture.name
    typed = f"• {name.upper()}\r\n{name}\r\n\r\nÁgora\r\nagora "

    report = worlds.report(world, worlds.draft(world, at, -30), at, minute={"parties": typed})

    assert report.workshop.gathering.minute["parties"] == [name, "Ágora"]


@pytest.mark.slow
def test_is_frozen_until_it_is_corrected_with_a_reason(world: Any, at: datetime, client: Client) -> None:
    made = worlds.draft(world, at)
    first, url = worlds.report(world, made, at), made.gathering.address("report_pdf")
    assert worlds.report(world, made, at + timedelta(days=1), reason="Nada").number == 1
    with pytest.raises(Refused):
        worlds.report(world, made, at, licence="cc-by-4.0")

    changed = send_form(world.browser, made.address("edit"), duration="3", reason="Duró más").text
    assert "se corrigió después" in changed
    assert sha256(client.get(url).content).hexdigest() == first.pdf_id

    assert "se corrigió después" not in send_form(world.browser, made.gathering.address("report"), reason="Horas").text
    said = read_words(client.get(url).content)
    assert [words for words in ("2 49 3", "Versión 2", "Horas", "CC BY-NC-SA") if words not in said] == []


@pytest.mark.slow
@pytest.mark.postgres
def test_is_evidence_once_somebody_else_accepts_it(world: Any, at: datetime, client: Client) -> None:
    made, leaf = worlds.draft(world, at, commitment=world.lab), world.lab.milestones.first()
    report = worlds.report(world, made, at)

    for _twice in range(2):
        send_form(world.browser, made.address("offer_report"), milestone=leaf.public_id)

    piece = Evidence.objects.get()
    assert (piece.state, piece.licence, piece.proof.sha256) == ("submitted", report.licence, report.pdf_id)
    assert piece.get_absolute_url() not in client.get(made.get_absolute_url()).text
    tracking.accept(piece, world.civil_society, at)
    assert worlds.report(world, made, at, summary="Otro.", reason="Errata").number == 2
    assert piece.get_absolute_url() in client.get(made.get_absolute_url()).text
    assert "2 49 2" in read_words(client.get(piece.address).getvalue())


@pytest.mark.slow
@pytest.mark.postgres
def test_feeds_the_matrix_and_the_indicators(world: Any, at: datetime) -> None:
    about: dict[str, Any] = {"activity": "webinar", "commitment": world.lab}
    held = [worlds.draft(world, at, -40, **about), worlds.draft(world, at, university="=Universidad", **about)]
    for one in (*held, worlds.draft(world, at, activity="webinar")):
        worlds.report(world, one, at, attendance=[{"sector": "academia", "women": 9}, {"sector": "media", "men": 6}])
    worlds.announced(world, at, 5, **about)
    worlds.draft(world, at, **about)

    assert [one["people"] for one in read_matrix("?tipo=webinar")] == ["", "15", "15", "15"]
    assert [one["university"] for one in read_matrix("?universidad=yes")] == ["'=Universidad"]
    assert [one[0] for one in queries.sum_matrix(world.jurisdiction)] == [3, 45, 1]
    asked: dict[str, Any] = {"format": tracking.filled_format(world, at).format, "axes": [world.lab], "label": "Otro"}
    (filled,) = ask_format(**asked, due_on=at.date(), actor=world.coordination, at=at)
    leaf = tracking.counted(world.lab.milestones.first(), "4", "seminarios")
    fill = reverse("tracking:fill_format", args=["nl", world.lab.public_id, world.lab.slug, filled.public_id])
    for who, url in ((door.browser(world.liaison), fill), (world.browser, leaf.get_absolute_url())):
        shown = who.get(url).text
        assert "Seminario en línea: 2 (asistencias: 30)" in shown
        assert all(one.get_absolute_url() in shown for one in held)
    day = held[0].gathering.on
    assert [one.people for one in queries.count_activities(world.lab, day, day)] == [15]


@pytest.mark.slow
def test_counts_for_outreach_for_two_years(world: Any, at: datetime, client: Client) -> None:
    def lights() -> list[str]:
        told = client.get("/nl/requisitos-minimos.json").json()["requirements"]
        return [one["light"] for one in told if one["code"] == "3.2"]

    assert lights() == ["unmet"]
    made = worlds.announced(world, at, is_outreach=True)
    worlds.report(world, worlds.draft(world, at), at)
    assert lights() == ["unmet"]
    worlds.report(world, made, at)
    assert lights() == ["met"]
    assert queries.judge_outreach(world.jurisdiction, made.gathering.on + timedelta(days=732))[0].light == "unmet"


@pytest.mark.slow
def test_costs_the_same_queries_among_many(world: Any, at: datetime) -> None:
    cycle, first = worlds.cycle(world, at), worlds.announced(world, at)

    def cost(more: int) -> int:
        for _one in range(more):
            worlds.announced(world, at, stage=cycle.stages.first(), convener=world.institutions.culture)
            worlds.material(world, at, first)
        with CaptureQueriesContext(connection) as asked:
            for url in (
                "/nl/talleres/",
                "/nl/talleres.csv",
                "/nl/materiales/",
                cycle.get_absolute_url(),
                first.get_absolute_url(),
            ):
                assert Client().get(url).getvalue()
        return len(asked)

    assert cost(1) >= cost(10)


@pytest.mark.slow
@pytest.mark.postgres
def test_is_told_by_the_demo(world: Any) -> None:
    files = [ROOT / "demo" / folder / "nuevo-leon.json" for folder in ("workshops", "seating")]
    story = [line for one in files for line in json.loads(one.read_bytes())]
    story = [["2025-01-10" if day.startswith("-") else day, *rest] for day, *rest in story]
    frozen = {"milestone": 1, "credit": "Formación", "licence": "cc-by-4.0"}
    for day, _who, what, told, *_rest in sorted(story, key=lambda line: line[0]):
        if what in demo.TELLERS:
            who = {"actor": world.coordination, "at": datetime.fromisoformat(f"{day}T17:00Z")}
            demo.TELLERS[what](world.plan, told | (frozen if told.get("recommendations") else {}), who)

    assert [read_matrix()[1][name] for name in ("on", "institutions", "people")] == ["2024-05-30", "13", "49"]
    assert Evidence.objects.filter(file__is_private=False).count() == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_the_demo_has_tables_and_certificates_that_its_first_night_does_not_erase(world: Any, at: datetime) -> None:
    old, recent = (
        json.loads((ROOT / "demo" / one / "nuevo-leon.json").read_bytes()) for one in ("workshops", "training")
    )
    with translation.override("en"):
        for days, _who, what, told in [["-20", *old[0][1:]], *recent]:
            demo.TELLERS[what](world.plan, told, {"actor": world.coordination, "at": at + timedelta(days=int(days))})
    with clock.frozen(at + timedelta(days=1)):
        erase_expired_names.call()

    held = Workshop.objects.get(stage__order=2, gathering__title__startswith="Limpieza de datos")
    assert [one.size for one in read_room(held).tables] == [8, 7]
    assert held.certificates.exclude(name="").count() == 15
    assert held.gathering.seating.invitees.filter(profile="Toma de decisiones").count() == 6


@pytest.mark.slow
def test_what_a_report_does_not_know_is_not_made_up(world: Any, client: Client, at: datetime) -> None:
    held = worlds.announced(world, at, title="Sin lista")
    worlds.report(world, held, at, attendance=[{"sector": "unsorted", "women": 9}], minute={"parties": ""})

    assert "Sin desglosar" in client.get(held.get_absolute_url()).text
    assert '"unsorted"' in client.get("/api/v1/gatherings").text
    assert [(one["institutions"], one["people"]) for one in read_matrix() if one["title"] == "Sin lista"] == [("", "9")]
