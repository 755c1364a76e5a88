"""One person a row is found by what the cells hold, whatever the headings; counts, things and places are not."""

from __future__ import annotations

import random
from collections.abc import Callable, Sequence
from copy import deepcopy
from datetime import date, timedelta
from itertools import product
from typing import Any

import pytest

from tequio.kit.tongue import spoken
from tequio.tables import checked
from tequio.tables.personal.findings import list_coarsenings
from tequio.tables.personal.scan import scan
from tequio.tables.personal.suspicion import COMBINATION, Suspicion
from tequio.tables.personal.tests.made_up import table
from tequio.tables.tests.brought import bring, reference_table

pytestmark = pytest.mark.slow

Make = Callable[[random.Random], object]
TOWNS = ("Celaya", "Irapuato", "Salamanca", "Pénjamo", "Uriangato")


def any_of(*values: object) -> Make:
    return lambda chance: chance.choice(values)


def between(least: int, most: int, form: str = "{}") -> Make:
    return lambda chance: form.format(chance.randint(least, most))


def days(form: str = "%Y-%m-%d", first: int = 2024, years: int = 1) -> Make:
    return lambda chance: (date(first, 1, 1) + timedelta(chance.randrange(365 * years))).strftime(form)


def few(chance: random.Random) -> int:
    return 1 + int(chance.expovariate(0.2))


AGE, SEX, TOWN, DAY = between(14, 80), any_of("Hombre", "Mujer"), any_of(*TOWNS), days()
RANGE = any_of("15 a 19", "20-24", "De 25 a 29 años", "30 a 34", "60 y más")
NEAR, ILL = any_of("Centro", "Norte", "Sur"), any_of("Asma", "Dengue", "Diabetes")


def suspect(header: str, rows: Sequence[Sequence[Any]]) -> list[Suspicion]:
    columns = {name: [str(row[at]) for row in rows] for at, name in enumerate(header.split(","))}
    with table(columns) as connection:
        return [one for one in scan(connection) if one.kind == COMBINATION]


def invent(makers: Sequence[Make], rows: int = 120) -> list[list[object]]:
    chance = random.Random(1)
    return [[make(chance) for make in makers] for _row in range(rows)]


@pytest.mark.parametrize(
    ("header", "makers", "traits"),
    [
        ("a,b,c,d", (AGE, SEX, TOWN, DAY), "seeming-age sex far day"),
        (
            "v1,v2,v3,v4",
            (days("%d/%m/%Y"), any_of("H", "M"), AGE, any_of("Col. Sur", "Barrio Alto")),
            "day sex seeming-age near",
        ),
        ("años,víctima,dónde,cuándo", (AGE, any_of("F", "M"), any_of("El Llano", "La Loma"), DAY), "age sex far day"),
        ("p,q,r,s", (between(14, 80, "{} años"), SEX, between(36000, 36009), days("%d-%b-%Y")), "age sex postal day"),
        ("age,gender,town,admitted", (AGE, any_of("male", "female"), TOWN, days("%Y-%m-%d 10:30")), "age sex far day"),
        (
            "EDADVIC,SEXO,MUN_OCURR,DIA_OCURR,MES_OCURR",
            (between(4001, 4090), between(1, 2), between(1, 46), between(1, 31), between(1, 12)),
            "age sex far day-of-month month",
        ),
        ("edad,sexo,municipio_unidad_medica,fecha", (AGE, SEX, TOWN, DAY), "age sex far day"),
        ("c1,c2,c3", (days(first=1950, years=55), SEX, TOWN), "birth sex far"),
        ("edad,hecho,fecha", (AGE, any_of("Feminicidio", "Homicidio doloso"), DAY), "age sensitive day"),
        (
            "x1,x2,x3,x4,x5",
            (AGE, SEX, between(1000, 9999, "20.{}"), between(1000, 9999, "-101.{}"), DAY),
            "seeming-age sex point point day",
        ),
        ("edad,sexo,cve_loc", (AGE, SEX, between(1, 9, "11020000{}")), "age sex locality-key"),
        (
            "Grupo de edad,Sexo,Colonia,Fecha,Diagnóstico",
            (RANGE, SEX, NEAR, DAY, ILL),
            "age-range sex near day sensitive",
        ),
        ("a,b,c,d", (RANGE, SEX, TOWN, DAY), "age-range sex far day"),
        ("grupo etario,barrio,fecha", (any_of("Joven", "Adulto"), NEAR, DAY), "age-range near day"),
        ("edad,sexo,colonia", (RANGE, SEX, between(1, 30, "Sector {}")), "age-range sex near"),
        ("Sexo,Colonia,Fecha de atención", (SEX, NEAR, DAY), "sex near day"),
        ("a,b,c,d", (SEX, TOWN, DAY, ILL), "sex far day sensitive"),
    ],
)
def test_people_are_found_under_any_headings(header: str, makers: Sequence[Make], traits: str) -> None:
    found = suspect(header, invent(makers))

    assert [(one.column, one.trait) for one in found] == list(zip(header.split(","), traits.split(), strict=True))


