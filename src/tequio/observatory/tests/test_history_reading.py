"""What cells and rows mean, however they were saved."""

from __future__ import annotations

import csv
from datetime import date, timedelta
from io import BytesIO, StringIO
from random import Random

import pytest

from tequio.observatory.history import vocab
from tequio.observatory.history.imports import cells
from tequio.observatory.history.imports.mapping import Layout
from tequio.observatory.history.imports.opening import open_book
from tequio.observatory.history.imports.rows import Harvest, pair_keys
from tequio.observatory.history.vocab import Holds
from tequio.observatory.models import ObservedCommitment
from tequio.observatory.tests.standing_history import TABLE
from tequio.people.tests.rows import assert_has
from tequio.plans.models import Term
from tequio.tables.reading.raw import BROKEN


def harvest(data, **answers):
    return Harvest(Layout(open_book(BytesIO(data))[0], {"place": "Chile"} | answers))


def column(read, name):
    return [one.values[name] for one in read.found]


@pytest.mark.parametrize(
    ("name", "within", "key"),
    [
        ("MÉXICO", "", "00"),
        ("Jalisco, Mexico", "", "14"),
        ("Mexico State, Mexico", "", "15"),
        ("Estado de México", "", "15"),
        ("Mexico City, Mexico", "", "09"),
        ("Querétaro (México)", "", "22"),
        ("San Pedro Garza García, Mexico", "", "19019"),
        ("Mérida, Yucatán, Mexico", "", "31050"),
        ("Puebla, Puebla", "", "21114"),
        ("Guadalupe, Mexico", "", "?guadalupe"),
        ("Hidalgo", "Nuevo León", "19047"),
        ("Durango", "España", "~durango"),
        ("Córdoba, Argentina", "", "~cordoba argentina"),
        ("New Mexico", "", "~new mexico"),
        ("COL", "", "~col"),
    ],
)
def test_places(name, within, key):
    assert cells.locate_place(name, cells.locate_place(within) if within else None).key == key


def test_any_day_and_any_goals_are_read_back():
    chance = Random(26)
    for _turn in range(200):
        day = date(2011, 1, 1) + timedelta(chance.randrange(7000))
        for shape in ("%Y-%m-%d", "%d/%m/%Y", "%m/%d/%Y", "%d.%m.%y", "%B %d, %Y", "%Y-%m-%d 00:00:00"):
            order = cells.find_day_order([date(2020, 1, 31).strftime(shape)])
            assert cells.read_deadlines(day.strftime(shape), order) == {day}
        assert cells.read_deadlines(str((day - date(1899, 12, 30)).days)) == {day}
        goals = chance.sample(range(1, 18), 3)
        written = (chance.choice(["{}", "ODS {}", "{}.10", "{}.b", "{} (Agenda 2030)"]).format(one) for one in goals)
        assert cells.read_goal_numbers(chance.choice([",", "; ", " y "]).join(written)) == set(goals)


def test_a_month_or_a_quarter_means_its_last_day():
    for text in ("June 2016", "junio de 2016", "jun-2016", "06/2016", "Quarter 2 2016", "2.º trimestre de 2016"):
        assert cells.read_deadlines(text) == {date(2016, 6, 30)}, text


def test_a_description_ends_where_its_contacts_begin():
    text = "Ley 18 381, 2016-2018. Tel.: 81 0000 0000, a@b.example Name of responsible person: Somebody"
    assert cells.cut_contacts(text) == "Ley 18 381, 2016-2018. […], […] […]"


def test_a_day_that_may_be_two_is_not_guessed(db):
    table = b"Compromiso,Plazo\nAbrir,03/04/2020\nMedir,2021\n"
    assert harvest(table).remarks == [(2, "order", "03/04/2020")]
    order = cells.find_day_order(["31/01/2020"])
    assert column(harvest(table, order=order), "promised_on") == [date(2020, 4, 3), date(2021, 12, 31)]


