"""One date that somebody typed into a field or a cell, read as it would be in a document."""

from __future__ import annotations

import re

from tequio.kit import when
from tequio.paper.text import Line, Passage
from tequio.planreader.dates import is_date, read_time
from tequio.planreader.notes import Notes

# "enero 15" is as likely a day as a year, and 99 is not 2099.
_UNSURE_YEAR = re.compile(r"^[a-z]+\.?,?\s+(?:[012]?\d|3[01])$|(?<!\d)[5-9]\d$", re.IGNORECASE)


class NoYear(ValueError):
    """A day or a month without its year."""


def read_when(text: str, *, is_end: bool = False) -> when.When:
    """Read 31/12/2024, 2024, ene-26 or "1 de abril de 2025"; `is_end`: a year or a quarter means its end.

    Raises ValueError for what a document would be doubted for, and for two dates: NoSuchDate and NoYear say why.
    """
    try:
        return when.read(text, is_end=is_end)
    except when.NoSuchDate:
        raise
    except ValueError:
        cell, notes = Passage((Line(1, text),)), Notes()
    start, end = read_time(cell, notes) if is_date(cell) else (None, None)
    if start and end and start.text != end.text:
        raise ValueError(text)
    doubts = {one.code for one in notes.findings}
    if "date-without-year" in doubts or (end and _UNSURE_YEAR.search(text)):
        raise NoYear(text)
    if doubts & {"date-unreadable", "date-month-first"}:
        raise when.NoSuchDate(text)
    day = end if is_end else start
    if doubts or not (day and day.on and day.precision and when.EARLIEST <= day.on.year <= when.LATEST):
        raise ValueError(text)
    return when.When(day.on, day.precision)
