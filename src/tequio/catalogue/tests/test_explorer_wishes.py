"""What an address asks of a table, how that is said, and where each click leads."""

from __future__ import annotations

from datetime import date

import pytest
from django.http import QueryDict
from django.utils import translation

from tequio.catalogue.explorer import chart, queries
from tequio.catalogue.explorer.fields import make_fields, name_fields
from tequio.catalogue.explorer.queries import saying
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.wish import Grouping
from tequio.catalogue.models import Column
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_rows import AT, assert_has, read_context
from tequio.tables.query.question import Filter

FIELDS = name_fields((("tema", "VARCHAR"), ("n", "BIGINT"), ("dia", "DATE"), ("vale", "BOOLEAN")))


def read(query):
    reader = WishReader(FIELDS, QueryDict(query).lists())
    assert reader.problems == []
    return reader.wish


@pytest.fixture(scope="module")
def table(founded):
    return f"{worlds.published(founded, AT).current.get_absolute_url()}tabla"


@pytest.mark.parametrize(
    ("query", "filters", "words"),
    [
        ("n.desde=$1,100", [("ge", ("1100",))], "n is 1,100 or more"),
        ("n.hasta=3", [("le", ("3",))], "n is 3 or less"),
        ("n.falta=si", [("missing",)], "n has no value"),
        ("n.falta=no", [("present",)], "n has a value"),
        ("n=1&n=2&n=3&n=4&n=1", [("in", tuple("1234"))], "3 or 4"),
        ("n=1&n=2&n=3&n=4&n=5", [("in", tuple("12345"))], "3 or 2 other values"),
        ("vale=falso", [("in", (False,))], "vale is No"),
        ("tema.contiene=sal&utm_source=a", [("contains", ("sal",))], "tema contains “sal”"),
        ("dia=02/2024", [("ge", ("2024-02-01",)), ("lt", ("2024-03-01",))], "falls in February"),
        ("dia.desde=15/05/2023", [("ge", ("2023-05-15",))], "15/05/2023 or later"),
        ("dia.hasta=2023-05-15", [("lt", ("2023-05-16",))], "15/05/2023 or earlier"),
        ("dia.hasta=2023", [("lt", ("2024-01-01",))], "1 of 2 rows, where dia is 2023 or earlier"),
    ],
)
def test_a_condition_holds_both_its_ends(query, filters, words):
    wish = read(query)
    assert wish.make_question().filters == tuple(Filter(wish.conditions[0].field.name, *one) for one in filters)
    with translation.override("en"):
        assert words in saying.say_answer(wish, 1, 2)


def test_an_address_keeps_all_that_it_asks_up_to_its_limits():
    for query in (
        "buscar=a+b+c+d+e+f+g+h+i+j&columnas=n,tema&orden=-n&filas=1000&despues=x",
        "agrupar=tema&agrupar=dia.mes&medir=n.suma&orden=.medida&filas=1",
        f"tema.es={'a' * 1000}&antes=x",
    ):
        assert read(query).write_address("") == f"?{query}"
    for wrong in ("filas=1001", "agrupar=tema&orden=.medida", "agrupar=dia.semana"):
        assert WishReader(FIELDS, QueryDict(wrong).lists()).problems
    assert read("buscar=a&agrupar=tema&medir=n.suma&columnas=n").regroup() == read("buscar=a&columnas=n")
    assert read("n.desde=1&n.hasta=2&dia.desde=2023&despues=x").narrow(*read("n.desde=0").conditions) == read(
        "n.hasta=2&dia.desde=2023&n.desde=0"
    )


def test_time_runs_forward_and_otherwise_the_greatest_groups_lead():
    wishes = [read(f"agrupar={one}") for one in ("tema", "tema&medir=n.promedio", "dia.mes", "n")]
    assert [(one.ordering, one.make_question().size) for one in wishes] == [
        ("-.filas", 50),
        ("-.medida", 50),
        ("dia.mes", 1000),
        ("n", 50),
    ]
    rows = [(None, 1, 9.0), ("a", 1, 3.0), ("b", 1, 1.256), ("c", 1, 0.12346), ("d", 1, 0.1)]
    assert saying.say_leaders(wishes[1], rows).endswith(": a (3), b (1.26) y c (0.1235).")
    assert [
        bool(saying.say_leaders(wish, rows[:end])) for wish, end in ((wishes[1], 2), (wishes[1], 3), (wishes[3], 3))
    ] == [False, True, False]


