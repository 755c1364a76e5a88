"""A sheet that is skimmed says what the careful reader says: the same cells, the same findings."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit import serial
from tequio.tables import loading
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import layout, package, runs, skimming, stored, workbook, xlsx
from tequio.tables.reading.tests.makers import MAIN, raw_xlsx, whole
from tests.chance import tries

CODES = ["00000", "[$USD] 0", "&quot;$&quot;0", "0%", "yyyy-mm-dd", "h:mm"]
STYLES = (
    "<styleSheet><numFmts>"
    + "".join(f'<numFmt numFmtId="{200 + n}" formatCode="{code}"/>' for n, code in enumerate(CODES))
    + '</numFmts><cellXfs><xf numFmtId="0"/>'
    + "".join(f'<xf numFmtId="{200 + n}"/>' for n in range(len(CODES)))
    + "</cellXfs></styleSheet>"
)
HEADER = '<row r="1">' + "".join(f'<c r="{c}1" t="str"><v>{c}</v></c>' for c in "ABC") + "</row>"
PIECES = ["a", "ñ", " ", "\r\n", "\r", "&amp;", "lt;", "&lt;", "&#38;", "&#13;", "&#xF1;", "_x000D_", "_x005F_", ">"]
TEXT = st.lists(st.sampled_from(PIECES), max_size=4).map("".join)
NUMBER = st.one_of(
    st.integers(-5, 60_000).map(str),
    st.floats(-1e6, 1e6).map(repr),
    st.sampled_from(["0", "-0", "007", "1.50", " 2", "1E-2", "1234567890123456", "0.1234567890123445", "x", "9E+99"]),
)
BODY = st.one_of(
    st.builds(' s="{}"><v>{}</v></c>'.format, st.integers(0, 7), NUMBER),
    st.builds(' t="s"><v>{}</v></c>'.format, st.integers(-1, 12)),
    st.builds(' t="inlineStr"><is><t xml:space="preserve">{}</t></is></c>'.format, TEXT),
    st.builds(' t="str"><f>A1&amp;B1</f><v>{}</v></c>'.format, TEXT),
    st.sampled_from([
        "", ' s="1"/>', ' t="b"><v>1</v></c>', ' t="e"><f>1/0</f><v>#DIV/0!</v></c>', '><f t="shared" si="0"/></c>',
        "><f>1</f><v/></c>", ' t="d"><v>2024-01-01</v></c>',
    ]),
)  # fmt: skip
ODD = [
    '<row r="2"><c r="B2"><v>1</v></c><c r="A2"><v>2</v></c><c r="A2"><v>3</v></c></row>',
    "<row><c><v>1</v></c></row>",
    '<row r="900"/>',
    '<row r="901"><c r="E901"><v>1</v></c></row>',
    "<!-- </row>" + "".join(f'<row r="{n}"><c r="A{n}"><v>1</v></c></row>' for n in range(950, 990)) + " -->",
    '<row r="902"><c r="A902" t="str"><v><![CDATA[</row>]]></v></c></row>',
]
ROW = st.tuples(st.sampled_from(["", ' hidden="1"', ' spans="1:3"']), BODY, BODY, BODY)
ROWS = st.lists(st.tuples(ROW, st.integers(1, 5)), max_size=10).map(
    lambda some: [row for row, n in some for _each in range(n)]
)


@contextmanager
def carefully() -> Iterator[None]:
    with mock.patch.object(skimming, "skim", lambda chunks, *_rest: chunks):
        yield


def outcome(path: Path, limits: Limits | None = None) -> Any:
    try:
        sheet = workbook.read(path, limits=limits or Limits())
        return sheet.header, whole(sheet), sheet.findings
    except Unreadable as no:
        return no.code


@pytest.mark.slow
@tries(50)
@given(ROWS, st.lists(TEXT, max_size=12), st.sampled_from(["", *ODD]), st.integers(0, 25), st.integers(20, 900))
def test_both_ways_of_reading_agree(
    tmp_path_factory: pytest.TempPathFactory,
    rows: list[tuple[str, ...]],
    texts: list[str],
    odd: str,
    at: int,
    chunk: int,
) -> None:
    written = [
        f'<row r="{n}"{tag}>'
        + "".join(f'<c r="{c}{n}"{body}' for c, body in zip("ABC", bodies, strict=True) if body)
        + "</row>"
        for n, (tag, *bodies) in enumerate(rows, start=2)
    ]
    written.insert(at, odd)
    shared = f'<sst xmlns="{MAIN}">' + "".join(f"<si><t>{text}</t></si>" for text in texts) + "</sst>"
    path = raw_xlsx(tmp_path_factory.getbasetemp() / "s.xlsx", HEADER + "".join(written), shared=shared, styles=STYLES)

    with mock.patch.object(layout, "SAMPLE", 3):  # so that runs begin early
        with carefully():
            expected = outcome(path)
        with mock.patch.object(package, "_CHUNK", chunk), mock.patch.object(stored, "_HELD", chunk):
            assert outcome(path) == expected


def long_sheet(path: Path, middle: str = "", before: str = "") -> Path:
    rows = [
        f'<row r="{n}"><c r="A{n}" s="1"><v>{n}</v></c><c r="B{n}" t="s"><v>{n}</v></c>'
        f'<c r="C{n}" s="{2 if n == 2500 else 3}"><v>{n / 7:.17g}</v></c></row>'
        for n in range(2, 4000)
    ]
    shared = f'<sst xmlns="{MAIN}">' + "".join(f"<si><t>número &amp; {n}</t></si>" for n in range(4000)) + "</sst>"
    data = HEADER + "".join(rows[:3000]) + middle + "".join(rows[3000:])
    return raw_xlsx(path, data, shared=shared, styles=STYLES, before=before)


@pytest.mark.slow
def test_a_long_sheet_is_skimmed_and_loses_no_meaning(tmp_path: Path) -> None:
    path = long_sheet(tmp_path / "x.xlsx")

    with mock.patch.object(serial, "plain_number", wraps=serial.plain_number) as one_by_one:
        _header, rows, findings = found = outcome(path)

    assert one_by_one.call_count < len(rows) / 2
    assert rows[-1] == (3999, ["03999", "número & 3999", "571.285714285714"])
    assert [[one.row for one in finding.examples] for finding in findings if finding.is_loss] == [[2500]]
    with carefully():
        assert outcome(path) == found


def loaded(path: Path) -> Any:
    with loading.load_table(workbook.read(path), scratch=path.parent) as table:
        return list(table.read_rows(table.columns)), table.first, table.gaps, table.findings


def test_runs_of_rows_load_as_single_rows_would(tmp_path: Path) -> None:
    def row(n: int) -> str:
        text = (
            f'<c r="A{n}" t="inlineStr"><is><t>{"Total" if n == 899 else f"di &quot;{n}&quot;,&#13;&#10;"}</t></is></c>'
        )
        beside = f'<c r="F{n}"><v>1</v></c>' * (n in {300, 350})
        return f'<row r="{n}">{text}' + f'<c r="B{n}"><v>{n}</v></c>' * (n % 7 > 0) + f"{beside}</row>"

    rows = "".join(row(n) if n != 450 else '<row r="450"/>' for n in range(2, 900) if n != 200)
    path = raw_xlsx(tmp_path / "x.xlsx", HEADER + rows, after='<mergeCells><mergeCell ref="B500:B580"/></mergeCells>')

    with (
        mock.patch.object(package, "_CHUNK", 2000),
        mock.patch.object(runs.Run, "as_csv", autospec=True, side_effect=runs.Run.as_csv) as written,
    ):
        found = loaded(path)

    assert written.call_count > 10
    assert {"totals-row", "merged-quantity", "cells-outside", "blank-rows"} <= {one.code for one in found[3]}
    with carefully():
        assert loaded(path) == found


def cell(text: str) -> str:
    return f'<row r="3002"><c r="A3002" t="str"><v>{text}</v></c></row>'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("middle", "code"),
    [
        (cell("&a;"), "broken"),
        (cell("&#0;"), "broken"),
        (cell("\x01"), "broken"),
        (cell("".join(f"{n:x}" for n in range(300_000))), "cell-too-long"),
        ("<row>" + "<c><v>1</v></c>" * 20_000 + "</row>", "too-many-columns"),
        ('<row r="3002"><c r="A3002"><v>1</v></row>', "broken"),
    ],
    ids=["entity", "reference", "control", "long-cell", "wide-row", "unclosed"],
)
def test_what_is_hostile_is_refused_in_the_middle_of_a_long_sheet_too(tmp_path: Path, middle: str, code: str) -> None:
    assert outcome(long_sheet(tmp_path / "x.xlsx", middle)) == code


def test_skimmed_cells_count_against_the_limit(tmp_path: Path) -> None:
    assert outcome(long_sheet(tmp_path / "x.xlsx"), Limits(most_cells=10_000)) == "too-big"


@pytest.mark.slow
def test_a_sheet_in_another_encoding_is_left_to_the_parser(tmp_path: Path) -> None:
    path = long_sheet(tmp_path / "x.xlsx", before='<?xml version="1.0" encoding="ISO-8859-1"?>')

    with mock.patch.object(xlsx._Rows, "take_many") as take:
        assert len(outcome(path)[1]) == 3998

    take.assert_not_called()
