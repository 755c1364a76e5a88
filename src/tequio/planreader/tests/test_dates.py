"""Dates as ministries write them: what they mean, what only their neighbours tell, and what is a doubt."""

from __future__ import annotations

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit.month import last_day
from tequio.paper.text import Line, Passage
from tequio.planreader.dates import is_date, period, read_days, read_time
from tequio.planreader.draft import Day
from tequio.planreader.notes import Notes
from tests.chance import tries

WITHIN = (date(2025, 1, 1), date(2026, 6, 30))
MONTHS = "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre".split()  # noqa: SIM905
PIECES = "1 2 15 2025 26 / - de a al enero mar trimestre primer T1 . , ° 0".split()  # noqa: SIM905
DAYS = st.dates(date(2000, 1, 1), date(2099, 12, 31))


def cell(words: str) -> Passage:
    return Passage(tuple(Line(number, line) for number, line in enumerate(words.split("\n"), 1)))


def span(start: Day | None, end: Day | None) -> tuple[str, str]:
    return (str(start.on) if start else "", str(end.ends_on) if end else "")


def codes(notes: Notes) -> list[str]:
    return [finding.code for finding in notes.findings]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "start", "end"),
    [
        ("ene-26", "2026-01-01", "2026-01-31"),
        ("ene. 26", "2026-01-01", "2026-01-31"),
        ("Enero 2026", "2026-01-01", "2026-01-31"),
        ("dic 2026", "2026-12-01", "2026-12-31"),
        ("2026", "2026-01-01", "2026-12-31"),
        ("Año 2026", "2026-01-01", "2026-12-31"),
        ("01/04/2025", "2025-04-01", "2025-04-01"),
        ("1/4/25", "2025-04-01", "2025-04-01"),
        ("01.04.2025", "2025-04-01", "2025-04-01"),
        ("03/26", "2026-03-01", "2026-03-31"),
        ("04/2025", "2025-04-01", "2025-04-30"),
        ("2025-04", "2025-04-01", "2025-04-30"),
        ("2025-04-01 00:00", "2025-04-01", "2025-04-01"),
        ("1° de abril de 2025", "2025-04-01", "2025-04-01"),
        ("1º de abril del 2025", "2025-04-01", "2025-04-01"),
        ("1ro. de abril del año 2025", "2025-04-01", "2025-04-01"),
        ("martes 1 de abril de 2025", "2025-04-01", "2025-04-01"),
        ("15-may-25", "2025-05-15", "2025-05-15"),
        ("enero a marzo de 2025", "2025-01-01", "2025-03-31"),
        ("ene-mar 2025", "2025-01-01", "2025-03-31"),
        ("noviembre a febrero de 2026", "2025-11-01", "2026-02-28"),
        ("del 1 al 15 de mayo de 2025", "2025-05-01", "2025-05-15"),
        ("del 1° de abril al 15 de mayo de 2025", "2025-04-01", "2025-05-15"),
        ("primer trimestre de 2026", "2026-01-01", "2026-03-31"),
        ("2do. semestre 2025", "2025-07-01", "2025-12-31"),
        ("4to trimestre del 2025", "2025-10-01", "2025-12-31"),
        ("Trimestre II de 2025", "2025-04-01", "2025-06-30"),
        ("T1 2026", "2026-01-01", "2026-03-31"),
        ("1T-2026", "2026-01-01", "2026-03-31"),
        ("marzo 2025 – junio 2026", "2025-03-01", "2026-06-30"),
        ("01/04/2025 al 31/12/2025", "2025-04-01", "2025-12-31"),
        ("2025-2026", "2025-01-01", "2026-12-31"),
        ("Inicio: enero 2025\nTérmino: marzo 2025", "2025-01-01", "2025-03-31"),
        ("hasta junio de 2026", "", "2026-06-30"),
        ("A más tardar el 15 de mayo de 2026", "", "2026-05-15"),
        ("45672", "2025-01-15", "2025-01-15"),
        ("31-XII-2025", "2025-12-31", "2025-12-31"),
        ("15.ene.2026", "2026-01-15", "2026-01-15"),
        ("1er. sem. 2026", "2026-01-01", "2026-06-30"),
        ("último trimestre de 2025", "2025-10-01", "2025-12-31"),
        ("marzo, abril y mayo de 2025", "2025-03-01", "2025-05-31"),
        ("15 de diciembre", "2025-12-15", "2025-12-15"),
        ("del 1 al 15 de septiembre", "2025-09-01", "2025-09-15"),
        ("octubre a febrero", "2025-10-01", "2026-02-28"),
    ],
)
def test_a_date_is_read_however_it_is_written(words: str, start: str, end: str) -> None:
    notes = Notes()

    assert span(*read_time(cell(words), notes, WITHIN)) == (start, end)
    assert codes(notes) == []
    assert is_date(cell(words)) == (words != "45672")


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("31/02/2025", "date-unreadable"),
        ("30 de febrero de 2025", "date-unreadable"),
        ("13/2025", "date-unreadable"),
        ("permanente", "date-unreadable"),
        ("sexto trimestre de 2025", "date-unreadable"),
        ("marzo", "date-without-year"),
        ("15 de mayo", "date-without-year"),
    ],
)
def test_what_a_date_cannot_mean_is_a_doubt_that_keeps_its_words(words: str, code: str) -> None:
    notes = Notes()

    start, end = read_time(cell(words), notes, WITHIN)

    assert start
    assert end
    assert (start.text, start.on, end.text, end.on) == (words, None, words, None)
    assert set(codes(notes)) == {code}


