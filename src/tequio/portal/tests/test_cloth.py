"""The front page weaves all places into one cloth, and what is late in them is one list and one workbook."""

from __future__ import annotations

import csv
import io
import re
from datetime import date, datetime, timedelta
from types import SimpleNamespace

import openpyxl
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.paper import spreadsheet
from tequio.people.models import Institution
from tequio.plans import actions as plans
from tequio.plans import exports
from tequio.plans.models import Commitment, Party
from tequio.plans.tests import worlds as drafting
from tequio.portal.queries import cloth, late
from tequio.portal.tests.places import five_places, found_place
from tequio.portal.views import cloth as views
from tequio.tracking.models import Rules
from tequio.tracking.tests import worlds
from tequio.tracking.vocab import ANSWERERS

SHEET, LAB = "Información que se encuentra", "Datos para decidir juntas"
LEON, CELAYA = "Promesa 1 de León", "Promesa 1 de Celaya"


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    return five_places(that_day)


def read(url: str) -> str:
    answer = Client().get(url)
    assert answer.status_code == 200
    return " ".join(re.sub(r"<[^>]+>", "", answer.content.decode()).split())


def places(url: str) -> list[str]:
    return [band.place.name for band in Client().get(url).context["bands"]]


def titles(query: str) -> list[str]:
    answer = Client().get(f"/atrasados/?{query}")
    found = [row.verdict.commitment.title for row in answer.context["rows"]]
    assert answer.context["shown"].paginator.count == len(found)
    return found


def read_csv(url: str) -> list[dict[str, str]]:
    content = Client().get(url).content
    assert content.startswith(b"\xef\xbb\xbf")
    return list(csv.DictReader(io.StringIO(content.decode("utf-8-sig"), newline="")))


@pytest.mark.slow
def test_the_front_page_says_one_number_and_shows_the_most_delayed_first(world: SimpleNamespace) -> None:
    text, html = read("/"), Client().get("/").content.decode()

    assert "En 4 de 6 compromisos, algún paso venció sin informe." in text
    assert places("/") == ["León", "Nuevo León", "Celaya", "Sonora", "Guanajuato"]
    days = re.findall(r"Su primer paso sin informe venció hace (.*?)\.", text)
    assert days == ["1,593 días", "1,138 días", "104 días", "1 día"]
    assert "¿Qué te prometieron?" in text
    assert 'action="/buscar/"' in html
    assert re.search(r'href="/atrasados.xlsx"[^>]*>Lo que ya venció, en Excel', html)


@pytest.mark.slow
def test_the_map_leads_into_a_state_and_says_itself_in_words(world: SimpleNamespace) -> None:
    html = Client().get("/").content.decode()

    assert re.findall(r'<a href="/\?estado=(\d\d)" class="(\S+)"', html) == [
        ("11", "most-late"),
        ("19", "most-late"),
        ("26", "none-late"),
    ]
    assert "Guanajuato En 2 de 3, algún paso venció sin informe" in read("/")
    assert '<option value="11" selected>Guanajuato<' in Client().get("/?estado=11").content.decode()
    assert places("/?estado=11") == ["León", "Celaya", "Guanajuato"]
    assert "En 2 de 3 compromisos, algún paso venció sin informe." in read("/?estado=11")


@pytest.mark.postgres
def test_a_place_is_found_by_its_name(world: SimpleNamespace) -> None:
    assert places("/?lugar=LEON") == ["León", "Nuevo León"]
    assert places("/?lugar=leon&estado=19") == ["Nuevo León"]
    assert "No encontramos un estado o municipio con ese nombre" in read("/?lugar=%25")


