"""What cannot be cleaned is refused, and what cannot be searched is not shown."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any

import pikepdf
import pytest
from django.core.exceptions import RequestDataTooBig
from django.test import RequestFactory

from tequio.files import actions, publiccopy, queries, screening, sniff
from tequio.files.publiccopy import strip, webpage
from tequio.files.screening import scans
from tequio.files.screening.finding import AT_ONCE
from tequio.files.tests import makers, people
from tequio.files.tests.test_intake import clean
from tequio.files.tests.test_keep import Office, keep
from tequio.files.vocab import Cause
from tequio.kit.reach import Unreached
from tequio.tables.limits import Limits
from tests.refusals import refused


def make_copy(extension: str, content: bytes) -> bytes:
    return publiccopy.make(sniff.KINDS[extension], BytesIO(content))


def write_pdf(**photo: Any) -> bytes:
    """Write a page of text, with a photo of no sense among its resources if one is described."""
    with pikepdf.new() as made:
        page = made.add_blank_page()
        page.Contents = made.make_stream(b"BT (Acta) Tj ET")
        page.Resources = pikepdf.Dictionary(
            Font={}, XObject={"/I": made.make_stream(b"foto", **photo)} if photo else {}
        )
        made.save(held := BytesIO())
    return held.getvalue()


def test_a_way_of_sharing_that_the_file_does_not_have(site: str, at: datetime, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queries.judges, "_fillers", [lambda pks, _actor: pks])
    file = keep(at, "lista.docx", makers.docx(), lists_people=True)
    for sharing in ("friends", "part"):
        with refused("Choose who may read it", "sharing"):
            actions.decide_sharing(file=file, sharing=sharing, reason="", actor=Office(), at=at)


def test_a_request_that_is_too_long_is_not_read(rf: RequestFactory, settings: Any) -> None:
    settings.BODY_LIMIT = 100
    with pytest.raises(RequestDataTooBig, match="too long"):
        rf.post("/", {"upload": makers.upload("acta.txt", b"a" * 100)}).FILES.get("upload")


def test_a_link_that_gives_nothing_or_an_endless_page() -> None:
    with pytest.raises(Unreached, match="empty"):
        clean(b"", "application/pdf")
    with pytest.raises(Unreached, match="large"):
        clean(b"<p>" + b"a" * webpage.MOST_BYTES)


def test_a_document_that_declares_macros_or_hides_a_zip() -> None:
    for more, words in (
        ({"[Content_Types].xml": "<Types>macroEnabled</Types>"}, "has macros"),
        ({"word/embeddings/a.xlsx": makers.zipped({"a.txt": "a"})}, "another compressed file"),
    ):
        with refused(words, "upload"):
            sniff.identify("acta.docx", BytesIO(makers.zipped(makers.docx_parts() | more)))


def test_a_document_that_begins_otherwise_or_names_its_author_where_no_program_does() -> None:
    telling = makers.docx_parts() | {"word/settings.xml": f"<settings>{makers.PERSON}</settings>"}
    for content in (b"Acta" + makers.docx(), makers.zipped(telling)):
        with refused("is damaged", "upload"):
            make_copy("docx", content)


def test_a_file_that_is_too_large_to_be_cleaned(monkeypatch: pytest.MonkeyPatch) -> None:
    for bound, extension, content, words in (
        ("office.PART", "docx", makers.docx(), "far more than it should"),
        ("pdf.OBJECTS", "pdf", write_pdf(), "too complex"),
        ("picture.PIXELS", "jpg", makers.picture(), "too many pixels"),
    ):
        assert make_copy(extension, content)
        monkeypatch.setattr(f"tequio.files.publiccopy.{bound}", 1)
        with refused(words, "upload"):
            make_copy(extension, content)


def test_a_photo_that_cannot_be_unpacked_or_breaks_before_its_pixels() -> None:
    with refused("A photo in this PDF cannot be cleaned", "upload"):
        make_copy("pdf", write_pdf(Filter=[pikepdf.Name.FlateDecode, pikepdf.Name.DCTDecode]))
    for jpeg_2000 in (
        b"\0\0\0\x0cjP  \r\n\x87\n\0\0\1\0xml ",  # a box longer than the file
        b"\xff\x4f\xff\x51\0\2\xff\x93\0\0",  # pixels outside of any part
        b"\xff\x4f\xff\x51\0\2autor",
    ):
        with pytest.raises(strip.Unreadable):
            strip.metadata(jpeg_2000)


def test_a_table_that_is_too_slow_or_too_large_to_search(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (path := tmp_path / "obras.xlsx").write_bytes(people.workbook([["Obra", "Monto"], ["Puente", "5"]]))
    assert screening.screen(sniff.KINDS["xlsx"], path, replace(AT_ONCE, seconds=-1)).cause == Cause.TOO_LARGE
    monkeypatch.setattr("tequio.files.screening.sheets._LIMITS", Limits(most_cells=1))
    assert screening.screen(sniff.KINDS["xlsx"], path).cause == Cause.WAITING


def test_a_page_that_cannot_be_measured_may_be_a_scan(monkeypatch: pytest.MonkeyPatch) -> None:
    pages = write_pdf(), write_pdf(Subtype=pikepdf.Name.Image)

    def find_scans() -> list[list[str]]:
        return [scans.find_scans(sniff.KINDS["pdf"], one) for one in pages]

    assert find_scans() == [[], []]
    monkeypatch.setattr(scans, "MOST_PAGE", 1)
    assert find_scans() == [["1"], ["1"]]
    monkeypatch.setattr(scans, "AT_ONCE", replace(AT_ONCE, seconds=-1))
    assert find_scans() == [[], ["1"]]
