"""Delimited text: every row is in the table or listed, whatever the file looks like."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from contextlib import suppress
from unicodedata import category

import pytest
from hypothesis import assume, example, given
from hypothesis import strategies as st

from tequio.tables.finding import Severity
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading.encoding import SINGLE_BYTE, guess_encoding
from tequio.tables.tests import planted
from tequio.tables.tests.reading_text import read, share_database
from tests.chance import tries


def test_codes_keep_their_zeros_and_empty_cells_are_empty() -> None:
    table = read(b"clave,nombre\n01001,Aguascalientes\n,Sin clave\n")

    assert table.columns == ["clave", "nombre"]
    assert table.rows == [("01001", "Aguascalientes"), (None, "Sin clave")]
    assert table.findings == []


@pytest.mark.slow
@pytest.mark.parametrize("delimiter", [",", ";", "\t", "|"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_any_delimiter_and_any_line_break(delimiter: str, end: str) -> None:
    lines = [["a", "b", "c"], ["1,5", 'dos "2"', "tres\ncuatro"], ["x", "", "y;z|w"]]
    out = io.StringIO()
    csv.writer(out, delimiter=delimiter, lineterminator=end, quoting=csv.QUOTE_ALL).writerows(lines)

    table = read(out.getvalue().encode())

    assert table.columns == lines[0]
    assert table.rows == [tuple(cell or None for cell in line) for line in lines[1:]]
    assert table.numbers == [2, 3]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252", "mac_roman", "cp850"]
)
def test_any_encoding_in_which_spanish_is_written(name: str) -> None:
    rows = "".join(f"0{n}00,Peñón de los Baños {n},Ejecución de la acción número {n}\n" for n in range(1, 9))

    table = read(f"clave,nombre,acción\n{rows}".encode(name))

    assert table.columns == ["clave", "nombre", "acción"]
    assert table.rows[3] == ("0400", "Peñón de los Baños 4", "Ejecución de la acción número 4")


@pytest.mark.parametrize("name", SINGLE_BYTE)
def test_one_word_is_enough_to_tell_its_encoding(name: str) -> None:
    words = ["México", "Pérez", "Cárdenas", "León", "Núñez", "Ríos", "Álvaro", "Sí", "Güémez", "Peña", "Él", "Tláhuac"]
    words += [*map(str.upper, words), *map(str.lower, words)]

    assert [one.encode(name).decode(guess_encoding([one.encode(name)]).name) for one in words] == words


def test_two_encodings_in_one_file_are_read_line_by_line_and_told() -> None:
    good = "".join(f"{n},Mérida\n" for n in range(5))

    table = read(f"n,lugar\n{good}".encode() + "9,León\n".encode("cp1252"))

    assert table.rows[-1] == ("9", "León")
    assert table.rows[0] == ("0", "Mérida")
    (said,) = table.said("mixed-encodings")
    assert [one.row for one in said.examples] == [7]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "rows", "numbers"),
    [
        ('a,b,c\n1,"dos,3\n4,5,6\n', [("1", '"dos', "3"), ("4", "5", "6")], [2, 3]),
        ('a,b,c\n1,pulgada 5",3\n4,5,6\n', [("1", 'pulgada 5"', "3"), ("4", "5", "6")], [2, 3]),
        ('a,b,c\n1,"dos"2,3\n4,"5",6\n', [("1", '"dos"2', "3"), ("4", "5", "6")], [2, 3]),
        ("a,b,c\r\n1,2,3\n4,5,6\r7,8,9\n", [("1", "2", "3"), ("4", "5", "6"), ("7", "8", "9")], [2, 3, 4]),
    ],
    ids=["never closed", "inside a cell", "text after it", "three line breaks"],
)
def test_what_is_not_well_written_costs_no_other_row(
    text: str, rows: list[tuple[str, ...]], numbers: list[int]
) -> None:
    table = read(text.encode())

    assert table.rows == rows
    assert table.numbers == numbers


@pytest.mark.parametrize(
    ("header", "line", "cells"),
    [
        ("a,b,c", "León,'',''", ("León", "''", "''")),
        ("a,b,c", "'001,25°40',7", ("'001", "25°40'", "7")),
        ("a,b", """7,"['x', 'y', 'z', 'v', 'w', 'u']\"""", ("7", "['x', 'y', 'z', 'v', 'w', 'u']")),
        ("a,b", r'7,"C:\datos\"""', ("7", 'C:\\datos\\"')),
        ("a,b", r'7,"tubo de 5\" y codo"', ("7", 'tubo de 5" y codo')),
        ("a,b", "7,'León, Gto.'", ("7", "León, Gto.")),
        ("a;b", "7;'León'", ("7", "León")),
        ("a", "'León, Gto.'", ("León, Gto.",)),
    ],
)
def test_apostrophes_and_backslashes_are_text_unless_the_file_quotes_by_them(header, line, cells) -> None:
    table = read("\n".join([header, *[line] * 3]).encode())

    assert table.rows == [cells] * 3


