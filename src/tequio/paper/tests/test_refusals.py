"""A document that is not what it seems, or is beyond the bounds, is refused with its reason."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from typing import Any

import openpyxl
import pikepdf
import pytest

from tequio.paper import pdf, reading
from tequio.paper.mail import read_mail
from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.package import Unreadable
from tequio.paper.tests.papers import raw_docx, zipped

WORD = raw_docx('<w:p><w:ins w:author="Oficina"><w:r><w:t>Acta</w:t></w:r></w:ins></w:p>')


def why_not(read: Callable[..., object], *given: object, **named: object) -> str:
    with pytest.raises(Unreadable) as raised:
        read(*given, **named)
    return raised.value.code


def read_pdf(*, widths: str = "", ranges: str = "", **saving: Any) -> list[str]:
    """Write a page whose font has these widths and ranges of letters, and read it."""
    with pikepdf.new() as made:
        font = pikepdf.Object.parse(f"<< /Subtype /Type0 /DescendantFonts [<< /W [{widths}] >>] >>".encode())
        font.ToUnicode = made.make_stream(f"beginbfrange <0001> <0002> <0061> {ranges} endbfrange".encode())
        page = made.add_blank_page()
        page.Resources = pikepdf.Dictionary(Font={"/F": font})
        page.Contents = made.make_stream(b"BT /F 10 Tf <00010002> Tj ET")
        made.save(held := BytesIO(), **saving)
    return list(pdf.read_pages(held))


def test_a_package_that_holds_no_text() -> None:
    for name in ("word/document.xml", "word/document2.xml"):
        data = zipped({name: "<other/>"})
        assert why_not(reading.read, data) == why_not(read_copy, data) == "unknown"
    assert why_not(read_copy, zipped({"content.xml": "<other/>"})) == "unknown"


def test_what_has_a_password() -> None:
    sealed = bytearray(WORD)
    sealed[WORD.rindex(b"PK\x01\x02") + 8] |= 1
    assert why_not(reading.read, bytes(sealed)) == "encrypted"
    assert why_not(read_pdf, encryption=pikepdf.Encryption(user="clave", owner="clave")) == "encrypted"


def test_more_bytes_lines_changes_sheets_or_cells_than_are_read() -> None:
    book = openpyxl.Workbook()
    book.active.append(["Meta"])
    book.save(excel := BytesIO())
    sheets = "<content><body><spreadsheet><table/></spreadsheet></body></content>"
    ods = zipped({"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": sheets})
    for bound, read, data, code in (
        ("package.MOST_BYTES", reading.read, WORD, "too-big"),
        ("blocks.MOST_LINES", reading.read, WORD, "too-many"),
        ("manuscripts.reading.MOST_REMARKS", read_copy, WORD, "too-big"),
        ("workbook.MOST_SHEETS", reading.read, excel.getvalue(), "too-many"),
        ("workbook.MOST_CELLS", reading.read, excel.getvalue(), "too-many"),
        ("ods.MOST_SHEETS", reading.read, ods, "too-many"),
    ):
        read(data)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(f"tequio.paper.{bound}", 0)
            assert why_not(read, data) == code, bound


def test_a_mail_inside_a_thousand_others() -> None:
    assert why_not(read_mail, b"Content-Type: message/rfc822\n\n" * 3000) == "broken"


def test_a_page_that_draws_too_much(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pdf, "MOST_PAGE", 10)
    assert why_not(read_pdf) == "too-big"


def test_a_font_whose_ranges_together_name_too_many_letters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tequio.paper.pdffont._MOST_CODES", 300)
    assert read_pdf(widths="0 255 500", ranges="<0100> <01FF> <0100>") == ["ab"]
    assert why_not(read_pdf, widths="0 255 500  999 0 500  256 511 500") == "too-many"
    assert why_not(read_pdf, ranges="<0100> <01FF> <0100>  <0FFF> <0000> <0100>  <0200> <02FF> <0200>") == "too-many"