@pytest.mark.parametrize(
    ("header", "makers"),
    [
        ("fecha,municipio,sexo,atendidos", (DAY, TOWN, SEX, AGE)),
        ("a,b,c,d", (DAY, TOWN, SEX, few)),
        ("fecha,municipio,sexo,días de respuesta", (DAY, TOWN, SEX, AGE)),
        ("fecha,municipio,sexo,espera", (DAY, TOWN, SEX, between(3, 30))),
        ("edad,sexo,municipio,fecha,casos", (AGE, SEX, TOWN, DAY, few)),
        ("edad,sexo,municipio,fecha de corte", (AGE, SEX, TOWN, any_of("2024-03-31", "2024-06-30"))),
        ("contrato,plazo,colonia,firma", (between(1, 999), between(12, 60, "{} años"), any_of("Centro", "Sur"), DAY)),
        ("estación,pm10,municipio,fecha,turno", (any_of("A", "B"), AGE, TOWN, DAY, any_of("M", "V"))),
        ("edad del inmueble,colonia,fecha", (AGE, any_of("Centro", "Sur"), DAY)),
        ("edad,sexo,colonia,fecha", (between(1, 15), any_of("Macho", "Hembra"), any_of("Centro", "Sur"), DAY)),
        ("nivel del puesto,sexo,ciudad,fecha de salida", (AGE, SEX, TOWN, DAY)),
        ("grupo de edad,sexo,colonia,fecha,casos", (RANGE, SEX, NEAR, DAY, few)),
        ("grupo de edad,sexo,colonia,mes,diagnóstico", (RANGE, SEX, NEAR, days("%Y-%m"), ILL)),
        ("género,colonia,fecha", (any_of("Rock", "Danzón"), NEAR, DAY)),
    ],
)
def test_nobody_is_found_among_counts_and_things(header: str, makers: Sequence[Make]) -> None:
    assert suspect(header, invent(makers)) == []


def test_counts_are_known_without_a_heading_though_most_groups_are_missing() -> None:
    chance = random.Random(1)
    groups = list(product(range(15, 70), ("H", "M"), TOWNS, ("Dengue", "Asma", "Diabetes")))
    counts = [[*one, few(chance)] for one in chance.sample(groups, 400)]
    people = [[*chance.choice(groups), few(chance)] for _row in range(400)]

    assert suspect("edad,sexo,municipio,causa,x", counts) == []
    assert suspect("edad,sexo,municipio,causa,x", people) != []


@pytest.mark.parametrize("figure", ["atendidos", "valor", "Número de personas atendidas", "2024", "total"])
def test_counts_by_range_sex_place_and_day_are_no_people(figure: str) -> None:
    groups = dict.fromkeys(map(tuple, invent((RANGE, SEX, NEAR, DAY, ILL))))
    rows = [[*one, 1 + at % 7] for at, one in enumerate(groups)]

    assert suspect(f"grupo de edad,sexo,colonia,fecha,diagnóstico,{figure}", rows) == []
    for of_one in ("número de hijos", "días de estancia", "ocupación"):
        assert suspect(f"grupo de edad,sexo,colonia,fecha,diagnóstico,{of_one}", rows) != []


@pytest.mark.parametrize(
    ("heading", "write", "is_key"),
    [
        ("Folio", lambda at: at // 2, True),
        ("No.", lambda at: at + 1, True),
        ("x", lambda at: 500 - at, True),
        ("referencia", lambda at: f"CS-2025/{at * 37:05}", True),
        ("monto", lambda at: 1000 + at * 37, False),
        ("id_programa", lambda at: at % 4, False),
    ],
)
def test_every_coarsening_leaves_out_the_keys_of_rows(
    heading: str, write: Callable[[int], object], is_key: bool
) -> None:
    rows = [[write(at), *row] for at, row in enumerate(invent((RANGE, SEX, NEAR, DAY)))]

    ways = suspect(f"{heading},grupo de edad,sexo,colonia,fecha", rows)[0].coarsenings

    assert [(heading, "drop") in one.changes for one in ways] == [is_key, is_key]


def test_instants_or_texts_that_tell_all_rows_apart_make_no_table_of_counts() -> None:
    rows = [
        [*row, f"2024-03-{at % 27 + 2:02} 10:{at // 60:02}:{at % 60:02}"]
        for at, row in enumerate(invent((AGE, SEX, few), 3000))
    ]

    assert {one.cells for one in suspect("edad,sexo,estación,salida", rows)} == {3000}


def test_the_victims_are_told_with_their_figure_and_what_would_be_left() -> None:
    found = bring(reference_table("victimas_sin_nombre.csv"))

    (told,) = found.said("personal-combination")
    assert told.column == "edad, identidad_genero, lugar_hecho, modalidad, fecha_hecho"
    assert "40 of 40 rows are like no other" in told.say()
    assert [(one.values["way"], one.count) for one in found.said("personal-coarser")] == [("years", 0), ("months", 38)]
    assert [one.say() for one in found.said("personal-coarser")] == [
        "In ranges of ten: edad. Only the year: fecha_hecho. To be left out: lugar_hecho, numero. "
        "Unchanged: identidad_genero, modalidad. Rows that would still be like no other: 0 of 40.",
        "This alone is not enough to publish. In ranges of ten: edad. Only year and month: fecha_hecho. "
        "To be left out: numero. Unchanged: identidad_genero, lugar_hecho, modalidad. "
        "Rows that would still be like no other: 38 of 40.",
    ]


def test_an_offer_can_be_copied_whatever_its_columns_are_called() -> None:
    offer = list_coarsenings(suspect("edad,sexo,colonia %,fecha", invent((AGE, SEX, NEAR, DAY)))[0])[0]

    assert "Se quita: colonia %." in deepcopy(offer).say(spoken("es"))


def test_no_other_reference_table_singles_anybody_out() -> None:
    alarmed = []
    for file in sorted(reference_table("").glob("*.csv")):
        with checked.load_file(file) as loaded:
            alarmed += [file.name] * any(one.kind == COMBINATION for one in scan(loaded.connection))

    assert alarmed == ["fecha-nacimiento.csv", "victimas_sin_nombre.csv"]
    assert not [one for one in bring(reference_table("municipio-con-nombre.csv")).grave if "personal" in one]
