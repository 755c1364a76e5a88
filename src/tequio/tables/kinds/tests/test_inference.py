"""What a column holds, judged by the rules of this country."""

from __future__ import annotations

import pytest

from tequio.tables.kinds.inference import guess
from tequio.tables.kinds.reading import Kind, Order
from tequio.tables.kinds.values import value_of


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cells", "kind"),
    [
        (["01001", "19039", "31050"], Kind.STRING),
        (["8181234567", "8112345678", "5512345678"], Kind.STRING),
        (["190100123000045", "190100123000046"], Kind.STRING),
        (["12", "7", "1045"], Kind.INTEGER),
        (["2019", "2020", "2021"], Kind.INTEGER),
        (["1.5", "2", "3.25"], Kind.NUMBER),
        (["$1,234.00", "$12.50", "S/D"], Kind.NUMBER),
        (["1.234,50", "12,5"], Kind.NUMBER),
        (["2021-01-05", "13/02/2021", "5 de marzo de 2021"], Kind.DATE),
        (["2021-01-05 10:00", "13/02/2021 09:30"], Kind.DATETIME),
        (["sí", "no", "SI", "N/D"], Kind.BOOLEAN),
        (["S", "M", "S"], Kind.STRING),
        (["León", "Mérida"], Kind.STRING),
        (["12", "siete", "ocho"], Kind.STRING),
        (["", " "], Kind.STRING),
        ([], Kind.STRING),
    ],
)
def test_the_kind_of_a_column(cells: list[str], kind: Kind) -> None:
    assert guess(cells).reading.kind is kind


def test_words_for_no_value_are_no_values() -> None:
    found = guess(["S/D", "N/D", "NA", "-", "5", "8", "s.d."]).reading

    assert found.kind is Kind.INTEGER
    assert found.missing == ("-", "N/D", "NA", "S/D", "s.d.")


def test_a_few_cells_that_are_something_else_do_not_change_the_kind() -> None:
    assert guess([*map(str, range(50)), "treinta"]).reading.kind is Kind.INTEGER
    assert guess([*map(str, range(5)), "treinta"]).reading.kind is Kind.STRING


def test_which_comes_first_day_or_month() -> None:
    assert guess(["03/04/2021", "25/04/2021"]).reading.order is Order.DAY_FIRST
    assert guess(["03/04/2021", "04/25/2021"]).reading.order is Order.MONTH_FIRST
    assert guess(["03/04/2021", "04/05/2021"]).ambiguous == {"order"}
    assert guess(["25/04/21"]).ambiguous == {"years"}
    assert guess(["25/04/2021"]).ambiguous == frozenset()


def test_separators_and_digits_of_numbers() -> None:
    mexican = guess(["$1,234.50", "$0.125"]).reading
    european = guess(["1.234,50", "999,9"]).reading

    assert (mexican.group, mexican.decimal, mexican.scale, mexican.has_signs) == (",", ".", 3, True)
    assert (european.group, european.decimal, european.scale, european.has_signs) == (".", ",", 2, False)


@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("", "14 039|19 039|31 050"),
        ("", "09 002|14 039"),
        ("", "612 345 678|913 456 789"),
        ("", "002 100 300|010 001 200"),
        ("", "+525512345678|+5491123456789"),
        ("", "04.5|11.1|12.3"),
        ("", "07.2.1|07.2.2"),
        ("", "01.02.03|02.01.01"),
        ("", "1.2.10|2.1.11"),
        ("", "10-01-04|11-02-04"),
        ("partida", "21-01-04|22-02-04"),
        ("", "2.1|2.10|3.4"),
        ("", "3.8|3.9|3.10"),
        ("", "1|1.1|1.2|2|2.1|2.2"),
        ("", "1.1|1.1.1|1.3|2.4"),
        ("", "2024.01|2024.10"),
        ("", "2024-01|2024-02"),
        ("", "01/2024|10/2024"),
        ("", "ene-24|feb-24"),
        ("", "12.345.678|30.111.222|9.876.543|27.654.321|41.222.333"),
        ("hito", "1.1|2.3"),
        ("DNI", "12.345.678|9.876.543"),
        ("Número de teléfono", "2345678|22345678"),
        ("C.P.", "64000|44100"),
        ("", "1|2|3|4|5|6|7|8|9|10|11|12 BIS"),
        ("", "1|2|3|4|5|6|7|8|9|10|11|s/n"),
        ("casos", "5|6|7|8|9|10|11|12|13|14|<5"),
        ("", "Q1|Q2|Q3"),
        ("", "COP26|COP27"),
        ("", "1E5|2E10"),
        ("", "(1)|(2)"),
        ("", "1e-300|0.5"),
        ("", "2024-01-05 10:00:00.123456789"),
        ("", "2024-01-05 10:00 CST|2024-01-05 11:00 EST"),
        ("", "Sí|No|Sí|No|Sí|No|Sí|No|Sí|No|Sí|En proceso"),
    ],
)
def test_what_cannot_be_added_is_text(name: str, cells: str) -> None:
    assert guess(cells.split("|"), name=name).reading.kind is Kind.STRING


