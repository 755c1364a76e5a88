"""A question knows its columns, a chart begins with what suits them, and a mistake has its lesson."""

from __future__ import annotations

from functools import partial
from types import SimpleNamespace

import pytest
from django.http import Http404

from tequio.catalogue.models import Column
from tequio.kit import clock
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries import choices, draw_figure
from tequio.lab.charts.queries.titles import find_fixed, write_title
from tequio.lab.charts.views.gallery import show_gallery
from tequio.lab.charts.views.making import choose_data
from tequio.lab.initiatives.models import Initiative
from tequio.lab.pilots.models import Pilot
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import answer_asking, find_readable, read_wish, write_sql
from tequio.lab.questions.queries.headings import head_sql
from tequio.lab.questions.queries.starting import list_examples
from tequio.lab.questions.queries.teaching import explain_mistake
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds_running import asking, context_of, place_work, running
from tequio.people.tests.rows import DAY, alter
from tequio.people.tests.worlds import STRANGER
from tequio.tables.query.refused import Refused as Mistaken


@pytest.fixture
def world(db, at):
    world = running(at)
    with clock.frozen(at):
        yield world


def test_the_maker_completes_a_wish_and_titles_it_with_words_of_the_data(world, at):
    version = worlds.publish_data(world, at)

    def wish(query):
        return read_wish(Asking(version, query), list(version.columns.all()))

    def title(query):
        asked = choices.ask_wish(version, choices.complete_wish(version, wish(query)))
        return write_title(asked, answer_asking(asked))

    assert title("") == "Suma de reportes por municipio"
    assert title("medir=costo.suma") == "Suma de costo por municipio"
    assert title("agrupar=tema&filas=2") == "Número de filas por tema"
    for query in ("tema.es=Fugas&tema.es=calumnia", "tema.contiene=calumnia", "buscar=calumnia"):
        said = title(f"agrupar=municipio&{query}")
        assert ("calumnia" in said, "Fugas" in said, "donde" in said) == (False, "Fugas" in query, True)
    assert choices.complete_wish(version, wish("agrupar=fecha.mes&filas=2")).size == 0
    selects = choices.offer_choices(version, wish("agrupar=municipio&filas=3"))
    assert ([one.chosen for one in selects], list(selects[3].options)) == (
        ["", "municipio", "", "3"],
        ["", "3", "5", "10", "20"],
    )
    assert {one for one in selects[0].options if one.endswith(("suma", "distintos"))} == {
        "reportes.suma",
        "costo.suma",
        "tema.distintos",
        "municipio.distintos",
    }
    assert [list(one.options) for one in choices.offer_filters(version, wish("")) if one.name == "tema.es"] == [
        ["", "Baches", "Fugas"]
    ]
    asked = Asking(version, "agrupar=fecha.mes&medir=reportes.suma")
    assert [(one.period, one.is_amount, one.adds_up) for one in answer_asking(asked).columns] == [
        ("month", False, False),
        ("", True, True),
    ]
    assert ("AS suma_reportes" in write_sql(asked), "count" in write_sql(asked)) == (True, False)
    assert len(list_examples(version, list(version.columns.all()))) == 6
    plain = answer_asking(Asking(version, "columnas=tema,costo&filas=2"))
    assert ([one.is_amount for one in plain.columns], len(plain.rows), plain.is_cut) == ([False, True], 2, True)
    assert not find_fixed(wish("tema.es=Fugas&tema.es=Baches&costo.desde=1"))
    version.columns.filter(name__in=("reportes", "costo")).update(unit="%")
    assert title("").startswith("Promedio de")
    assert title("municipio.es=Monterrey").startswith("Promedio de reportes por mes de fecha")


