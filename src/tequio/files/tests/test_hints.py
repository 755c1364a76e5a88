"""Boxes are proposed for what Tesseract misreads, and not for what only has digits."""

from __future__ import annotations

import os
from io import BytesIO
from pathlib import Path
from typing import Any

import pikepdf
import pytest
import typst

from tequio.files.publiccopy.blackout import black_out
from tequio.files.screening.hints import find_hints, match_lines
from tequio.files.tests import scans
from tequio.paper.pdfs import boxes
from tests import programs

MISREAD = {
    "curp": ["I¡ELR800101MDFNNSO9", "FIS]750505HDFCLNO2", "CURP:5UME9OO9O9MDFPRVO7",
             "IELR 800101 MDFNNS09", "ELRBO0101MDFNS09"],
    "ine": ["INLNRS80010109M1O0"],
    "rfc": ["IELR8OO101AB1"],
    "telephone": ["550000 0101", "(81) OOOO-0102", "+52 55 00 00 01 03", "Tel.5500000104"],
    "email": ["rosa@example.org", "rosaQexample.org", "rosa(Dexample.org", "rosa88 G example.org", "rosaegmail.com"],
    "clabe": ["002010077777777771"],
}  # fmt: skip
HARMLESS = (
    "Oficio SG/DGA/0123/2026 del 12/11/2026, a las 10:30 horas",
    "Folio 2026001234, expediente COTAI-RR-0456-2026, C.P. 64000",
    "Monto de $1,234,567.89 y de 23456789.50 pesos en 2021 2022 2023",
    "Metas: 25 300 45 1200 y 350 420 510 615; ISBN 978-607-00-0000-1",
    "Nosotr@s: datos.gob.mx, www.nl.gob.mx o https://example.org/mi_plan",
    "ACUERDO 121126 DEL COMITÉ, LICITACIÓN LA-919044992-E12-2026",
    "Proveedor ABC010203XY9, coordenadas 25.686614 -100.316113",
)


def match(*lines: str) -> list[tuple[str, list[int]]]:
    placed = [
        [(text, (10 + 50 * at, 10 + 50 * row, 50 + 50 * at, 30 + 50 * row)) for at, text in enumerate(line.split())]
        for row, line in enumerate(lines)
    ]
    return [(kind, list(box)) for kind, _value, box, _is_firm in match_lines(placed)]


@pytest.mark.parametrize(("kind", "text"), [(kind, text) for kind, texts in MISREAD.items() for text in texts])
def test_a_misread_value_gets_one_box_around_all_its_words(kind: str, text: str) -> None:
    assert match(f"Luna {text} Centro") == [(kind, [56, 6, 54 + 50 * len(text.split()), 34])]


def test_a_telephone_that_lost_a_digit_counts_where_the_page_speaks_of_telephones() -> None:
    assert (len(match("55 000 0101")), len(match("Teléfono", "55 000 0101"))) == (0, 1)


@pytest.mark.parametrize("text", ["MiT1T1101I1T11TTS", "TITT111111111", "OOOO000000HOOOOO00", "AAAA010101AAA"])
def test_a_drawing_that_is_read_as_a_key_gets_none(text: str) -> None:
    assert match(text) == []


@pytest.mark.parametrize(
    ("line", "is_grave"),
    [("IELR800101MDFNNSO9", True), ("IELR800101MDFNS09", True), ("ELRBO0101MDFNS09", False),
     ("IELRBOO1O1MDFNNSO9", False), (" o ".join(f"55 0000 010{n}" for n in range(5)), True),
     ("Teléfono " + " o ".join(f"55 000 010{n}" for n in range(5)), False)],
)  # fmt: skip
def test_a_guess_gets_a_box_and_only_a_firm_find_withholds(line: str, is_grave: bool, monkeypatch: Any) -> None:
    words = [(text, (40 * at, 10, 40 * at + 30, 30)) for at, text in enumerate(line.split())]
    monkeypatch.setattr(boxes, "read_words", lambda *_asked: {1: [words]})

    hinted = find_hints(b"%PDF-", {"1": True}, "tesseract")

    assert (list(hinted.pages), hinted.is_grave) == (["1"], is_grave)


def test_no_line_of_the_reference_sources_is_taken_for_a_key() -> None:
    sources = sorted(Path(os.environ.get("TEQUIO_REFERENCE", ""), "spec/sources").glob("*.txt"))
    if not sources:
        pytest.skip("TEQUIO_REFERENCE does not hold the sources")
    lines = [line for one in sources for line in one.read_text().splitlines() if any(map(str.isdigit, line))]

    found = [one for line in lines for one in match_lines([[(text, (10, 10, 50, 30)) for text in line.split()]])]

    assert (len(lines) > 100, [one for one in found if one[0] in ("curp", "ine", "rfc")]) == (True, [])


def test_other_numbers_and_addresses_get_none() -> None:
    assert match("Teléfono y correo", *HARMLESS) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("format", "dpi", "skew", "font"),
    [("PDF", 100, 2, "SourceSansPro"), ("JPEG", 200, -3, "SourceSansProBold"), ("PNG", 150, 91, "SourceSansProIt")],
)
def test_the_proposed_boxes_cover_a_list_however_it_was_scanned(format: str, dpi: int, skew: int, font: str) -> None:
    programs.need("tesseract-ocr-spa")
    content = scans.encode(scans.write(*scans.LISTED, dpi=dpi, skew=skew, font=font), format)

    hinted = find_hints(content, {"1": True}, str(programs.need("tesseract-ocr")))

    assert sorted(one["kind"] for one in hinted.pages["1"]) == ["curp", "curp", "telephone", "telephone"]
    assert hinted.is_grave
    assert not scans.has_red(black_out(content, {"1": [one["box"] for one in hinted.pages["1"]]}))


@pytest.mark.slow
def test_a_scanned_letter_is_not_held_for_its_office_s_telephone() -> None:
    programs.need("tesseract-ocr-spa")
    content = scans.encode(scans.write(*HARMLESS, "Conmutador 81 0000 0100", skew=1))

    hinted = find_hints(content, {"1": True}, str(programs.need("tesseract-ocr")))

    assert ([one["kind"] for one in hinted.pages["1"]], hinted.is_grave) == (["telephone"], False)


@pytest.mark.slow
@pytest.mark.parametrize("rotation", [0, 90])
def test_typed_pages_get_their_boxes_without_tesseract(rotation: int) -> None:
    typed = typst.compile(b'Enlace: #text(red, "rosa@example.org") o al #text(red, "55 0000 0101")')
    with pikepdf.open(BytesIO(typed)) as pdf:
        pdf.pages[0].Rotate, pdf.pages[0].CropBox = rotation, [40, 400, 500, 820]
        content = scans.save(pdf)

    hints = find_hints(content, {"1": False}, "").pages["1"]

    assert (len(hints), scans.has_red(content)) == (2, True)
    assert not scans.has_red(black_out(content, {"1": [one["box"] for one in hints]}))
