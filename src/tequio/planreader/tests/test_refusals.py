"""A file that is of another kind, or too long, is not read as an act or a matrix."""

from __future__ import annotations

from io import BytesIO

import openpyxl
import pytest

from tequio.paper import reading
from tequio.paper.package import Unreadable
from tequio.planreader.acts.reading import read_act
from tequio.planreader.acts.source import NoAct
from tequio.planreader.matrix import sheets
from tequio.planreader.tests.test_acts_wordings import read_with


@pytest.fixture
def workbook() -> bytes:
    """Six letters, of which four are merged over two rows."""
    book = openpyxl.Workbook()
    book.active.append(["Meta", "a"])
    book.active.append([None, "b"])
    book.active.merge_cells("A1:A2")
    book.save(held := BytesIO())
    return held.getvalue()


def test_a_workbook_is_no_act(workbook: bytes) -> None:
    with pytest.raises(NoAct) as raised:
        read_act(workbook)
    assert raised.value.code == "kind"


def test_an_act_of_too_many_people(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tequio.planreader.acts.reading.MOST_ENTRIES", 2)
    read_with(roll="Presentes: Fulana Uno, Presidenta; Mengano Dos, Vocal.")
    with pytest.raises(NoAct) as raised:
        read_with()
    assert raised.value.code == "long"


def test_a_merged_cell_counts_in_each_of_its_rows(workbook: bytes, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sheets, "_MOST_LETTERS", 9)
    with pytest.raises(Unreadable) as raised:
        sheets.read_sheets(workbook, reading.read(workbook))
    assert raised.value.code == "too-many"
