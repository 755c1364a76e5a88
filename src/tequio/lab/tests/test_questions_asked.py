"""A question to a published version…"""

from __future__ import annotations

import io
import re
from datetime import datetime
from html import unescape
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.queries import copies
from tequio.lab import actions
from tequio.lab.questions.models import Asking, SavedQuestion
from tequio.lab.questions.queries import Unanswered, answer_asking, write_sql
from tequio.lab.questions.queries.starting import list_examples
from tequio.lab.questions.queries.teaching import explain_mistake
from tequio.lab.tests import worlds
from tequio.tables.query.lanes import Seats
from tequio.tables.query.refused import Refused
from tests.chance import tries

SUMS = "SELECT municipio, sum(reportes) AS total FROM data GROUP BY municipio ORDER BY total DESC"
# Each mistake, what its lesson says, and the word that it marks.
MISTAKES = {
    "SELECT tema,\n  munisipio FROM data": ("¿Quisiste escribir municipio?", "munisipio"),
    "SELECT 'ñandú', * FORM data": ("¿Quisiste escribir FROM?", "FORM"),
    "SELECT promedio(costo) FROM data": ("¿Quisiste escribir avg?", "promedio"),
    'FROM data WHERE tema = "Fugas"': ("comillas simples: 'Fugas'", '"Fugas"'),
    "FROM data WHERE tema = “Fugas”": ("procesador de textos", "“"),
    "FROM data WHERE tema = 'Fugas": ("no se cierra", "'"),
    "SELECT tema, count(*) FROM data": ("ponla en GROUP BY", "tema"),
    "SELECT tema FROM data WHERE count(*) > 1": ("HAVING", "count"),
    "SELECT sum(tema) FROM data": ("un texto como si fuera un número", "sum"),
    "FROM data WHERE costo > '1,000'": ("un texto como si fuera un número", "'1,000'"),
    "FROM data WHERE fecha > '31/01/2023'": ("'2023-05-31'", "'31/01/2023'"),
    "SELECT TOP 3 * FROM data": ("LIMIT 10", "TOP"),
    "FROM data WHERE costo > 100,000": ("sin comas", ","),
    "FROM data WHERE costo > 1 y reportes > 2": ("con AND", "y"),
    "FROM data WHERE municipio = San Pedro": ("'San Pedro'", "Pedro"),
    "FROM data WHERE tema = 'Fugas' OR 'Baches'": ("columna IN", "'Baches'"),
    "FROM data ORDER costo": ("Falta BY", "costo"),
    "SELECT tema FROM data ORDER BY 3": ("no hay tantas", "3"),
    "cuántas fugas hay": ("empieza con SELECT", "cuántas"),
    "SELECT tema": ("FROM data", "tema"),
    "SELECT * FROM datos": ("«data»", "datos"),
    "SELECT now()": ("debe poder repetirse", "now"),
    "SELECT " + "tema, " * 40 + "nada FROM data": ("lista de columnas", "nada"),
}


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    world = worlds.build(at)
    world.version = worlds.publish_data(world, at)
    return world


def find_link(page: Any, words: str) -> str:
    return unescape(re.findall(rf'href="([^"]*)"[^>]*>\s*{words}\s*<', page.text)[0])


@pytest.mark.slow
@pytest.mark.postgres
def test_says_what_each_column_is_whether_clicked_or_written(world: SimpleNamespace) -> None:
    world.version.columns.filter(name="costo").update(unit="pesos")
    clicked = Asking(world.version, "agrupar=fecha.mes&agrupar=municipio&medir=costo.suma")

    for asking in (clicked, Asking(world.version, sql=write_sql(clicked))):
        answer = answer_asking(asking)
        month, place, cost = answer.columns
        assert answer.rows[0] == ("2023-01", "Apodaca", 5200)
        assert (month.period, place.is_municipality, cost.adds_up, cost.unit) == ("month", True, True, "pesos")
    other = "SELECT year(fecha), avg(costo), sum(costo) / 1000 AS costo FROM data GROUP BY 1"
    year, mean, scaled = answer_asking(Asking(world.version, sql=other)).columns
    assert (year.show(2023), mean.label, mean.adds_up, scaled.unit) == ("2023", "Promedio de costo", False, "")
    assert answer_asking(Asking(world.version, "agrupar=tema&filas=1")).is_cut
    with pytest.raises(Unanswered, match="colonia"):
        answer_asking(Asking(world.version, "colonia.es=Centro"))


@pytest.mark.slow
def test_gives_the_same_rows_when_it_goes_on_in_sql(world: SimpleNamespace, at: datetime) -> None:
    odd = worlds.REPORTS.replace("municipio,tema,reportes", "¿Qué lugar?,order,filas").replace("Linares", "L'Ébano?")
    version = worlds.publish_data(world, at, odd, title="Nombres raros")
    wishes = (
        "buscar=EBANO+12",
        "~2.es=L'Ébano?&~2.es=Apodaca&orden=-costo&columnas=order,costo",
        "order.contiene=fúg&fecha.en=2023-03&costo.desde=8000.5",
        "agrupar=order&agrupar=fecha.anio&costo.falta=no",
        "agrupar=~2&medir=filas.mediana&filas=2",
        "medir=order.distintos",
    )

    for clicked in (Asking(version, one) for one in wishes):
        assert answer_asking(Asking(version, sql=write_sql(clicked))).rows == answer_asking(clicked).rows != ()
    examples = list_examples(version, list(version.columns.all()))
    assert [worlds.browse().get(one.url).status_code for one in examples] == [200] * 6