def test_the_gallery_and_its_data_are_those_of_the_place_that_still_stand(world, at):
    version = worlds.publish_data(world, at)
    asked = Asking(version, "agrupar=fecha.mes&medir=reportes.suma")
    make = partial(place_work, world, Chart, version=version, wish=asked.wish)
    new, old, *_hidden = make(published_at=at + DAY), make(), make(state="draft"), make(jurisdiction=world.elsewhere)
    assert list(context_of(show_gallery, asking(world, STRANGER))["page_obj"]) == [new, old]
    assert [len(context_of(choose_data, asking(world, STRANGER, q=one))["datasets"]) for one in ("fugas", "nada")] == [
        1,
        0,
    ]
    assert not Chart(jurisdiction=world.elsewhere).offer_rows("version")
    assert not any(
        kind(jurisdiction=world.elsewhere, sources=[version.urn]).list_versions() for kind in (Initiative, Pilot)
    )
    with pytest.raises(Http404):
        find_readable(world.elsewhere, version.dataset.public_id, 1)
    alter(version, standing="withdrawn")
    assert (draw_figure(asked).status, list(context_of(show_gallery, asking(world, STRANGER))["page_obj"])) == (410, [])


@pytest.mark.parametrize(
    ("select", "name", "cell", "known"),
    [
        ("sum(costo) AS total", "total", 1, (True, True, "$", "")),
        ("avg(costo)", "avg(costo)", 1, (True, False, "$", "")),
        ("count(*) n", "n", 1, (True, True, "", "")),
        ("count(DISTINCT costo) n", "n", 1, (True, False, "", "")),
        ("costo", "costo", 1, (True, False, "$", "")),
        ("costo / 1000 AS costo", "costo", 1, (True, False, "", "")),
        ("year(fecha) n", "n", 2023, (False, False, "", "year")),
        ("'2023-12' n", "n", "2023-12", (False, False, "", "month")),
        ("'2023-13' n", "n", "2023-13", (False, False, "", "")),
    ],
)
def test_only_counts_and_sums_add_up_and_a_unit_stays_with_its_column(select, name, cell, known):
    found = SimpleNamespace(columns=[(name, "BIGINT" if isinstance(cell, int) else "VARCHAR")], rows=[(cell,), (None,)])
    (one,) = head_sql(f"SELECT {select} FROM data", found, [Column(name="costo", type="BIGINT", unit="$")])
    assert (one.is_amount, one.adds_up, one.unit, one.period) == known


@pytest.mark.parametrize(
    ("sql", "detail", "says", "word"),
    [
        ("SELECT tema,\n §Mi FROM data", 'Referenced column "Mi" not found in', 'escribir "Mi zona"?', "Mi"),
        ("FROM data WHERE tema = §Fugas", 'Referenced column "Fugas" not found in', "'Fugas'", "Fugas"),
        ("SELECT §nada, '“'", 'Referenced column "nada" not found in', "lista de columnas", "nada"),
        ("SELECT §tema, count(*)", 'column "tema" must appear in the GROUP BY', "GROUP BY", "tema"),
        ("SELECT * FORM §data", "", "escribir FROM?", "FORM"),
        ("SELECT §“a”", "", "procesador de textos", "“"),
        ("SELECT TOP §3", "", "LIMIT 10", "TOP"),
        ("SELECT sum(a §FROM data", "", "paréntesis", "FROM"),
        ("FROM data WHERE Mi §zona", "", 'escribir "Mi zona"?', "zona"),
        ("FROM data ORDER §tema", "", "Falta BY", "tema"),
        ("§cuántas hay", "", "empieza con SELECT", "cuántas"),
    ],
)
def test_a_lesson_names_the_word_to_mend(sql, detail, says, word):
    lesson = explain_mistake(
        Mistaken("sql-unreadable", detail=detail, at=sql.index("§")), sql.replace("§", ""), ["tema", "Mi zona"]
    )
    assert says in lesson.says
    assert (lesson.spot.word, lesson.spot.line) == (word, sql.count("\n") + 1)


def test_a_function_of_a_spreadsheet_is_given_its_name_in_sql():
    lesson = explain_mistake(Mistaken("sql-function", name="promedio"), "SELECT PROMEDIO(costo)", [])
    assert (lesson.says.endswith("escribir avg?"), lesson.spot.word) == (True, "PROMEDIO")