def test_a_quote_that_never_closes_in_a_long_file_spoils_one_row() -> None:
    lines = [f'{n},"texto {n}",x' for n in range(5_000)]
    lines[1_234] = '1234,"abierto,x'

    table = read(("a,b,c\n" + "\n".join(lines)).encode())

    assert len(table.rows) == 5_000
    assert table.rows[1_234] == ("1234", '"abierto', "x")
    (said,) = table.said("stray-quote")
    assert (said.count, said.examples[0].row) == (1, 1_236)


def test_a_stray_quote_spoils_no_other_cell_of_its_row() -> None:
    table = read(b'a,b,c,d\n"1","Valde,"Sur, ""A""",""\n"2","x","y","z"\n')

    assert table.rows == [("1", '"Valde', 'Sur, "A"', None), ("2", "x", "y", "z")]


def test_rows_that_do_not_fit_are_set_aside_filled_or_left_out_each_with_its_number() -> None:
    table = read(b"a,b,c\n1,2,3\n4,5,6,7\n\n8,9\n10,11,12,,\n")

    assert table.rows == [("1", "2", "3"), ("8", "9", None), ("10", "11", "12")]
    assert table.numbers == [2, 5, 6]
    assert table.aside == [(3, ["4", "5", "6", "7"])]
    told = {one.code: (one.severity, one.count, [at.row for at in one.examples]) for one in table.findings}
    assert told == {
        "long-rows": (Severity.ERROR, 1, [3]),
        "blank-rows": (Severity.NOTE, 1, [4]),
        "short-rows": (Severity.WARNING, 1, [5]),
    }


def test_the_fast_reader_numbers_rows_as_the_careful_one_does() -> None:
    lines = [f"{n},dos,tres" for n in range(3_000)]
    lines[10] = "10,dos,tres,cuatro"
    lines[11:11] = ["", ""]
    lines[1_500] += ',"cuatro\ncinco"'
    lines[2_000] = '2000,"dos\n\ndos",tres'
    text = "a,b,c\n" + "\n".join(lines) + "\n"
    careful = read(text.encode() + b'9999,dos "2",tres\n')

    fast = read(text.encode())

    assert fast.rows == careful.rows[:-1]
    assert fast.numbers == careful.numbers[:-1]
    assert fast.aside == careful.aside
    assert [row for row, _cells in fast.aside] == [12, 1502]


def test_a_column_of_sentences_is_one_column() -> None:
    lines = ["comentario", *(f"Una frase, la {n}" if n % 3 == 0 else f"Otra {n}" for n in range(30)), "a|b;c"]

    table = read("\n".join(lines).encode())

    assert table.columns == ["comentario"]
    assert len(table.rows) + len(table.aside) == 31


def test_names_of_columns_are_told_apart() -> None:
    table = read(b"Folio,folio,,Fecha de\n1,2,3,4\n5,6,7,8\n")

    assert table.columns == ["Folio", "folio_2", "columna_3", "Fecha de"]
    assert [one.code for one in table.findings] == ["column-without-name", "column-name-repeated"]


