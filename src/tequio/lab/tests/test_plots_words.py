"""Of an answer, a chart says what a person would say, and chooses as a person would."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from django.utils import translation

from tequio.lab.plots.queries import draw
from tequio.lab.plots.queries.amounts import write_amount
from tequio.lab.plots.vocab import Column, Kind
from tequio.lab.tests.sheets import COUNT, MEAN, list_examples, list_months, make_sheet
from tequio.tables.mexico.areas import read_territory

THREE = [("Salud", 100), ("Agua", 1500), ("Obras", 400)]


def hear(columns: Any, rows: Any, kind: Kind | None = None, **more: Any) -> str:
    return draw(make_sheet(columns, rows, **more), kind).alt.replace("\N{NO-BREAK SPACE}", " ")


def test_who_leads_who_follows_and_what_they_add_up_to() -> None:
    assert hear(["tema", COUNT], THREE) == (
        "Gráfica de barras: Solicitudes, por tema. Agua tiene la cifra más alta: 1,500. Después, Obras, con 400. "
        "La más baja es la de Salud: 100. Estas 3 cifras suman 2,000; Agua aporta el 75 % de esa suma."
    )


def test_means_guesses_losses_and_cut_answers_are_not_added_up() -> None:
    cut = hear(["Tema", COUNT], THREE, is_cut=True)
    others = hear(["Tema", MEAN], THREE) + hear(["Tema", "n"], THREE) + hear(["Tema", COUNT], [*THREE, ("Luz", -1)])

    assert "suman" not in cut + others
    assert cut.index("solo cuentan las primeras") < cut.index("más alta")
    assert "La más baja entre las que se muestran: " in cut
    assert "La más baja es" not in cut


@pytest.mark.parametrize(
    ("rows", "words"),
    [
        ([("A", 0.1 + 0.2), ("B", 0.3), ("C", Decimal("0.3")), ("D", 0)], "A, B y C empatan"),
        ([("A", 0), ("B", 0)], "Todas las cifras son iguales: 0."),
        ([("A", 1), ("B", None), ("C", float("nan"))], "A: 1. No hay datos de B y C."),
        ([*THREE, ("TOTAL", 2000)], "llamadas «Total». Agua tiene"),
        ([("Parcial", 1), ("Total", 2)], "Total tiene la cifra más alta"),
        ([("A", 1), ("A", 2), ("B", 1)], "Hay nombres repetidos"),
        ([(None, 2), (True, 1)], "La más baja es la de «Sí»"),
        ([("No", 3), ("Norte", 1)], "«No» tiene la cifra más alta: 3. La más baja es la de Norte"),
        ([("No", 3), ("Norte", 1)], "«No» aporta el 75 %"),
        ([("A", 7)], "A. Solicitudes: 7."),
        ([], "no hay nada que dibujar"),
        ([("A", None)], "necesita una columna de cantidades"),
        ([(2022, 15), (2020, 10), (2021, 12)], "Sube de 10 (2020) a 15 (2022). Termina 50 % arriba"),
        ([(2020, 10), (2021, 5)], "Baja de 10 (2020) a 5 (2021). Termina 50 % abajo"),
        (
            [(2020, 1), (2021, 9), (2022, 1)],
            "con altibajos. Su punto más alto es 9 (2021). El más bajo, 1 (2020 y 2022)",
        ),
        ([("2024-01", 1), ("2024-02", 2), ("2024-04", 3)], "No hay datos de marzo 2024."),
        ([(date(2024, 1, 31), 1), (date(2024, 2, 29), 2)], "(enero 2024) a 2 (febrero 2024)"),
        ([(2020, 1), (2021, 2), (None, 9)], "No se dibuja 1 fila sin «Periodo»"),
        ([(2020, 1), (2021, 2), ("Total", 3)], "Sube de 1 (2020) a 2 (2021)"),
    ],
)
def test_ties_trends_gaps_and_what_is_left_out_are_told(rows: Any, words: str) -> None:
    assert words in hear(["Periodo", COUNT], rows)


def test_the_years_between_censuses_are_no_gap_and_per_cents_have_no_per_cent_of_change() -> None:
    rows = [(2010, 10), (2015, 12), (2020, 15)]

    assert hear(["Año", Column("Cobertura", unit="%")], rows).endswith("Sube de 10 % (2010) a 15 % (2020).")


def test_a_year_and_a_month_are_one_axis() -> None:
    rows = [(2024, "Enero", 2), (2023, "Diciembre", 1)]

    assert "Sube de 1 (diciembre 2023) a 2 (enero 2024)" in hear(["anio", "mes", "n"], rows)


@pytest.mark.parametrize(("last", "leads"), [(3, True), (4, False), (None, False)])
def test_a_series_leads_everywhere_only_if_it_does(last: int | None, leads: bool) -> None:
    rows = [("A", "x", 2), ("A", "y", 1), ("B", "x", 4), ("B", "y", last)]

    assert ("En todas las categorías" in hear(["Tema", "Vía", COUNT], rows)) is leads


def test_two_years_of_many_towns_are_two_series_in_their_order() -> None:
    rows = [(year, name, year) for year in (2020, 2010) for name in "abcdefgh"]

    assert "barras: Solicitudes, por lugar y año (2010 y 2020)." in hear(["Año", "Lugar", COUNT], rows)


def test_a_sum_that_falls_for_lack_of_a_series_says_so_first() -> None:
    rows = [(2020, "Agua", 9), (2020, "Luz", 1), (2021, "Luz", 2)]

    assert "Para 2021 no hay datos de Agua. La suma: baja de 10" in hear(["Año", "Tema", COUNT], rows, Kind.AREAS)


def test_no_tone_of_a_map_holds_both_losses_and_gains() -> None:
    rows = [(one.name, n - 14) for n, one in enumerate(read_territory("19").areas)]
    drawn = draw(make_sheet(["Municipio", MEAN], rows), Kind.MAP).html

    assert all(f">{one}<" in drawn for one in ("−14 a −1", "0 a 6", "27 a 36"))


def test_a_legend_keeps_the_middle_of_long_names() -> None:
    rows = [
        (on, f"Dirección General de {topic} del Gobierno del Estado de Nuevo León", n)
        for on, topic, n in list_months(2)
    ]

    assert "…" not in draw(make_sheet(["Mes", "Área", COUNT], rows), Kind.BARS).html


def test_one_giant_makes_no_tendency() -> None:
    assert "suele" not in hear([COUNT, MEAN], [*((n, n * 7 % 11) for n in range(11)), (900, 900)])
    assert "suele ser menor" in hear([COUNT, MEAN], [(n, 20 - n) for n in range(11)])


@pytest.mark.parametrize(
    ("columns", "rows", "kinds"),
    [
        (["Tema", COUNT], THREE, "barras puntos"),
        (["Mes", "Tema", COUNT], list_months(1), "lineas barras areas"),
        (["Mes", "Tema", COUNT], list_months(3), "lineas areas multiples"),
        (["Mes", "Tema", MEAN], list_months(3), "lineas multiples"),
        (["Mes", "Tema", COUNT], list_months(7), "multiples lineas areas"),
        (["Tema", COUNT, MEAN], [("A", 1, 2), ("B", 3, 4)], "multiples barras puntos"),
        (["Lugar", COUNT], [(one.name, 1) for one in read_territory("19").areas], "mapa barras puntos"),
        (["Colonia", COUNT], [("Juárez", 1), ("Hidalgo", 2)], "barras puntos"),
        (["Edad", COUNT], [(n, 5) for n in range(1, 20)], "barras lineas areas"),
        (["Tema", "Vía"], [("A", "x"), ("B", "y")], ""),
    ],
)
def test_the_best_kind_comes_first_and_stands_in_for_one_that_does_not_suit(
    columns: Any, rows: Any, kinds: str
) -> None:
    sheet = make_sheet(columns, rows)

    assert list(draw(sheet).kinds) == kinds.split()
    assert draw(sheet, Kind.MAP).kind == next(iter(kinds.split()), None)


@pytest.mark.parametrize(
    ("label", "names", "leader"),
    [
        ("Lugar", ("MONTERREY", "Gral. Escobedo"), "General Escobedo"),
        ("cve_mun", (6, 39), "Monterrey"),
        ("Clave del municipio", ("006", "039"), "Monterrey"),
        ("cvegeo", (1002, 1001), "Aguascalientes"),
        ("Entidad", ("Hidalgo", "Coahuila"), "Coahuila de Zaragoza"),
    ],
)
def test_a_map_knows_names_and_keys(label: str, names: Any, leader: str) -> None:
    assert f"En el mapa, {leader} tiene" in hear([label, COUNT], zip(names, (1, 2), strict=True), Kind.MAP)


def test_short_keys_are_of_the_state_that_the_rows_name() -> None:
    assert "Guadalajara tiene" in hear(["cve_ent", "cve_mun", COUNT], [(14, 1, 1), (14, 39, 2)], Kind.MAP)


def test_a_map_tells_what_it_cannot_place_and_joins_spellings_only_of_what_adds_up() -> None:
    rows = [("Monterrey", 2), ("MONTERREY", 2), ("Apodaca", 3), ("Mina", 1), ("Foráneo", 9)]
    counts, means = (hear(["Municipio", one], rows, Kind.MAP) for one in (COUNT, MEAN))

    assert "Sin ubicar en el mapa: Foráneo (9)." in counts
    assert "Monterrey tiene la cifra más alta: 4." in counts
    assert "suman" not in counts
    assert "no se pueden sumar: Monterrey. En el mapa, Apodaca tiene" in means


@pytest.mark.parametrize(
    ("value", "unit", "text"),
    [(1234.5, "$", "$1,234.50"), (-1200, "$", "−$1,200"), (0.0001234, "", "0.000123"), (2.5e30, "", "2.5e30")],
)
def test_amounts_are_written_as_in_mexico(value: float, unit: str, text: str) -> None:
    assert write_amount(value, unit) == text


def test_months_are_in_the_language_of_the_reader() -> None:
    example = list_examples()["line"]

    assert ">ene<" in draw(*example).html
    with translation.override("en"):
        assert ">Jan<" in draw(*example).html
