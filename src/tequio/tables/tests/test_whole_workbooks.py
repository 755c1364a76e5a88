"""Whatever a workbook holds, its table has every value and every sum of it, or a warning says what and where."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from pathlib import Path
from random import Random
from unittest import mock

import pytest

from tequio.tables.finding import MOST_EXAMPLES
from tequio.tables.reading import layout, package, workbook
from tequio.tables.reading.tests.test_skimming import carefully, outcome
from tequio.tables.tests.brought import Brought, bring
from tequio.tables.tests.features import Book, Cell, write_html, write_ods, write_xlsx, write_xml
from tests.chance import dice

HEADER = ["Obra", "Colonia", "Monto", "Piezas", "Contrato"]
WORK, PLACE, AMOUNT, PIECES, CONTRACT = range(5)
SECRET = "Lo pidió la señora del fondo"
PLAIN = ["link", "own-link", "inner-link", "struck", "hidden-row", "hidden-column", "label", "amount", "wide", "title"]
PLAIN += ["outside"]
CELLS = [*PLAIN, "comment", "format", "money", "formula", "uncalculated", "error"]
WRITERS: dict[str, tuple[Callable[[Path, Book], Path], list[str]]] = {
    "xlsx": (write_xlsx, [*CELLS, "box", "linking", "under"]),
    "ods": (write_ods, [*CELLS, "box", "linking", "under"]),
    "xml": (write_xml, CELLS),
    "html": (write_html, PLAIN),
}


class Case:
    """A random sheet, the table that it is, and the rows of each thing that must be said of it."""

    def __init__(self, chance: Random, features: list[str], size: int) -> None:
        self.chance = chance
        self.table = [
            [
                f"Obra {n}",
                chance.choice(["Centro", "La Peña", "El Río"]),
                chance.randrange(3000, 9**6),
                chance.randrange(1, 99),
                "Ver contrato",
            ]
            for n in range(size)
        ]
        way = chance.choice(["shared", "inline"])
        self.book = Book([[Cell(one, way=way) for one in row] for row in [HEADER, *self.table]])
        self.top = 2 * ("title" in features)
        self.book.rows[:0] = [[Cell("Obras del año", link="https://obras.example/", across=5)], []][: self.top]
        self.links = [""] * size
        self.said: dict[str, set[int]] = defaultdict(set)
        free = list(range(0, size - 1, 2))  # each thing gets two rows of its own
        chance.shuffle(free)
        for feature, at in zip([*features, *chance.choices(features or ["title"], k=3)], free, strict=False):
            self.add(feature, at)

    def add(self, feature: str, at: int) -> None:
        number = at + self.top + 2
        row, below = self.book.rows[number - 1 : number + 1]
        if feature in {"link", "linking", "own-link", "inner-link"}:
            self.add_link(feature, at, row)
        elif feature in {"label", "amount", "wide", "under"}:
            self.merge(feature, at, row, below)
        elif feature in {"formula", "uncalculated", "error"}:
            row[PIECES].way = feature
            if code := {"uncalculated": "formula-without-value", "error": "formula-error"}.get(feature):
                self.said[code].add(number)
                self.table[at][PIECES] = ""
        elif feature == "money":
            row[AMOUNT].shown = "money"
        elif feature == "hidden-column":
            self.book.hidden_columns.add(self.chance.randrange(5))
            self.said["hidden-column"] = set()
        elif feature != "title":
            self.said[self.mark(feature, number, row)].add(number)

    def mark(self, feature: str, number: int, row: list[Cell]) -> str:
        cell = self.chance.choice(row)
        if feature == "struck":
            cell.struck = self.chance.choice(["whole", "part"] if isinstance(cell.value, str) else ["whole"])
            return "struck-cells"
        if feature == "hidden-row":
            self.book.hidden_rows.add(number - 1)
            return "hidden-rows"
        if feature == "outside":
            row += [Cell(None), Cell(None), Cell(500)]
            return "cells-outside"
        if feature == "format":
            row[AMOUNT].shown = self.chance.choice(["scaled", "hidden", "signed", "words"])
            return f"{row[AMOUNT].shown}-by-format"
        setattr(cell, feature, SECRET)
        return {"comment": "cell-comments", "box": "text-boxes"}[feature]

    def add_link(self, feature: str, at: int, row: list[Cell]) -> None:
        if feature == "own-link":
            row[WORK].value = row[WORK].link = self.table[at][WORK] = f"https://obras.example/{at}"
        elif feature == "inner-link":
            row[WORK].link = "#Hoja.A1"
        else:
            row[CONTRACT].link = self.links[at] = f"https://obras.example/c?año=2024&n={at}"
            row[CONTRACT].way = "linking" if feature == "linking" else row[CONTRACT].way

    def merge(self, feature: str, at: int, row: list[Cell], below: list[Cell]) -> None:
        number = at + self.top + 2
        if feature == "under":  # another text stays under a merged one
            row[WORK].down = 2
            self.said["hidden-cells"].add(number + 1)
        elif feature == "label":
            row[PLACE].down, below[PLACE].value, self.table[at + 1][PLACE] = 2, None, self.table[at][PLACE]
        else:
            row[AMOUNT].down, row[AMOUNT].across = 2, 1 + (feature == "wide")
            for y, x in [(1, AMOUNT), *[(0, PIECES), (1, PIECES)] * (feature == "wide")]:
                (row, below)[y][x].value, self.table[at + y][x] = None, ""
                self.said["merged-quantity"].add(number + y)

    def compare(self, brought: Brought) -> None:
        """Hold a table against the sheet: the same cells, so the same sums; each warning in its rows, and no other."""
        more = any(self.links)
        assert brought.columns == [*HEADER, *["Contrato (liga)"] * more]
        assert brought.rows == [
            [*map(str, row), *[link] * more] for row, link in zip(self.table, self.links, strict=True)
        ]
        losses: dict[str, set[int]] = defaultdict(set)
        for one in brought.findings:
            if one.is_loss:
                losses[one.code] |= {at.row for at in one.examples}
                if one.count > MOST_EXAMPLES:  # only the first are named
                    losses[one.code] |= {row for row in self.said[one.code] if row >= max(losses[one.code], default=0)}
        assert losses == self.said
        assert SECRET not in repr(brought.findings)


@pytest.mark.slow
@pytest.mark.parametrize("kind", WRITERS)
@pytest.mark.parametrize("times", [0, pytest.param(150, marks=pytest.mark.soak)])
def test_no_value_and_no_sum_changes_in_silence(tmp_path: Path, kind: str, times: int) -> None:
    chance, (write, features) = dice(64), WRITERS[kind]
    drawn = [chance.sample(features, chance.randrange(6)) for _each in range(times or 1)]
    for some in [features, *drawn]:
        case = Case(chance, some, 2 * len(some) + chance.choice([8, 70]))
        with mock.patch.object(package, "_CHUNK", 700):  # so that rows are skimmed
            case.compare(bring(write(tmp_path / "libro.xls", case.book)))


@pytest.mark.parametrize("kind", WRITERS)
def test_an_ordinary_sheet_raises_no_alarm(tmp_path: Path, kind: str) -> None:
    write, features = WRITERS[kind]
    usual = [one for one in features if one in {"title", "own-link", "inner-link", "money", "formula", "label"}]
    sheet = workbook.read(write(tmp_path / "x", Case(dice(1), usual, 20).book))

    assert (len(list(sheet.rows)), sheet.header) == (20, HEADER)
    assert {one.severity for one in sheet.findings} == {"note"}


@pytest.mark.slow
@pytest.mark.parametrize("times", [6, pytest.param(500, marks=pytest.mark.soak)])
def test_skimming_sees_the_same(tmp_path: Path, times: int) -> None:
    chance = dice(65)
    for _each in range(times):
        path = write_xlsx(tmp_path / "x", Case(chance, chance.sample(WRITERS["xlsx"][1], 12), 40).book)
        with mock.patch.object(layout, "SAMPLE", 6):
            with carefully():
                expected = outcome(path)
            with mock.patch.object(package, "_CHUNK", chance.randrange(200, 2000)):
                assert outcome(path) == expected
