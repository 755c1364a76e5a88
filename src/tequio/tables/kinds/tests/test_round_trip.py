"""What is written as text, typed and written back is the same, or is listed; and SQL reads a cell as Python does."""

from __future__ import annotations

import re
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal

import duckdb
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.kinds.inference import guess
from tequio.tables.kinds.reading import Kind
from tequio.tables.kinds.tests.test_brought import brought
from tequio.tables.kinds.values import NotAValue, value_of
from tequio.tables.rules.duck import DuckDB
from tests.chance import tries

pytestmark = pytest.mark.slow

MEMORY = duckdb.connect()
Meant = tuple[str, object]  # a cell, and what its writer meant: its own text, if it is a code or a word


def amounts(way: tuple[str, int, str]) -> st.SearchStrategy[Meant]:
    marks, scale, around = way

    def write(number: Decimal) -> Meant:
        digits = f"{abs(number):,f}".translate({ord(","): marks[1:], ord("."): marks[0]})
        return "-" * (number < 0) + around.format(digits), number

    sizes = st.integers(-999, 99_999) | st.integers(0, 10**13)
    return sizes.map(lambda whole: write(Decimal(whole).scaleb(-scale)))


def moments(way: str) -> st.SearchStrategy[Meant]:
    def write(moment: datetime, minutes: int) -> Meant:
        if "%H" not in way and "%I" not in way:
            moment = datetime.combine(moment, datetime.min.time())
        moment = moment if "%f" in way else moment.replace(microsecond=0)
        local = (moment + timedelta(minutes=minutes)).replace(tzinfo=timezone(timedelta(minutes=minutes)))
        return format(local if "%z" in way else moment, way), moment

    span = st.datetimes(*(datetime.fromisoformat(one) for one in ("1951-01-01", "2049-01-01")))
    return st.builds(write, span, st.sampled_from([0, -360, 330, -210]))


def codes(pattern: str) -> st.SearchStrategy[Meant]:
    return st.from_regex(pattern, fullmatch=True).map(lambda cell: (cell, cell))


WAYS = st.tuples(
    st.sampled_from([".", ".,", ",", ",.", ", "]),
    st.integers(0, 4),
    st.sampled_from(["{}", "{}", "${}", "{} €", "S/ {}", "{}%", "$ {} M.N."]),
)
NUMBERS = WAYS.filter(lambda way: way != (",.", 0, "{}%")).map(amounts)  # a column all like 12.345% has decimals
DAYS = st.sampled_from(
    [
        "%Y-%m-%d",
        "%d/%m/%Y",
        "%m/%d/%Y",
        "%d/%m/%y",
        "%d.%m.%Y",
        "%d-%b-%Y",
        "%d/%m/%Y %H:%M:%S",
        "%m/%d/%y %I:%M:%S %p",
        "%Y-%m-%d %H:%M:%S.%f",
        "%Y-%m-%dT%H:%M:%S%z",
        "%Y-%m-%dT%H:%M:%S.%fZ",
    ]
).map(moments)
CODES = st.sampled_from(
    ["0[0-9]{1,4}", "0[1-9] [0-9]{3}", r"0[1-9]\.[1-9]", r"0[1-9]\.0[1-9]\.0[1-9]", "[1-9][0-9]{15,18}"]
).map(codes)
WORDS = st.sampled_from(["No aplica", "Se desconoce", "NA", "-", "treinta", "45-A", "#REF!", "S", "N"]).map(
    lambda cell: (cell, cell)
)
columns = (NUMBERS | DAYS | CODES).flatmap(lambda cells: st.lists(cells, min_size=11, max_size=11))


def is_same(written: str, meant: object) -> bool:
    if isinstance(meant, Decimal):
        return re.fullmatch(r"-?[0-9.]+", written) is not None and Decimal(written) == meant
    return datetime.fromisoformat(written) == meant if isinstance(meant, datetime) else written == meant


@tries(4, soak=600)
@given(st.lists(st.tuples(columns, WORDS | st.none()), min_size=5, max_size=5))
def test_a_cell_comes_back_as_it_was_written_or_meant_or_is_listed(
    table: list[tuple[list[Meant], Meant | None]],
) -> None:
    meant = {f"dato{place}": [*cells, last or cells[0]] for place, (cells, last) in enumerate(table)}

    found = brought({name: [cell for cell, _value in cells] for name, cells in meant.items()})

    for name, cells in meant.items():
        said = [one for one in found.findings if name in one.column.split(", ")]
        is_open = any(one.code in ("ambiguous-order", "ambiguous-marks") for one in said)
        listed = {at.text for one in said if one.is_loss for at in one.examples}
        listed |= {word for one in said for word in str(one.values.get("words", "")).split(", ")}
        # The columns of one table are taken to be written alike, which these are not.
        is_open = is_open or bool(guess(cell for cell, _value in cells).ambiguous & {"order", "marks"})
        for (cell, value), written in zip(cells, found.cells(name), strict=True):
            if found.kinds[name] == "string":
                assert written == cell
            else:
                assert (is_open or is_same(written, value)) if written else cell in listed, (cell, written)


@tries(100, soak=10_000)
@given(columns)
def test_a_column_is_read_as_it_was_meant_or_its_doubt_is_said(cells: list[Meant]) -> None:
    found = guess(cell for cell, _value in cells)

    for cell, meant in cells:
        value = value_of(cell, found.reading)
        if isinstance(value, date) and not isinstance(value, datetime):
            value = datetime.combine(value, datetime.min.time())
        assert value in (cell, meant) or found.ambiguous & {"order", "marks"}, cell


pieces = st.sampled_from([*"0019", *"-+/.,:$()% ", "e+05", "E+11", " €", "S/", "250", "2024", "Z", " pm", "-06:00"])


@tries(60, soak=6_000)
@given(columns, st.lists(st.tuples(st.integers(0, 30), st.integers(0, 2), pieces), min_size=11, max_size=11))
def test_what_sql_reads_of_a_guessed_column_python_reads_alike(
    column: list[Meant], slips: list[tuple[int, int, str]]
) -> None:
    cells = [cell for cell, _value in column]
    reading = guess(cells).reading
    slipped = [cell[:at] + piece + cell[at + gone :] for cell, (at, gone, piece) in zip(cells, slips, strict=True)]
    asked = f"SELECT a, {DuckDB({'a': reading}).value('a')} FROM (SELECT unnest($1) AS a)"

    for cell, value in MEMORY.execute(asked, [cells + slipped]).fetchall():
        try:
            expected = value_of(cell, reading)
        except NotAValue:
            expected = None
        is_number = reading.kind in (Kind.INTEGER, Kind.NUMBER) and expected is not None
        assert value is None or value == (float(str(expected)) if is_number else expected), cell
        if value is not None and is_number:  # what SQL lets pass changes nothing of the guess
            again = guess([*cells, cell]).reading
            assert again.kind is Kind.STRING or value_of(cell, again) == expected or guess(cells).ambiguous, cell