@pytest.mark.parametrize(
    ("others", "meant"),
    [
        (["2016"], date(2015, 1, 7)),
        (["30/6/2016"], date(2015, 7, 1)),
        (["30/6/2016 0:00"], date(2015, 7, 1)),
        (["30/6/2016", "12/31/15"], None),
    ],
)
def test_the_partnerships_habit_decides_only_where_its_column_says_nothing(db, others, meant):
    rows = [f"CZ{n},Czech Republic,Promise {n},{day}" for n, day in enumerate(["1/7/2015", *others])]
    read = harvest(
        "\n".join(["Commitment Unique Identifier,Country/Locality,Commitment Title,End Date", *rows]).encode()
    )
    first, *rest = column(read, "promised_on")
    assert (first, all(rest)) == (meant, True)
    assert read.remarks == ([] if meant else [(2, "order", "1/7/2015")])


def test_milestones_go_on_below_their_commitment_and_all_must_be_kept(db):
    rows = ["1,Abrir,a,Cumplido", ",,b,Cumplido", ",Eje 2,,", "2.1,Medir,c,Cumplido", "2.2,,d,", "3,,e,", ",Total,5,"]
    read = harvest("\n".join(["No,Compromiso,Hito,Estado", *rows]).encode())
    assert column(read, "fate") == ["kept", "unknown"]
    assert [one[:2] for one in read.remarks] == [(4, "no-data"), (7, "no-title"), (8, "no-data")]


def test_an_area_is_the_term_of_its_year(db):
    for code, days in (("old", {"valid_to": date(2015, 12, 31)}), ("new", {"valid_from": date(2016, 1, 1)})):
        Term.objects.create(scheme="policy-area", code=code, name_es="Mares", name_en="Seas", **days)
    read = harvest(b'Title,Year,Theme\na,2014,MARES\nb,2020,"Seas, Moons"\nc,2020,"Sun, moon and stars"\n')
    assert column(read, "areas") == [["old"], ["new", "Moons"], ["Sun, moon and stars"]]


@pytest.mark.slow
def test_however_a_table_is_saved_it_says_the_same(db):
    chance, expected = Random(26), harvest(TABLE).found
    head, *body = csv.reader(StringIO(TABLE.decode()))
    for _turn in range(25):
        order, text = chance.sample(range(len(head)), len(head)), StringIO()
        top = chance.choice([[], [["Matriz de avance"], []]])
        rows = [[chance.choice([str.upper, str.lower])(one) for one in head], [""] * len(head), *body]
        writer = csv.writer(text, delimiter=chance.choice(",;\t|"), lineterminator=chance.choice(["\n", "\r\n"]))
        writer.writerows(top + [[row[at] + chance.choice(["", " "]) for at in order] for row in rows])
        found = harvest(text.getvalue().encode(chance.choice(["utf-8-sig", "cp1252", "utf-16"]))).found
        assert found == [(place, one | {"source_row": one["source_row"] + len(top) + 1}) for place, one in expected]


@pytest.mark.slow
def test_of_any_cells_each_row_is_accounted_for_and_fits_its_table(db):
    chance = Random(26)
    bits = ["", "", "1", "0", "²", "٣", ",", "(", "/", "31", "2020", "9999", "mayo ", "Mexico", "http://", "ß" * 450]
    lines = [(n, ["".join(chance.choices(bits, k=chance.randrange(4))) for _ in Holds]) for n in range(2, 600)]
    answers = {"columns": {cells.spell_name(one): one for one in Holds.values}}
    read = Harvest(Layout({"": [(1, Holds.values), *lines]}, answers))

    unseen = set(dict(lines)) - set(column(read, "source_row")) - {one.row for one in read.remarks}
    assert all(dict(lines)[number][Holds.values.index("step")] for number in unseen)
    assert len(set(column(read, "key"))) == len(read.found)
    for place, values in read.found:
        ObservedCommitment(**values).clean_fields(exclude=["jurisdiction", "place"])
        assert len(place.key) < 190