def test_titles_totals_and_footers_are_listed_and_no_data() -> None:
    text = (
        "Solicitudes de información\n\nmunicipio,enero,febrero\nLeón,1,2\nMérida,3,4\nTotal,4,6\nFuente: Contraloría\n"
    )

    table = read(text.encode())

    assert table.columns == ["municipio", "enero", "febrero"]
    assert table.rows == [("León", "1", "2"), ("Mérida", "3", "4")]
    assert {one.code for one in table.findings} >= {"header-below-title", "totals-row", "footer-row"}


@pytest.mark.slow
def test_a_row_in_800_with_a_cell_too_many_costs_those_rows_only(tmp_path_factory: pytest.TempPathFactory) -> None:
    """DuckDB's own reader answers one column and no error to this file."""
    path = tmp_path_factory.mktemp("ragged") / "ragged.csv"
    told = planted.write(path, most_bytes=3_000_000, ragged=True)

    table = read(path.read_bytes())

    assert table.columns == list(planted.HEADER)
    assert len(table.rows) == told.rows - told.counts["ragged"]
    assert [row for row, _cells in table.aside] == told.places["ragged"]


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"", "empty"),
        (b"x" * 9_000_000, "line-too-long"),
        (b"a," * 3_000 + b"\n", "too-many-columns"),
        (b"a,b\n" + b"1,2\n" * 30_000, "too-large"),
    ],
    ids=["empty", "a line without end", "too many columns", "too large"],
)
def test_what_is_too_much_is_a_clear_error(data: bytes, code: str) -> None:
    with pytest.raises(Unreadable) as no:
        read(data, Limits(most_bytes=10_000_000 if code != "too-large" else 100_000))

    assert no.value.code == code
    assert str(no.value)


# Findings that hold the words of the rows that they name.
LISTED = {"header-below-title", "header-of-several-rows", "table-above"}


def letters(data: bytes) -> Counter[str]:
    """Count what a file says: all but what parts cells, rows and quotes."""
    text = data.decode("utf-8")
    return Counter(one for one in text if one not in ',;\t|"\r\n \ufeff')


cells = st.one_of(
    st.text(st.sampled_from('ab1 ",;\n\r\tñ'), max_size=6),
    st.sampled_from(["", "0", "01", "Total", "Fuente: x", '"', '""', 'a"b', "=1+1", "\x00", "S/D"]),
)
lines = st.lists(st.lists(cells, max_size=5).map(",".join), min_size=1, max_size=12)


@pytest.mark.slow
@share_database()
@tries(40, soak=20_000)
@given(lines=lines, end=st.sampled_from(["\n", "\r\n"]))
@example(lines=["a,b", '"', "1,2", '"'], end="\n")
@example(lines=["a,b", '"x\ny",2', "3,4"], end="\r\n")
@example(lines=["a,b", "1,2", '3,"4', '5",6'], end="\r\n")
@example(lines=["a,b", "", "1,2,", ",,", ",,3"], end="\n")
@example(lines=['",\r,"1\r1,1', '1,1"'], end="\n")
@example(lines=["1\r\t"], end="\n")
def test_nothing_that_a_file_says_is_lost(lines: list[str], end: str) -> None:
    data = end.join(lines).encode()
    assume(set(data.decode()) & set("ab1ñ"))

    table = read(data)

    said: Counter[str] = Counter()
    for _row, kept in [*enumerate(table.rows), *table.aside]:
        said.update("".join(cell or "" for cell in kept))
    for found in table.findings:
        for one in found.examples if found.code in LISTED else ():
            said.update(one.text)
    for name in table.columns:
        said.update(name)
    lost = {one: times for one, times in letters(data).items() if said[one] < times}
    assert not lost


@pytest.mark.slow
@share_database()
@tries(40, soak=20_000)
@given(st.binary(max_size=400))
@example(b"\t")
def test_any_bytes_give_a_table_or_a_clear_error(data: bytes) -> None:
    with suppress(Unreadable):
        table = read(data)
        assert all(len(row) == len(table.columns) for row in table.rows)
        assert table.numbers == sorted(set(table.numbers))