@pytest.mark.slow
@pytest.mark.postgres
def test_many_places_are_paged_and_cost_no_more(world: SimpleNamespace, at: datetime) -> None:
    def count_queries() -> list[int]:
        read("/")
        counts = []
        for url in ("/", "/?estado=11", "/atrasados/"):
            with CaptureQueriesContext(connection) as caught:
                read(url)
            counts.append(len(caught))
        return counts

    before = count_queries()
    for number in range(12):
        found_place(world, f"Villa {number}", at, *[date(2018, 1, 1) + timedelta(days=number)] * 5, parent=world.gto)

    assert count_queries() == before
    assert [len(band.strips) for band in Client().get("/").context["bands"]] == [3] * cloth.ROWS
    seen = [name for page in (1, 2, 3) for name in places(f"/?page={page}")]
    assert seen == [*(f"Villa {n}" for n in range(12)), "León", "Nuevo León", "Celaya", "Sonora", "Guanajuato"]
    assert len(Client().get("/atrasados/?page=7").context["rows"]) == 64 - 6 * late.PER_PAGE
    assert len(read_csv("/atrasados.csv")) == 64


@pytest.mark.slow
def test_what_is_withdrawn_or_a_draft_stands_nowhere(world: SimpleNamespace, at: datetime) -> None:
    drafting.sheet(world, world.plan, at, title="Borrador secreto")
    assert SHEET in read("/")

    plans.withdraw_commitment(commitment=world.sheet, reason="Se repite", actor=world.coordination, at=at)

    for url in ("/", "/atrasados/", "/atrasados.csv", "/pasos-atrasados.csv"):
        assert LAB in read(url)
        assert SHEET not in read(url)
        assert "secreto" not in read(url)
    assert "3 de 5 compromisos" in read("/")


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("", [LEON, SHEET, LAB, CELAYA]),
        ("orden=reciente", [CELAYA, LAB, SHEET, LEON]),
        ("orden=lugar", [CELAYA, LEON, SHEET, LAB]),
        ("estado=11", [LEON, CELAYA]),
        ("lugar=leon", [LEON]),
        ("lugar=nuevo", [SHEET, LAB]),
        ("lugar=leon&estado=19", [SHEET, LAB]),
        ("institucion=secretaria+de+CULTURA", [LAB]),
        ("plan=accion+local", [SHEET, LAB]),
        ("q=informacion", [SHEET]),
        ("dias=104", [LEON, SHEET, LAB]),
        ("dias=105", [LEON, SHEET]),
        ("q=datos&dias=105", []),
    ],
)
def test_the_late_list_and_its_file_are_narrowed_and_sorted(
    world: SimpleNamespace, query: str, expected: list[str]
) -> None:
    assert titles(query) == expected
    assert [row["commitment"] for row in read_csv(f"/atrasados.csv?{query}")] == expected


@pytest.mark.slow
@pytest.mark.parametrize("query", ["dias=muchos", "dias=99999999999", "estado=99", "orden=x"])
def test_what_was_asked_wrongly_is_said_beside_its_field(world: SimpleNamespace, query: str) -> None:
    answer = Client().get(f"/atrasados.xlsx?{query}", follow=True)

    assert answer.status_code == 422
    assert 'class="error"' in answer.content.decode()


def test_a_late_commitment_has_its_place_plan_responsible_days_and_evidence(
    world: SimpleNamespace, at: datetime
) -> None:
    leaf = worlds.milestone(world.lab, "Directorio")
    worlds.accept(worlds.hand_in(leaf, world.liaison, at, kind="directory", title="Lista"), world.coordination, at)
    worlds.hand_in(leaf, world.liaison, at, kind="minutes", title="Sin revisar")

    text = read("/atrasados/?q=decidir")
    (row,) = read_csv("/atrasados.csv?q=decidir")
    steps = read_csv("/pasos-atrasados.csv?q=decidir")

    for said in (
        "104 días. Algún paso venció sin informe",
        world.plan.name,
        "Responsable: Secretaría de Cultura.",
        "1 aceptada, 1 en revisión",
    ):
        assert said in text
    assert world.institutions.culture.get_absolute_url() in Client().get("/atrasados/").content.decode()
    assert [row[name] for name in ("place", "responsible", "days_late", "due_on", "evidence_accepted", "url")] == [
        "Nuevo León",
        "Secretaría de Cultura",
        "104",
        "2023-02-28",
        "1",
        f"http://testserver{world.lab.get_absolute_url()}",
    ]
    assert [(one["days_late"], one["evidence_waiting"]) for one in steps] == [("104", "0"), ("73", "1")]
    assert steps[1]["evidence"].startswith(f"Lista: http://testserver{leaf.get_absolute_url()}#")
    assert "Sin revisar" not in str(steps)
    assert {*row, *steps[0]} == {one.name for one in exports.fields() if "atrasados.xlsx" in one.where} >= {"step"}