def test_no_address_goes_to_two_commitments_or_to_a_stranger():
    chance = Random(26)
    for _turn in range(200):
        old, new = ({".".join(chance.choices("abcdef", k=3)) for _ in range(6)} for _ in range(2))
        pairs = pair_keys(old, new)
        assert len(set(pairs.values())) == len(pairs)
        assert all(pairs[key] == key for key in old & new)
        assert all(set(enumerate(now.split("."))) & set(enumerate(was.split("."))) for now, was in pairs.items())


def lay(*rows, others=(), **answers):
    return Layout({"": [(number, row.split("|")) for number, row in enumerate(rows, start=1)]}, answers, others)


def test_a_commitment_gathers_the_values_of_its_rows(db):
    (found,) = Harvest(
        lay(
            "Compromiso|Estado|Plan|Resumen|Dependencia|Enlace|ODS|Hito|Avance|Plazo|Gender",
            "Abrir|Jalisco|Plan 2019|Datos a@example.org|Cultura|https://example.org/a|16, 18|a|Cumplido|2021|no",
            "||||Salud||0, 5|b|Cancelado|2020|sí",
        )
    ).found
    assert found.place.key == "14"
    assert_has(
        found.values, plan="Plan 2019", year=2019, summary="Datos […]", lead="Cultura", url="https://example.org/a"
    )
    assert_has(found.values, goals=[5, 16], areas=["Gender"], fate="failed", promised_on=date(2021, 12, 31))
    assert [(one["status"], one["ends_on"]) for one in found.values["steps"]] == [
        ("finished", "2021-12-31"),
        ("incomplete", "2020-12-31"),
    ]


def test_each_flaw_is_told_with_its_row(db):
    head = "Compromiso|Pais|Year|Enlace|ODS|Plazo"
    rows = [
        "Abrir||2020",
        head,
        "Medir|Chile|ayer|aquí|99|pronto",
        "MEDIR|Chile",
        "Medir|Chile|2020",
        f"{'x' * 400}|Chile|{BROKEN}",
        f"{'x' * 401}|Chile",
    ]
    read = Harvest(lay(head, *rows))
    assert sorted(one[:2] for one in read.remarks) == [
        (2, "no-place"),
        (3, "no-data"),
        (4, "day"),
        (4, "goals"),
        (4, "url"),
        (4, "year"),
        (5, "repeated"),
        (7, "broken"),
        (8, "long"),
    ]
    assert (read.skipped, column(read, "title")) == (2, ["Medir", "Medir", "x" * 400, "x" * 399 + "…"])


def test_limits_take_in_their_last(db, monkeypatch):
    layout = lay("Compromiso|Pais|Hito|Avance", "Abrir|Chile|a|Cumplido", "||b|Atrasado", "Medir|Peru|c|")
    for most in (1, 2):
        for name in ("MOST_PLACES", "MOST_WORDS"):
            with monkeypatch.context() as limits:
                limits.setattr(vocab, name, most)
                assert bool(layout.find_obstacle()) is (most == 1)
        monkeypatch.setattr(vocab, "MOST_STEPS", most)
        read = Harvest(layout)
        assert (len(column(read, "steps")[0]), len(read.remarks), column(read, "fate")[0]) == (most, 2 - most, "late")


def test_headings_are_the_first_wide_row_and_are_recalled_from_a_source_that_knows_most(db):
    rows = ("Compromiso|x", "a|b|c|d|e", "1|2|3|4|5")
    assert (lay(*rows).header[0], lay(*rows, top=1).header[0]) == (2, 1)
    for known, asked in (("abcd", "e"), ("abc", "abcde")):
        columns = lay(*rows, others=[{"columns": dict.fromkeys(known, "")}]).columns
        assert "".join(one.key for one in columns if one.is_new) == asked
    assert pair_keys(["a.1.x", "b.2.y", "c..z", "d..w"], ["a.2.k", "e.2.l", "f..z", "g..m"]) == {
        "a.2.k": "a.1.x",
        "e.2.l": "b.2.y",
        "f..z": "c..z",
    }
