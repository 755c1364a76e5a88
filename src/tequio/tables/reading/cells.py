"""What a cell looks like: enough to tell names from data, not to type a column."""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.tables.kinds.signs import MINUS
from tequio.tables.kinds.unseen import tidy_cell
from tequio.tables.patterns import compile_lazily

Cells = Sequence[str | None]
INSIDE = " › "  # between what a child sheet holds and the name of one of its columns

_NUMBER = compile_lazily(
    rf"[{MINUS}+(]?\s*(?:\$|mxn|mn|usd|€)?\s*[{MINUS}+(]?(?:\d[\d,.’' ]*|[.,]\d+)(?:e[-+]?\d+)?\s*(?:[%)]|(?<=\d\d)-)?",
    re.I,
)
_DATE = compile_lazily(r"\d{4}-\d{1,2}-\d{1,2}(?:[ T].*)?|\d{1,2}[-/. ]\d{1,2}[-/. ]\d{2,4}(?: .*)?")
_YEAR = compile_lazily(r"(?:19|20)\d\d")


def text_of(cell: str | None) -> str:
    """Return a cell's text without blanks around it."""
    return cell.strip() if cell else ""


def strip_parent(column: str) -> str:
    """Return the name that a column has in its own sheet, by which it is judged: “Gastos › Importe” is an amount."""
    return column.rpartition(INSIDE)[2]


def where_filled(row: Cells) -> list[int]:
    """Return the columns in which a row has something."""
    return [column for column, cell in enumerate(row) if cell and not cell.isspace()]


def kind_of(cell: str | None) -> str:
    """Return text, number, year or date; "" for an empty cell."""
    text = text_of(cell)
    if not text:
        return ""
    if len(text) > 40:
        return "text"
    text = tidy_cell(text)
    if _YEAR.fullmatch(text):
        return "year"
    if _DATE.fullmatch(text):
        return "date"
    return "number" if _NUMBER.fullmatch(text) else "text"
