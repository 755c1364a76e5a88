"""A stranger's file as the cells of its sheets, within limits."""

from __future__ import annotations

import hashlib
from collections import Counter
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO

from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.kit.text import tidy
from tequio.observatory.history import vocab
from tequio.observatory.history.imports.cells import shorten_cell
from tequio.tables.limits import SPARING, Unreadable
from tequio.tables.reading.grid import Grid
from tequio.tables.reading.raw import BROKEN, read_cells

Line = tuple[int, list[str]]  # the number that a spreadsheet shows, and the cells
Book = dict[str, list[Line]]  # by the name of each sheet

_BYTES = vocab.MOST_MEGABYTES * 1_000_000
_LIMITS = replace(SPARING, most_unpacked=4 * _BYTES, most_cells=vocab.MOST_CELLS)


def describe_limits() -> str:
    """Say how much a file may hold."""
    return _("At most %(size)s MB, %(rows)s rows, %(columns)s columns, %(cells)s cells and %(sheets)s sheets.") % {
        "size": vocab.MOST_MEGABYTES,
        "rows": f"{vocab.MOST_ROWS:,}",
        "columns": vocab.MOST_COLUMNS,
        "cells": f"{vocab.MOST_CELLS:,}",
        "sheets": vocab.MOST_SHEETS,
    }


def open_book(file: IO[bytes]) -> tuple[Book, str]:
    """Return the visible sheets that hold rows, and the SHA-256 of the file. Raises Refused."""
    data = file.read(_BYTES + 1)
    book: Book = {}
    spent: Counter[str] = Counter()
    _hold_limit(len(data), _BYTES)
    with TemporaryDirectory() as folder:
        path = Path(folder) / "source"
        path.write_bytes(data)
        try:
            for tab, grid in read_cells(path, scratch=path.parent, limits=_LIMITS):
                _hold_limit(tab.number, vocab.MOST_SHEETS)
                if not tab.is_hidden and len(lines := _take_lines(grid, spent)) > 1:
                    name = tidy(tab.name)[:90]
                    book[f"{name} ({tab.number})" if name in book else name] = lines
        except Unreadable as refusal:
            raise Refused("", refusal.say(translation)) from None
    if not book:
        raise Refused("", _("The file holds no table. It needs a row of headings, and commitments below it."))
    return book, hashlib.sha256(data).hexdigest()


def _hold_limit(count: int, most: int) -> None:
    if count > most:
        raise Refused("", _("The file is too large: divide it into several sources.") + " " + describe_limits())


def _take_lines(grid: Grid, spent: Counter[str]) -> list[Line]:
    lines = []
    for number, row in grid:
        width = max(row, default=0) + 1
        _hold_limit(width, vocab.MOST_COLUMNS)
        cells = [_tidy_cell(row.get(at, "")) for at in range(width)]
        spent.update(rows=1, cells=width, letters=sum(map(len, cells)))
        _hold_limit(spent["rows"], vocab.MOST_ROWS + vocab.TOP_ROWS)
        _hold_limit(spent["cells"], vocab.MOST_CELLS)
        _hold_limit(spent["letters"], _BYTES)
        if any(cells):
            lines.append((number, cells))
    return lines


def _tidy_cell(text: str) -> str:
    if text in ("", "0", "1", BROKEN):
        return text
    return tidy(shorten_cell(text, vocab.LONGEST_CELL).replace("\u200b", "").replace("\ufeff", ""))
