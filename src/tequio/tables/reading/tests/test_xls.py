"""An old workbook (.xls) gives what its XLSX would, or a clear refusal. The files are written by MS-XLS and MS-CFB."""

from __future__ import annotations

import random
import struct
from collections.abc import Sequence
from pathlib import Path

import pytest
import python_calamine

from tequio.tables.limits import Limits, Unreadable
from tequio.tables.reading import sniffing, workbook
from tequio.tables.reading.tests.makers import confined, said, whole, zipped
from tequio.tables.tests.brought import bring

CODES = ["General", "00000", "dd/mm/yyyy", '"$"#,##0.00', "[$USD] #,##0.00"]
ZEROS, DAY, PESOS, DOLLARS = range(1, 5)
END, FREE = 0xFFFFFFFE, 0xFFFFFFFF
NOT_AVAILABLE = b"\x2a\x01"


def record(kind: int, data: bytes = b"") -> bytes:
    return struct.pack("<HH", kind, len(data)) + data


def words(text: str, length: str = "H") -> bytes:
    return struct.pack(f"<{length}B", len(text), 1) + text.encode("utf-16-le")


def cell(row: int, column: int, value: object) -> bytes:
    """Return the record of a text, of a truth or an error as two bytes, of a number, or of (number, style)."""
    value, style = value if isinstance(value, tuple) else (value, 0)
    place = struct.pack("<HHH", row, column, style)
    if isinstance(value, str):
        return record(0x204, place + words(value))
    return record(0x205, place + value) if isinstance(value, bytes) else record(0x203, place + struct.pack("<d", value))


def cells(rows: Sequence[Sequence[object]]) -> bytes:
    return b"".join(cell(r, c, one) for r, row in enumerate(rows) for c, one in enumerate(row) if one is not None)


def xls_of(path: Path, sheets: dict[str, bytes], first: bytes = b"") -> Path:
    def begin(kind: int) -> bytes:
        return record(0x809, struct.pack("<HHHHII", 0x600, kind, 3515, 1996, 0, 6))

    head = begin(5) + first + record(0x42, struct.pack("<H", 1200))
    head += b"".join(record(0x41E, struct.pack("<H", 164 + n) + words(code)) for n, code in enumerate(CODES))
    head += b"".join(record(0xE0, struct.pack("<HHH", 0, 164 + n, 0xFFF5) + bytes(14)) for n in range(len(CODES)))
    at, bodies = len(head) + sum(10 + len(words(name, "B")) for name in sheets) + 4, b""
    for name, body in sheets.items():
        head += record(0x85, struct.pack("<IH", at + len(bodies), 0) + words(name, "B"))
        bodies += begin(0x10) + body + record(0xA)
    path.write_bytes(compound(head + record(0xA) + bodies))
    return path


