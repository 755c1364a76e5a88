"""Small files that hold millions of rows are refused before those are read."""

import io
import zipfile

import pytest
from openpyxl import Workbook

from tequio.diagnostics.requests import intake, vocab
from tequio.diagnostics.tests.worlds_requests import bring, make_rows, pack, write_csv


def write_workbook(count, row="<row><c><v>{}</v></c></row>", top=""):
    """Its rows differ just enough to pass the limit on the ratio."""
    file = io.BytesIO()
    Workbook().save(file)
    with zipfile.ZipFile(file) as empty:
        parts = {name: empty.read(name) for name in empty.namelist()}
    rows = "".join(row.format(n) * 10 for n in range(count // 10))
    return pack(parts | {"xl/worksheets/sheet1.xml": f"<worksheet><sheetData>{top}{rows}</sheetData></worksheet>"})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "failure"),
    [
        (lambda: write_workbook(2_000_000), "too-large"),
        (lambda: write_workbook(2_000_000, '<row ht="{}"/>'), "too-large"),
        (lambda: write_workbook(100_000), "headings"),
        (lambda: pack({"a.csv": "".join(f"{n},x\n" for n in range(100_000))}), "headings"),
        (lambda: b"[" + b'{"a":1},' * 200_000 + b"not read", "headings"),
        (lambda: pack({f"{n}.csv": "1,x\n" * 2_000_000 for n in range(3)}), "too-large"),
        (lambda: pack({"a.xlsx": write_workbook(900_000, "<row><c><v>1</v></c></row>")}), "too-large"),
    ],
)
def test_is_refused_unread(world, at, make, failure):
    batch = bring(world, at, make())

    assert (batch.failure, batch.read) == (failure, 0)


def test_a_long_table_of_something_else_does_not_hold_back_the_requests(world, at):
    batch = bring(world, at, pack({"a.xlsx": write_workbook(100_000), "b.csv": write_csv(make_rows(2, "Agua"))}))

    assert (batch.failure, batch.taken, batch.read) == ("", 2, 202)


@pytest.mark.postgres
def test_a_file_whose_first_rows_give_nothing_is_not_read_on(world, at, monkeypatch):
    monkeypatch.setattr(vocab, "MOST_UNTAKEN", 10)
    batch = bring(world, at, [["", "x", "x", "x", "x"]] * 3 * vocab.AT_ONCE)

    assert (batch.failure, batch.read) == ("empty", vocab.AT_ONCE)


def test_other_jobs_have_their_turn_while_a_workbook_gives_no_row(world, at, monkeypatch):
    turns = []
    monkeypatch.setattr(intake, "give_way", lambda: turns.append(1))

    assert bring(world, at, write_workbook(1000, '<row ht="{}"/>')).failure == "headings"
    assert turns
