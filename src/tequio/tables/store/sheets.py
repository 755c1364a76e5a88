"""The sheets of a workbook, as its report offers them: to choose one, or to join those of one table."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

from tequio.tables.loading import Loaded
from tequio.tables.reading.sipot import CHILD_SHEET
from tequio.tables.reading.workbook import Book


def tell_joining(file: Path, table: Loaded, sheets: list[str], *, is_chosen: bool) -> dict[str, list[str]]:
    """Tell the sheets that are `joined` in a table, or else the `parts` that could be."""
    if origins := table.origins:
        held = {*origins.sheets, *(sheet for sheet, _numbers in origins.beside.values())}
        return {"joined": [one for one in sheets if one in held]}
    if len(sheets) < 2:
        return {}
    with closing(Book(file)) as book:
        parts = [tab.name for tab in book.survey.find_parts()]
    if len(parts) < 2 and is_chosen and table.about is not None and any(map(CHILD_SHEET.fullmatch, sheets)):
        parts += filter(CHILD_SHEET.fullmatch, sheets)
    return {"parts": parts} if len(parts) > 1 else {}