@pytest.mark.parametrize(
    ("name", "cells", "first"),
    [
        ("", "1.234,56|7", "1234.56"),
        ("", "1 234,5|12,25", "1234.5"),
        ("", "1\u00a0234|987", "1234"),
        ("", "1.200|987", "1200"),
        ("", "1,234|987", "1234"),
        ("", "1,234|0,125", "1.234"),
        ("", "1.234|5.5", "1.234"),
        ("", "$1,234|$12,000", "1234"),
        ("", "−5|7", "-5"),
        ("", "1.50|1.5|2.25", "1.50"),
        ("", "1.10|1.01|1.90", "1.10"),
        ("", "45%|0|7%", "45"),
        ("", "12.345%|6.700%", "12.345"),
        ("", "$ 1.234.567|$ 900", "1234567"),
        ("", "S/.5.50|S/ 7", "5.50"),
        ("", "₡1.500,00|₡20,00", "1500.00"),
        ("", "$5 MXN|$7|9 pesos", "5"),
        ("Población", "12.345|45.678|87", "12345"),
        ("habitantes", "12 345|45 678", "12345"),
        ("a", "1.1|7.5", "1.1"),
        ("actividad", "55.1|61.0", "55.1"),
        ("latitud", "19.426|20.671", "19.426"),
        ("presupuesto", "123456789|234567891", "123456789"),
        ("monto", "1001|9002|14039|19039|31051", "1001"),
        ("hogares con teléfono", "1200|34000", "1200"),
        ("cuenta", "12|7", "12"),
        ("saldo a la fecha", "45303|45316", "45303"),
        ("año", "2019|2020", "2019"),
        ("", "1.5E+12|3.2E-05", "1500000000000"),
        ("", "01/01/2020|02/02/2020", "2020-01-01"),
    ],
)
def test_what_can_be_added_is_read_without_an_alarm(name: str, cells: str, first: str) -> None:
    found = guess(cells.split("|"), name=name)

    assert str(value_of(cells.split("|")[0], found.reading)) == first
    assert found.reading.kind is not Kind.STRING
    assert (found.ambiguous, {one.code for one in found.remarks} - {"unit"}) == (frozenset(), set())


@pytest.mark.parametrize("cells", ["1.234|5.678", "1,234|5,678", "$1.234|$5.678", "1.234|987", "1,200%", "1.200%|5%"])
def test_where_nothing_decides_between_thousands_and_decimals_that_is_said(cells: str) -> None:
    assert guess(cells.split("|")).ambiguous == {"marks"}


@pytest.mark.parametrize(
    ("name", "cells", "is_lost"),
    [
        ("", "1001|9002|14039|19039|31051", True),
        ("codigo_postal", "8001|28013", True),
        ("cp", "64000.0|1000.0", True),
        ("CVE_ENT", "1|9|19", True),
        ("clave", "1|20|300|4000", False),
        ("clave", "998|999|1000|1001", False),
        ("dni", "9876543|12345678", False),
    ],
)
def test_a_zero_seems_lost_where_codes_are_one_digit_short(name: str, cells: str, is_lost: bool) -> None:
    assert ("zeros-lost" in {one.code for one in guess(cells.split("|"), name=name).remarks}) is is_lost


def test_dates_in_both_orders_are_told() -> None:
    assert [one.code for one in guess(["25/04/2021", "26/04/2021", "04/27/2021"]).remarks] == ["mixed-order"]


@pytest.mark.parametrize("cells", ["1,5|2.5|3,25|4.75", "1.234,56|1,234.56"])
def test_numbers_with_both_decimal_marks_stay_text_and_are_told(cells: str) -> None:
    found = guess(cells.split("|"))

    assert (found.reading.kind, found.remarks[0].code) == (Kind.STRING, "mixed-marks")
