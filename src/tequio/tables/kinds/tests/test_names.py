"""Columns under the names that offices of several countries give them, and their neighbours that must stay quiet."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from tequio.tables.checked import Terms, check_file
from tequio.tables.kinds.inference import guess
from tequio.tables.rules.schema import parse
from tequio.tables.tests.brought import bring

KEYS = ["5001", "5002", "11001", "76001", "8001", "52835"]
DAYS = ["45303", "45316", "45320", "45400"]
WORKING = [str(one) for one in range(45300, 45350) if one % 7 > 1]
FIRSTS = [str((date(2024, month, 1) - date(1899, 12, 30)).days) for month in range(1, 7)]
YEARS = [str(year) for year in range(1980, 2020)]


def judged(name: str, cells: list[str]) -> tuple[str, set[str]]:
    found = guess(cells, name=name)
    return str(found.reading.kind), {one.code for one in found.remarks} - {"digits-lost"}


@pytest.mark.parametrize("name", ["cut_comuna", "id_municipio", "muni", "CODMUN", "codpostal", "cvemun", "INE"])
def test_keys_of_places_that_lost_their_zero_are_told_in_any_country(name: str) -> None:
    assert judged(name, KEYS) == ("string", {"zeros-lost"})


def test_words_among_nothing_but_codes_for_no_answer_are_kept() -> None:
    assert judged("PAIS_ORIGEN", ["97"] * 300 + ["99", "Ecuador", "Cuba"])[0] == "string"


def test_one_slip_makes_no_days_of_keys() -> None:
    keys = [f"04 {a:02} {b:02}" for a in range(1, 7) for b in range(1, 11)]

    assert judged("subcuenta", [*keys, "04 01  01"]) == ("string", {"codes-kept"})


def test_one_code_that_is_shorter_still_hides_no_lost_zeros() -> None:
    codes = [f"{n}.0" for n in (310, *range(2120, 12000, 110))]

    assert judged("codigo_postal", codes) == ("string", {"zeros-lost"})


@pytest.mark.parametrize("name", ["habitantes_municipio", "empleo_ine", "codornices", "municipios", "rucula"])
def test_what_is_measured_of_a_place_is_a_number(name: str) -> None:
    assert judged(name, KEYS) == ("integer", set())


@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("municipio", ["14 039", "9 002"]),
        ("CODIGOCONVOCATORIA", ["612345", "612399"]),
        ("fracción arancelaria", ["8471.30", "2203.00"]),
    ],
)
def test_a_name_keeps_a_code_as_it_is_written(name: str, cells: list[str]) -> None:
    assert judged(name, cells)[0] == "string"


@pytest.mark.parametrize(
    ("name", "cells", "is_told"),
    [
        *((name, DAYS, True) for name in ("alta", "f_ingreso", "Día de pago", "pago_fecha", "created_at")),
        ("x", WORKING, True),
        ("x", FIRSTS, True),
        ("x", ["13/01/2024", "14/01/2024", "15/01/2024", "45303"], True),
        ("x", DAYS, False),
        ("x", [str(one) for one in range(45300, 45350)], False),
        ("ingreso", DAYS, False),
        ("alta", [*DAYS, "912"], False),
    ],
)
def test_serial_days_are_known_by_name_company_or_calendar(name: str, cells: list[str], is_told: bool) -> None:
    assert ("serial-days" in judged(name, cells)[1]) is is_told


def test_a_word_that_comes_again_among_whole_numbers_is_an_answer() -> None:
    assert judged("año", [*YEARS, *["Total"] * 3]) == ("string", {"numbers-among-text"})
    assert judged("categoría", [*"123456" * 9, *"EEE"]) == ("string", {"numbers-among-text"})
    assert judged("año", [*YEARS, "Total"]) == ("integer", set())
    assert judged("monto", [*YEARS, *["pendiente"] * 3]) == ("integer", set())


@pytest.mark.parametrize("word", ["SIN_DATO", "(ND)", "Se ignora", "///", "NaT"])
def test_no_value_is_known_as_programs_and_offices_write_it(word: str) -> None:
    found = guess(["13/01/2024", "14/01/2024", word], name="fecha").reading
    assert (str(found.kind), found.missing) == ("date", (word,))


def test_dates_that_stay_text_get_a_word() -> None:
    assert judged("fecha", ["13/01/2024", "14/01/2024", "15/01/2024", "2019"]) == ("string", {"numbers-among-text"})


@pytest.mark.slow
@pytest.mark.parametrize(("day", "is_loss"), [("{}/1/2024", True), ("1/{}/2024", False)])
def test_an_open_order_is_a_loss_where_the_dates_may_begin_months(day: str, is_loss: bool) -> None:
    found = bring("fecha,valor\n" + "".join(f"{day.format(one)},{one}\n" for one in range(1, 7)))
    assert [one.is_loss for one in found.said("ambiguous-order")] == [is_loss]


@pytest.mark.parametrize(
    ("row", "losses"),
    [
        ("1.23451E+11,2024-04-07T00:30:00-05:00,2017-01-02,miércoles", {"digits-lost", "in-utc", "weekday-changed"}),
        ("123451000017,2024-04-07T00:30:00Z,2017-01-02,lunes", set()),
    ],
)
def test_rules_do_not_silence_what_a_column_lost(tmp_path: Path, row: str, losses: set[str]) -> None:
    kinds = {"cuenta": "string", "hora": "datetime", "fecha": "date", "día": "string"}
    (tmp_path / "a.csv").write_text(f"{','.join(kinds)}\n{row}\n", encoding="utf-8")
    rules = parse({"fields": [{"name": name, "type": kind} for name, kind in kinds.items()]})
    assert {one.code for one in check_file(tmp_path / "a.csv", Terms(rules)).findings if one.is_loss} == losses
