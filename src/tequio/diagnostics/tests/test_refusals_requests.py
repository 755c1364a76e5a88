"""What the topics, reports and exports of requests for information refuse."""

import io
import zipfile
from dataclasses import replace

import pytest
from openpyxl import Workbook

from tequio.diagnostics.requests import actions, vocab
from tequio.diagnostics.requests.imports import loose, rows, tables
from tequio.diagnostics.tests.worlds_requests import (
    HEADER,
    bring,
    draft,
    make_rows,
    name_topic,
    pack,
    published,
    write_csv,
)
from tequio.people.tests import worlds as people
from tequio.plans.tests import worlds as plans
from tests.refusals import denied, refused


def write_two_sheets():
    book, file = Workbook(), io.BytesIO()
    book.active.append(HEADER)
    book.create_sheet().append(HEADER)
    book.save(file)
    return file.getvalue()


def read_export(content, folder):
    (folder / "export").write_bytes(content)
    return list(tables.read_export(folder / "export", folder))


def test_topics_are_few_have_some_words_and_name_nobody(world, at, monkeypatch):
    monkeypatch.setattr(vocab, "MOST_TOPICS", 1)
    monkeypatch.setattr(vocab, "MOST_WORDS", 2)
    topic = name_topic(world, at, "Agua", "agua", "drenaje")
    for said, words, field in (
        ((" ", "agua"), "Write something", "name"),
        (("Obras", " "), "Write something", "words"),
        (("De vecina@example.org", "agua"), "A topic is public", "name"),
        (("Obras", "agua", "drenaje", "pavimento"), "At most 2 words", "words"),
        (("Obras", "pavimento"), "1 topics already", None),
    ):
        with refused(words, field):
            name_topic(world, at, *said)
    with refused("another of this government's topics", "into"):
        actions.remove_topic(topic=topic, into=topic, **world.by)


@pytest.mark.slow
def test_requests_count_for_no_commitment_or_institution_of_another_place(db, at):
    other, world = plans.nuevo_leon(at), people.mexico(at)
    with refused("one of this government's public commitments", "axes"):
        name_topic(world, at, "Agua", axes=[other.lab])
    decisions = {0: other.institutions.culture.public_id}
    with refused("institution from this government's directory"):
        actions.decide_addressees(jurisdiction=world.jurisdiction, decisions=decisions, actor=world.coordination, at=at)


def test_a_report_has_a_title_and_once_withdrawn_returns_only_with_a_reason(world, at):
    report = published(world, at, {"Agua": 1})
    with refused("Write something", "title"):
        draft(world, at, title=" ")
    actions.WORKFLOW.withdraw(item=report, reason="Faltó un archivo.", **world.by)
    with denied("This was withdrawn"):
        actions.WORKFLOW.publish(item=report, **world.by)


def test_an_export_that_names_too_many_institutions_is_not_taken(world, at, monkeypatch):
    monkeypatch.setattr(rows, "MOST_ADDRESSEES", 1)
    assert bring(world, at, make_rows(1, "Agua") + make_rows(1, "Agua", to="Archivo")).failure == "too-large"
    assert bring(world, at, make_rows(2, "Agua")).taken == 2


def test_an_export_of_too_many_rows_sheets_or_files_is_not_read(tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "MOST_TABLES", 1)
    monkeypatch.setattr(tables, "MOST_ROWS", 2)
    fit = write_csv(make_rows(2, "Agua"))
    assert len(read_export(pack({"a.csv": fit}), tmp_path)) == 2
    for content in (write_csv(make_rows(4, "Agua")), write_two_sheets(), pack({"a.csv": fit, "b.csv": fit})):
        with pytest.raises(tables.Unfit, match="too-large"):
            read_export(content, tmp_path)


def test_a_workbook_whose_sheets_are_one_and_the_same_is_not_read(tmp_path):
    with zipfile.ZipFile(io.BytesIO(write_two_sheets())) as book:
        parts = {name: book.read(name) for name in book.namelist()}
    assert read_export(pack(parts), tmp_path) == []
    links = "xl/_rels/workbook.xml.rels"
    parts[links] = parts[links].replace(b"sheet2.xml", b"sheet1.xml")
    with pytest.raises(tables.Unfit, match="unreadable"):
        read_export(pack(parts), tmp_path)


def test_a_mailed_request_that_is_cut_or_never_ends_is_not_read(monkeypatch):
    monkeypatch.setattr(loose, "DEFAULT", replace(loose.DEFAULT, most_line=100))
    for text, why in (('[{"Folio":"1", {"Folio":"2"}]', "no whole record"), ('[{"Folio":"' + "1" * 100, "without end")):
        with pytest.raises(ValueError, match=why):
            list(loose.read_loose(io.StringIO(text)))