@pytest.mark.slow
def test_teaches_what_to_write_and_shows_where(world: SimpleNamespace) -> None:
    for sql, (says, word) in MISTAKES.items():
        page = worlds.browse().get(Asking(world.version, sql=sql).get_absolute_url())
        lesson = page.context["lesson"]
        assert says in lesson.says, sql
        assert (page.status_code, lesson.spot.line) == (400, sql.count("\n") + 1)
        assert f"<mark>{word}</mark>" in unescape(page.text), sql


@tries(100, soak=5000)
@given(st.text("SELECT from'\"()%ñ\n\\[", max_size=40), st.integers(-2, 50), st.booleans())
def test_has_a_lesson_whatever_was_written(sql: str, place: int, is_column: bool) -> None:
    detail = f'Referenced column "{sql}" not found in' if is_column else sql
    lesson = explain_mistake(Refused("sql-unreadable", detail=detail, at=place), sql, ["Mi columna"])

    assert lesson.says
    assert not lesson.spot or lesson.spot.before in sql.split("\n")[lesson.spot.line - 1]


def test_is_cited_and_downloaded_whole_or_not_at_all(world: SimpleNamespace) -> None:
    browser, sql = worlds.browse(), SUMS.replace("total FROM", "total, '=1+1' AS f FROM")
    page = browser.get(Asking(world.version, sql=sql).get_absolute_url())
    csv, json, xlsx = (browser.get(find_link(page, one)) for one in ("CSV", "JSON", "Excel"))

    assert world.version.sha256 in page.context["citation"]
    assert csv.text.splitlines()[:2] == ["municipio,total,f", "Monterrey,350,'=1+1"]
    assert (json.json()["rows"][0], json.json()["sql"]) == (["Monterrey", 350, "=1+1"], sql)
    book = openpyxl.load_workbook(io.BytesIO(xlsx.content))
    assert [one.data_type for one in book.active[2]] == ["s", "n", "s"]
    assert (sql,) in book["Fuente"].values
    for said in (page.text, json.json()["licence"]["url"], str(list(book["Fuente"].values))):
        assert "creativecommons.org/licenses/by/4.0" in said
    long = Asking(world.version, sql="FROM range(10001)")
    assert "9,999" in browser.get(f"{long.get_absolute_url()}&page=200").text
    assert "después de la fila 10,000" in browser.get(long.address("lab:take_answer", "csv")).json()["detail"]


@pytest.mark.postgres
def test_is_saved_from_the_explorer_published_and_forked(world: SimpleNamespace, at: datetime) -> None:
    author, other, wish = worlds.browse(world.citizen), worlds.browse(world.liaison), "agrupar=tema&medir=reportes.suma"
    explorer = author.get(Asking(world.version, wish).get_absolute_url())
    assert ">397<" in author.get(find_link(explorer, "Hacer una gráfica"), follow=True).text
    assert "GROUP BY tema" in author.get(find_link(explorer, "Seguir en SQL")).text

    url = author.post(find_link(explorer, "Guardar esta pregunta"), {"title": "¿Qué se reporta?"}).url
    assert other.get(url).status_code == 404
    saved = actions.send_work(work=SavedQuestion.objects.get(wish=wish), actor=world.citizen, at=at)
    actions.WORKFLOW.publish(item=saved, actor=world.coordination, at=at)
    assert ">397<" in worlds.browse().get(url).text

    changing = other.post(saved.address("fork_work")).url

    def change(sql: str) -> Any:
        revision = SavedQuestion.objects.get(origin=saved).revision
        return other.post(changing, {"title": "Otra", "version": world.version.pk, "revision": revision, "sql": sql})

    assert change(write_sql(saved.asking).replace("\n", "\r\n")).status_code == 302
    assert SavedQuestion.objects.get(origin=saved).asking == saved.asking
    assert "¿Quisiste escribir tema?" in change("SELECT temas FROM data").text
    assert ">350<" in other.get(change(SUMS).url).text


@pytest.mark.slow
def test_is_answered_once_published_while_strangers_hold_every_seat(world, at, monkeypatch) -> None:
    told = {"title": "Por municipio", "version": world.version}
    public = worlds.publish(world, at, SavedQuestion, sql=f"{SUMS} LIMIT 2", **told)
    draft = worlds.draft(world, at, SavedQuestion, world.citizen, sql=f"{SUMS} LIMIT 3", **told)
    monkeypatch.setattr(copies._LANES, "seats", Seats(0))

    assert ">350<" in worlds.browse().get(public.get_absolute_url()).text
    assert ">350<" not in worlds.browse(world.citizen).get(draft.get_absolute_url()).text
    busy = worlds.browse().get(draft.asking.get_absolute_url())
    assert (busy.status_code, busy["Retry-After"], busy.context["sql"]) == (503, "3", draft.sql)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("take_back", [withdraw_version, erase_version])
def test_loses_its_answer_with_its_version(world: SimpleNamespace, at: datetime, take_back: Any) -> None:
    saved = worlds.publish(world, at, SavedQuestion, title="Por municipio", version=world.version, sql=SUMS)
    urls = (saved.get_absolute_url(), saved.asking.get_absolute_url(), saved.asking.address("lab:take_answer", "csv"))
    assert all("Apodaca" in worlds.browse().get(one).text for one in urls)

    take_back(version=world.version, reason="Tenía datos que no debía.", actor=world.coordination, at=at)

    pages = [worlds.browse().get(one) for one in urls]
    assert [(one.status_code, "Apodaca" in one.text) for one in pages] == [(200, False), (410, False), (410, False)]