def test_years_and_values_that_repeat_are_counted_unasked():
    def column(name, kind, distinct, filled=10_000, **more):
        return Column(
            name=name,
            type=kind,
            summary={"distinct": distinct, "filled": filled, "least": "1999", "most": "2023"},
            **more,
        )

    counted = [
        column("año", "BIGINT", 5),
        column("dia", "DATE", 9),
        column("a", "VARCHAR", 2500),
        column("b", "VARCHAR", 6, 10),
        column("c", "BIGINT", 12, role="key"),
    ]
    others = [
        column("d", "VARCHAR", 2501),
        column("e", "VARCHAR", 7, 10),
        column("f", "VARCHAR", 1),
        column("folio", "BIGINT", 13),
        column("monto", "BIGINT", 2),
        column("g", "DATE", 0, 0),
    ]
    fields = make_fields(others + counted[::-1])
    assert [one.key for one in queries.choose_facets(fields)] == ["año", "dia.anio", "c", "b", "a"]
    assert [(one.name, one.show(2023)) for one in fields if one.is_amount or one.is_year] == [
        ("monto", "2,023"),
        ("año", "2023"),
    ]


def test_bars_and_columns_stand_on_zero():
    assert chart.draw_bars([-1, 3]) == [{"x": "0.00%", "width": "25.00%"}, {"x": "25.00%", "width": "75.00%"}]
    years = Grouping(FIELDS[2], "anio")
    low, high = chart.draw_time(years, [(2023, 4, ""), (None, 9, ""), (2020, 2, "")])["columns"]
    assert_has(low, x="2.50%", y="49.00%", height="39.00%", at=None)
    assert_has(high, y="10.00%", height="78.00%", at="87.50%")
    assert [bool(chart.draw_time(years, [(1601, 1, ""), (last, 1, "")])) for last in (1601, 1602, 2000, 2001)] == [
        False,
        True,
        True,
        False,
    ]


def test_a_click_adds_a_value_lets_it_go_or_turns_the_order(table, nl):
    told = read_context(f"{table}/?fecha.en=2023&tema.es=Salud&columnas=folio,dias&orden=-dias&filas=2")
    assert [(row[1][1], row.url.split("/")[-2]) for row in told["rows"]] == [("12", "2"), ("4", "3")]
    assert (told["found"], bool(told["previous_url"]), "despues=" in told["next_url"]) == (3, False, True)
    assert [QueryDict(one["url"])["orden"] for one in told["headings"]] == ["folio", "dias"]
    months, topics, _sexes = (one["values"] for one in told["facets"])
    assert (len(months), ["tema.es" in one["url"] for one in told["chips"]]) == (3, [True, False])
    assert {one["text"]: (one["count"], QueryDict(one["url"]).getlist("tema.es")) for one in topics} == {
        "Salud": (3, []),
        **{one: (1, ["Salud", one]) for one in ("Obra pública", "Educación")},
    }


def test_a_program_gets_the_total_on_every_page(table, nl, client):
    first = client.get(f"{table}.json?buscar=mujer&columnas=folio&orden=folio&filas=3").json()
    second = client.get(first["next"]).json()
    assert_has(first, total=4, previous=None, is_cut=False)
    assert_has(second, total=4, next=None, rows=[["A-006"]])
    assert client.get(second["previous"]).json()["rows"] == first["rows"]
    assert_has(
        client.get(f"{table}.json?agrupar=sexo&medir=dias.suma").json(),
        total=6,
        rows=[["Mujer", 4, 33], ["Hombre", 2, 19]],
    )
    assert_has(
        client.get(f"{table}.json?agrupar=sexo&buscar=salud&filas=1").json(), total=3, is_cut=True, rows=[["Mujer", 2]]
    )


def test_a_group_leads_to_its_own_rows():
    _topic, number, day, truth = FIELDS
    for field, value, query in (
        (number, 1000, "n=1000"),
        (number, None, "n.falta=si"),
        (truth, True, "vale=si"),
        (truth, False, "vale=no"),
        (day, date(2023, 5, 1), "dia.en=2023-05-01"),
    ):
        assert (Grouping(field).select(value),) == read(query).conditions
    assert read("n.desde=1&n.hasta=2").find_values(number, "hasta") == ("2",)
    assert read("dia.en=primer trimestre de 2023") == read("dia.desde=2023-01&dia.hasta=2023-03")