@pytest.mark.parametrize("words", ["finales de 2025", "a mediados de 2025", "principios de 2025", "fin de 2025"])
def test_a_vague_date_is_read_as_all_of_its_time_and_doubted(words: str) -> None:
    notes = Notes()

    assert span(*read_time(cell(words), notes)) == ("2025-01-01", "2025-12-31")
    assert set(codes(notes)) == {"date-vague"}


def test_a_date_with_its_month_first_is_read_and_doubted() -> None:
    notes = Notes()

    assert span(*read_days(cell("04/15/2025"), cell("12/12/2025"), notes)) == ("2025-04-15", "2025-12-12")
    assert codes(notes) == ["date-month-first"]


def test_a_year_that_stands_in_one_cell_is_also_that_of_the_other() -> None:
    for start, end in (("marzo", "junio 2025"), ("marzo 2025", "junio"), ("1 de marzo", "30/06/2025")):
        assert span(*read_days(cell(start), cell(end), Notes())) == ("2025-03-01", "2025-06-30")
    assert span(*read_days(cell("noviembre"), cell("enero 2026"), Notes())) == ("2025-11-01", "2026-01-31")


def test_a_commitment_lasts_from_one_date_to_another_or_whole_years() -> None:
    assert span(*period(cell("Enero 2025 a diciembre 2026"), Notes())) == ("2025-01-01", "2026-12-31")
    assert span(*period(cell("enero a diciembre de 2025"), Notes())) == ("2025-01-01", "2025-12-31")
    assert span(*period(cell("Durante 2025"), Notes())) == ("2025-01-01", "2025-12-31")
    notes = Notes()
    assert span(*period(cell("marzo de 2025"), notes)) == ("2025-03-01", "")
    assert codes(notes) == ["period-unreadable"]


def write_day(day: date, way: int) -> str:
    """Write a day in one of the ways that people use."""
    month = MONTHS[day.month - 1]
    return (
        day.isoformat(),
        f"{day.day}/{day.month}/{day.year}",
        f"{day:%d/%m/%Y}",
        f"{day:%d}-{month[:3]}-{day:%y}",
        f"{day.day} de {month} de {day.year}",
        f"{day.day}° de {month.upper()} del {day.year}",
        f"{day.day} {month[:3]}. {day.year}",
        str((day - date(1899, 12, 30)).days),
    )[way]


@pytest.mark.slow
@tries(200)
@given(DAYS, st.integers(0, 7), st.integers(0, 400), st.integers(0, 7))
def test_any_two_days_written_in_any_ways_are_read_back(start: date, way: int, length: int, other: int) -> None:
    end = min(start + timedelta(length), date(2099, 12, 31))
    notes = Notes()

    assert span(*read_days(cell(write_day(start, way)), cell(write_day(end, other)), notes)) == (str(start), str(end))
    assert codes(notes) == []


@pytest.mark.slow
@tries(200)
@given(DAYS, st.integers(0, 30), st.sampled_from((" a ", " – ", "-", " al ", "\n", " hasta ")), st.booleans())
def test_any_two_months_are_read_back_also_where_the_year_is_said_once(
    start: date, length: int, between: str, is_short: bool
) -> None:
    number = start.year * 12 + start.month - 1 + length
    year, month = min(number // 12, 2099), number % 12 + 1
    first, last = ((MONTHS[at - 1][:3] if is_short else MONTHS[at - 1]) for at in (start.month, month))
    told = f"{first}{between}{last} {year}" if year == start.year else f"{first} {start.year}{between}{last} {year}"
    if (year, month) < (start.year, start.month):
        return

    assert span(*read_time(cell(told), Notes())) == (str(start.replace(day=1)), str(last_day(year, month)))


@pytest.mark.slow
@tries(300)
@given(st.lists(st.sampled_from([*PIECES, "\n"]), max_size=12))
def test_any_words_are_read_or_doubted_and_never_lost(pieces: list[str]) -> None:
    passage = cell(" ".join(pieces))

    for found in read_time(passage, Notes(), WITHIN):
        assert found is None or found.text
    period(passage, Notes())
    is_date(passage)


@pytest.mark.parametrize(
    ("start", "end"),
    [("04/02/2025", "12/31/2025"), ("abril 2, 2025", "diciembre 31 de 2025"), ("2-Apr-25", "31-Dec-2025")],
)
def test_dates_in_the_manner_of_a_computer_in_english(start: str, end: str) -> None:
    assert span(*read_days(cell(start), cell(end), Notes())) == ("2025-04-02", "2025-12-31")


def test_a_year_beside_a_misspelled_month_is_doubted() -> None:
    notes = Notes()

    read_days(cell("ejercicio fiscal 2025"), cell("mrzo 2026"), notes)

    assert [(each.code, each.params["said"]) for each in notes.findings] == [("date-vague", "mrzo 2026")]