@pytest.mark.slow
@share_database()
@tries(40, soak=20_000)
@given(
    st.lists(
        st.lists(
            st.text(st.characters(codec="utf-8", exclude_characters="\x00\ufeff"), max_size=8), min_size=3, max_size=3
        ),
        min_size=2,
        max_size=10,
    )
)
@example([["", "AAA:", ""]])
@example([["", "0", "0"]] * 2)
@example([["", "\xa0", " "]])
@example([["a\u2028b", "a\x0bb", "0"]] * 2)
def test_what_was_written_well_comes_back_cell_by_cell(rows: list[list[str]]) -> None:
    assume(not any(re.search(r"'.*\w.*'", cell) for row in rows for cell in row))  # that is how some programs quote
    out = io.StringIO()
    csv.writer(out, lineterminator="\r\n").writerows([["uno", "dos", "tres"], ["x", "y", "z"], *rows, ["x", "y", "z"]])

    table = read(out.getvalue().encode())

    written = enumerate([["x", "y", "z"], *rows, ["x", "y", "z"]], start=2)
    filled = [(number, row) for number, row in written if set(map(category, "".join(row))) - {"Zs"}]  # not all spaces
    expected = {number: tuple(cell or None for cell in row) for number, row in filled}
    # One cell alone may be a heading, and words above numbers their units: that comes back aside, with a warning.
    told = {at.row: one.code for one in table.findings if one.is_loss for at in one.examples}
    for number, kept in table.aside:
        assert tuple(kept) == expected.pop(number)
        assert told[number] == "units-row" or sum(bool((cell or "").strip()) for cell in kept) == 1
    assert table.rows == list(expected.values())


LINES = st.sampled_from(
    [
        "León,1,2",
        "Silao,3,4",
        "7,8,9",
        "Romita,,",
        "Romita",
        "a,b,c,d",
        "",
        ",,",
        "m,n,o",
        "Año,Meta,",
        "0,,",
        "# nota",
        "# a, b, c, d",
        ",pesos,%",
        "NORTE,,",
        "Subtotal,4,6",
        "Total,4,6",
        "Fuente: x",
        ",,Sur",
    ]
)


@pytest.mark.slow
@share_database()
@tries(30, soak=20_000)
@given(st.lists(LINES, max_size=10))
@example(["León,1,2", ",,", "Silao,3,4", "a,b,c,d", "", "Año,Meta,", "7,8,9", ",,", "7,8,9", "a,b,c,d"])
def test_every_row_is_in_the_table_or_above_it_or_set_aside_and_named(below: list[str]) -> None:
    lines = ["m,n,o", *below]

    table = read("\n".join(lines).encode())

    above = {at.row for one in table.findings if one.code in LISTED for at in one.examples}
    placed = [*table.numbers, *(number for number, _cells in table.aside)]
    unplaced = {number for number, line in enumerate(lines, start=1) if line.strip(",")} - above - set(placed)
    assert len(unplaced) <= 1  # a header of one row
    assert all(number < min(placed, default=99) for number in unplaced)
    assert len(set(placed)) == len(placed)
    for number, kept in [*zip(table.numbers, table.rows, strict=True), *table.aside]:
        assert ",".join(cell or "" for cell in kept).rstrip(",") == lines[number - 1].rstrip(",")
    assert sum(one.count for one in table.findings if one.is_loss and one.code not in LISTED) == len(table.aside)


@pytest.mark.parametrize("above", ["Informe\n\n", "\n\nInforme\n\n\n", "\n"])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_blank_lines_above_the_header_need_no_careful_reader(above: str, end: str, monkeypatch) -> None:
    data = f"{above}clave,nombre,monto\n\n1,Agua,5\n\n2,Luz,6\n3,Gas,7,8\n4,Sal,9\n".replace("\n", end).encode()
    with monkeypatch.context() as patched:
        patched.setattr("tequio.tables.reading.delimited.Delimited.seems_plain", False)
        careful = read(data)
    monkeypatch.delattr("tequio.tables.loading._load_rows")

    assert read(data) == careful
