"""Of a dirty table of text, the sum of each column and every visible value are the source's, or a warning says why."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Sequence
from datetime import datetime
from decimal import Decimal, localcontext
from random import Random

import pytest

from tequio.tables.finding import Finding, Severity
from tequio.tables.kinds.tests.dirty import Cell, choose_writer
from tequio.tables.tests.brought import bring
from tests.chance import dice

pytestmark = pytest.mark.slow

# Only these excuse a value that is another. A cell that is gone must be counted or named.
OTHERWISE = {"ambiguous-marks", "ambiguous-order", "decimal-commas"}
UNREAD = "not-a-value"


def visible(text: str) -> str:
    return re.sub(r"[\s\u00ad\u200b-\u200f\u202a-\u202c\u2060\ufeff]", "", text).removeprefix("'")


def find_faults(cells: Sequence[Cell], kind: str, written: Sequence[str], said: Sequence[Finding]) -> list[str]:
    """Return what became of a column that nothing tells."""
    pairs = list(zip(cells, written, strict=True))
    if kind == "string":
        return [f"{cell!r} became {now!r}" for (cell, _meant), now in pairs if visible(now) != visible(cell)]
    named = " ".join(str(one.values.get("words", "")) for one in said)
    named += " #REF!" * any(one.code == "spreadsheet-errors" for one in said)
    gone = [cell for (cell, _meant), now in pairs if not now and visible(cell) not in visible(named)]
    counted = sum(one.count for one in said if one.code == UNREAD)
    faults = [f"{gone!r} are gone, and {counted} were told"] if len(gone) != counted else []
    if any(one.code in OTHERWISE and one.severity is not Severity.NOTE for one in said):
        return faults
    read = datetime.fromisoformat if kind.startswith("date") else Decimal
    faults += [f"{cell!r} became {now!r}" for (cell, meant), now in pairs if now and read(now) != meant]
    with localcontext(prec=60):
        true = sum(meant for _cell, meant in cells if isinstance(meant, Decimal))
        if read is Decimal and not counted and (total := sum(map(Decimal, filter(None, written)))) != true:
            faults.append(f"its sum is {total}, not {true}")
    return faults


def try_table(chance: Random, rows: int, width: int) -> tuple[list[str], int]:
    """Return the faults of one table, and how many of its columns became values with nothing lost or doubted."""
    writer = choose_writer(chance, rows)
    columns = {f"{name} {at}": cells for at in range(width) for name, cells in [writer.write_column()]}
    text = io.StringIO()
    lines = ([f"r{n}", *(cell for cell, _meant in row)] for n, row in enumerate(zip(*columns.values(), strict=True)))
    csv.writer(text, delimiter=chance.choice(",;\t")).writerows([["fila", *columns], *lines])
    ways = ["utf-8", "utf-8-sig", "utf-16"]

    found = bring(text.getvalue().encode(chance.choice(ways)))

    assert (found.columns, len(found.rows)) == (["fila", *columns], rows), found.findings
    faults, typed = [], 0
    for name, cells in columns.items():
        said = [one for one in found.findings if name in one.column.split(", ")]
        faults += [f"{name}: {one}" for one in find_faults(cells, found.kinds[name], found.cells(name), said)]
        typed += found.kinds[name] != "string" and not any(one.code in {*OTHERWISE, UNREAD} for one in said)
    return faults, typed


@pytest.mark.parametrize(
    ("tables", "sizes"),
    [(2, [14, 40]), pytest.param(300, [3, 6, 14, 40, 120] * 4 + [4_400], marks=pytest.mark.soak)],
)
def test_no_mending_changes_a_sum_or_loses_a_value_in_silence(tables: int, sizes: list[int]) -> None:
    chance, width = dice(64), 14

    tried = [try_table(chance, chance.choice(sizes), width) for _table in range(tables)]

    assert [fault for faults, _typed in tried for fault in faults] == []
    assert sum(typed for _faults, typed in tried) > tables * width / 3  # to leave all as text, or doubt all, is no way


@pytest.mark.parametrize(
    ("kind", "written"),
    [("number", ["1000.00", "5"]), ("number", ["", "5"]), ("number", ["-1", "5"]), ("string", ["1,000.00", "5"])],
)
def test_a_sign_a_cell_or_a_thousand_that_is_lost_would_be_noticed(kind: str, written: list[str]) -> None:
    assert find_faults([("1,000.00-", Decimal(-1000)), ("5", Decimal(5))], kind, written, [])
