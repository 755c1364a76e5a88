"""An answer as the words of its cells: numbers, tables and their differences all read these."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.kit.text import visible
from tequio.lab.charts.queries.keeping import make_once
from tequio.lab.charts.queries.titles import write_title
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import answer_asking
from tequio.lab.stories.vocab import COLUMN, LONGEST_CELL, MOST_OFFERED, ROW


@dataclass(frozen=True)
class Cells:
    """`keys` call each row by what is no amount in it, the same in every language and version."""

    title: str
    names: list[str]
    labels: list[str]
    amounts: list[bool]
    keys: list[str]
    rows: list[list[str]]
    is_cut: bool

    def say_row(self, row: list[str], *, amounts: bool = False) -> str:
        """Say what a row is of, or else its amounts."""
        return " · ".join(cell or "—" for cell, one in zip(row, self.amounts, strict=True) if one == amounts)

    def pick_cell(self, details: Mapping[str, str]) -> tuple[str, str]:
        """Return a cell and what it is; unless told otherwise, the last of the first row. Raises Refused."""
        name, key = details.get(COLUMN, self.names[-1]), details.get(ROW)
        if name not in self.names:
            raise Refused(None, _("The answer has no column “%(name)s”.") % {"name": name})
        if key is not None and self.keys.count(key) != 1:
            raise Refused(None, _("The answer does not have exactly one row of “%(name)s”.") % {"name": key})
        column = self.names.index(name)
        row = self.rows[0 if key is None else self.keys.index(key)] if self.rows else []
        if not (row and row[column]):
            raise Refused(None, _("The answer has no value for this number."))
        which = [self.labels[column]] * (sum(self.amounts) > 1) + [self.say_row(row)] * self.amounts[column]
        return row[column], ", ".join(filter(None, which))

    def offer_cells(self) -> Iterator[tuple[str, str]]:
        """Yield the cells that can stand in a sentence: how an address says each, and how a person does."""
        for name, label, cell in zip(self.names, self.labels, self.rows[0] if self.rows else (), strict=False):
            if cell:
                first = _("Of the first row, whichever it is:") * (len(self.rows) > 1)
                yield urlencode({COLUMN: name}), f"{first} {label} = {cell}".strip()
        times = Counter(self.keys)
        for key, row in zip(self.keys, self.rows[:MOST_OFFERED] if len(self.rows) > 1 else (), strict=False):
            for name, label, cell, is_amount in zip(self.names, self.labels, row, self.amounts, strict=True):
                if is_amount and cell and times[key] == 1:
                    yield urlencode({COLUMN: name, ROW: key}), f"{self.say_row(row)}: {label} = {cell}"


def read_cells(asking: Asking, visitor: str) -> Cells:
    """Return the cells of an answer, written once however many read them. Raises Unanswered."""
    return Cells(**json.loads(make_once(asking, "cells", lambda: _write_cells(asking, visitor), visitor=visitor)))


def _write_cells(asking: Asking, visitor: str) -> bytes:
    answer = answer_asking(asking, visitor=visitor)
    rows = [list(zip(answer.columns, row, strict=True)) for row in answer.rows]
    cells = Cells(
        write_title(asking, answer),
        [one.name for one in answer.columns],
        [_cut_cell(one.label) + f" ({one.unit})" * bool(one.unit) for one in answer.columns],
        [one.is_amount for one in answer.columns],
        [",".join(_cut_cell(str(cell)) for one, cell in row if not one.is_amount) for row in rows],
        [["" if cell is None else _cut_cell(one.show(cell)) for one, cell in row] for row in rows],
        answer.is_cut,
    )
    return json.dumps(vars(cells), ensure_ascii=False).encode()


def _cut_cell(text: str) -> str:
    return " ".join(visible(text[:LONGEST_CELL]).split()) + "…" * (len(text) > LONGEST_CELL)