@pytest.mark.postgres
def test_the_workbook_is_for_people(world: SimpleNamespace) -> None:
    Commitment.objects.filter(title=LEON).update(title="=1+1")

    book = openpyxl.load_workbook(io.BytesIO(Client().get("/atrasados.xlsx").content))

    assert book.sheetnames == ["Compromisos atrasados", "Pasos atrasados", "Diccionario"]
    first, step = (
        {head.value: cell for head, cell in zip(page[1], page[2], strict=True)} for page in book.worksheets[:2]
    )
    assert (first["Gobierno"].value, first["Estado"].value) == ("León", "Guanajuato")
    assert (first["Compromiso"].value, first["Compromiso"].data_type) == ("=1+1", "s")
    assert (first["Días de atraso"].value, first["Fecha vencida"].value.date()) == (1593, date(2019, 1, 31))
    assert first["Página"].hyperlink.target == first["Página"].value
    assert Client().get(first["Página de la evidencia"].value).status_code == 200
    assert step["Cómo va"].value == "Pasó su fecha, sin informe"
    assert [page.max_row - 1 for page in book.worksheets[:2]] == [4, 18]
    assert "'=1+1" in read("/atrasados.csv")


def test_a_sheet_has_no_more_links_than_excel_opens(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(spreadsheet, "MOST_LINKS", 2)
    sheet = spreadsheet.Sheet("A", [spreadsheet.Column("Página", "link")], [["https://a.example/"]] * 3)

    page = openpyxl.load_workbook(io.BytesIO(spreadsheet.xlsx_to_read([sheet], title="", notes=[], notes_name="B")))[
        "A"
    ]

    assert [bool(cell.hyperlink) for cell in page["A"]] == [False, True, True, False]


@pytest.mark.slow
@pytest.mark.postgres
def test_the_late_steps_of_a_state_cost_the_same_whatever_other_places_there_are(
    world: SimpleNamespace, at: datetime
) -> None:
    def found_town(name: str, parent: object) -> None:
        place = found_place(world, name, at, date(2020, 1, 1), parent=parent)
        Rules.objects.create(jurisdiction=place, answerers=list(ANSWERERS))
        body = Institution.objects.create(jurisdiction=place, name=f"Tesorería de {name}", sector="government")
        promised = Commitment.objects.get(plan__jurisdiction=place)
        Party.objects.create(commitment=promised, section="government", name=body.name, institution=body, role="lead")

    def ask() -> list[str]:
        Client().get("/")
        with CaptureQueriesContext(connection) as asked:
            assert "Tesorería de Silao" in {row["responsible"] for row in read_csv("/pasos-atrasados.csv?estado=11")}
        return [one["sql"] for one in asked]

    found_town("Silao", world.gto)
    before = ask()

    found_town("Apodaca", world.jurisdiction)
    assert [one for one in ask() if "plans_party" in one] == [one for one in before if "plans_party" in one]
    found_town("Irapuato", world.gto)
    assert len(ask()) == len(before)


@pytest.mark.slow
def test_long_files_are_written_one_at_a_time(world: SimpleNamespace, monkeypatch: pytest.MonkeyPatch) -> None:
    write, meanwhile = views.delays.write_workbook, []

    def write_slowly(*given: object, **named: object) -> bytes:
        meanwhile.extend(Client().get(url).status_code for url in ("/atrasados.csv", "/atrasados.csv?estado=11", "/"))
        return write(*given, **named)

    monkeypatch.setattr(views, "LONG", 2)
    monkeypatch.setattr(views.large, "PATIENCE", 0)
    monkeypatch.setattr(views.delays, "write_workbook", write_slowly)

    assert Client().get("/atrasados.xlsx").status_code == 200
    assert meanwhile == [503, 200, 200]
    assert len(read_csv("/atrasados.csv")) == 4