def compound(stream: bytes) -> bytes:
    """Return a compound file of one stream: a sector of chains, one of names, and the stream's own."""

    def entry(name: str, kind: int, child: int, start: int, size: int) -> bytes:
        links = struct.pack("<HBBIII", 2 * len(name) + 2, kind, 1, FREE, FREE, child)
        return name.encode("utf-16-le").ljust(64, b"\0") + links + bytes(36) + struct.pack("<IQ", start, size)

    count = max(8, -(-len(stream) // 512))
    header = (
        sniffing.OLE + bytes(16) + struct.pack("<5H6x10I", 62, 3, 0xFFFE, 9, 6, 0, 1, 1, 0, 4096, END, 0, END, 0, 0)
    )
    chains = struct.pack(f"<{count + 2}I", 0xFFFFFFFD, END, *range(3, count + 2), END)
    names = entry("Root Entry", 5, 1, END, 0) + entry("Workbook", 2, FREE, 2, count * 512)
    return (
        header.ljust(512, b"\xff")
        + chains.ljust(512, b"\xff")
        + names.ljust(512, b"\0")
        + stream.ljust(count * 512, b"\0")
    )


TABLE = [
    ["municipio", "cp", "fecha", "monto", "activo"],
    ["León_x0041_", (3100, ZEROS), (45303, DAY), (0.1 + 0.2, PESOS), b"\x01\x00"],
    ["Ñuble", (64000, ZEROS), (45304, DAY), (20, DOLLARS), b"\x00\x00"],
    ["Silao", (1000, ZEROS), NOT_AVAILABLE, (7, PESOS), None],
]


@pytest.mark.slow
def test_an_old_workbook_keeps_its_zeros_and_days_and_tells_its_losses(tmp_path: Path) -> None:
    brought = bring(xls_of(tmp_path / "x", {"Portada": cells([["Informe anual"]]), "Datos": cells(TABLE)}))

    assert [row[:4] for row in brought.rows[:1]] == [["León_x0041_", "03100", "2024-01-12", "0.3"]]
    assert (brought.cells("cp"), brought.kinds["activo"]) == (["03100", "64000", "01000"], "boolean")
    assert {one.code for one in brought.findings if one.is_loss} == {"formula-error", "currencies-by-format"}
    assert brought.said("formula-error")[0].examples[0].text == "#N/A"
    assert brought.said("cover-sheet")


@pytest.mark.slow
def test_an_old_workbook_is_found_in_a_zip(tmp_path: Path) -> None:
    content = xls_of(tmp_path / "x", {"Datos": cells(TABLE)}).read_bytes()

    assert bring(zipped({"leeme.txt": b"Notas", "datos.xls": content})).cells("cp") == ["03100", "64000", "01000"]


def test_calamine_reads_the_same_cells(tmp_path: Path) -> None:
    rows = [["clave", "n"], *([f"fila {n}", n / 4] for n in range(1, 700))]
    path = xls_of(tmp_path / "x.xls", {"Datos": cells(rows)})

    ours = [[name, float(number or "")] for _row, (name, number) in workbook.read(path).rows]

    assert (
        ours
        == rows[1:]
        == python_calamine.load_workbook(path).get_sheet_by_index(0, load_merged_cells=False).to_python()[1:]
    )


def test_merged_cells_hidden_rows_and_the_days_of_1904_are_known(tmp_path: Path) -> None:
    rows = cells([["a", "b"], ["x", (0, DAY)], [None, (1, DAY)]])
    hidden = record(0x208, struct.pack("<6HI", 2, 0, 2, 255, 0, 0, 0x120))
    merged = record(0xE5, struct.pack("<5H", 1, 1, 2, 0, 0))

    sheet = workbook.read(xls_of(tmp_path / "x", {"a": hidden + rows + merged}, first=record(0x22, b"\x01\x00")))

    assert whole(sheet) == [(2, ["x", "1904-01-01"]), (3, ["x", "1904-01-02"])]
    assert said(sheet) == {"merged-cells": 1, "hidden-rows": 1}


@pytest.mark.slow
def test_a_cell_in_the_last_corner_is_listed_within_bounds(tmp_path: Path) -> None:
    path = xls_of(tmp_path / "x", {"a": cells([["a"], [1]]) + cell(65_535, 255, 1)})

    assert "cells-outside" in confined("workbook.read(path)", path)[2]


def refusal(path: Path, limits: Limits | None = None) -> str:
    try:
        whole(workbook.read(path, limits=limits or Limits()))
    except Unreadable as no:
        return no.code
    return ""


def test_what_is_protected_cut_or_too_big_is_refused(tmp_path: Path) -> None:
    path = tmp_path / "x"
    assert refusal(xls_of(path, {"a": cells(TABLE)}, first=record(0x2F, bytes(6)))) == "encrypted"
    assert refusal(xls_of(path, {"a": cells(TABLE)}), Limits(most_cells=10)) == "too-big"
    path.write_bytes(path.read_bytes()[:2200])
    assert refusal(path) == "xls"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_a_damaged_one_is_read_or_refused(tmp_path: Path, seed: int) -> None:
    path, chance = xls_of(tmp_path / "x", {"a": cells(TABLE)}), random.Random(seed)
    content = bytearray(path.read_bytes())
    for _each in range(4):
        content[chance.randrange(8, 2400)] = chance.randrange(256)
    path.write_bytes(content)

    assert refusal(path) in {"", "xls", "too-big", "empty"}


@pytest.mark.parametrize(
    ("content", "code"),
    [("<html><body><table><tr><td>a", "web-page"), ('<?xml version="1.0"?><Workbook xmlns="urn:x">', "xml")],
)
def test_a_page_that_is_called_xls_is_told_what_it_is(tmp_path: Path, content: str, code: str) -> None:
    (tmp_path / "x.xls").write_text(content)

    with pytest.raises(Unreadable) as refused:
        bring(tmp_path / "x.xls")

    assert refused.value.code == code
