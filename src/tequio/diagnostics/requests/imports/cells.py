"""What one cell of a register says: a folio, a day, or nothing."""

from __future__ import annotations

import re
from datetime import date
from functools import lru_cache

from tequio.diagnostics.requests.vocab import FIRST_YEAR, Cause, Failure
from tequio.diagnostics.vocab import LONGEST_LINE
from tequio.kit.month import Precision
from tequio.kit.serial import DATE, as_iso
from tequio.kit.words import split_words
from tequio.planreader.single_date import read_when
from tequio.tables.kinds.days import SERIAL
from tequio.tables.kinds.words import is_error, is_missing

_HOUR = re.compile(r"[T ,]+\d{1,2}:\d\d.*")
_MONTH_FIRST = re.compile(r"(0?[1-9]|1[0-2])[/.-](1[3-9]|2\d|3[01])[/.-](\d\d){1,2}")
_YEAR_FIRST = re.compile(r"^(\d{4})[/.]?(\d\d)[/.]?(\d\d)$")
_ROUNDED = re.compile(r"\d([.,]\d+)?[eE]\+\d+")
_NO_DECIMALS = re.compile(r"[.,]0{1,2}$")
# What offices write in a cell that they leave for later, besides the words of any table.
_FILLER = re.compile(
    r"[\W_0x]*|9+\W99\W9+|s\W*n\W*|sin (folio|n[uú]mero|asignar)|pendiente|ningun[ao]|por \w+[aei]r", re.I
)
_LONGEST_FILLER = 30


class Unfit(Exception):
    """A file of which nothing is taken. It says why by a code, for the engine's own sentences may quote the file."""

    def __init__(self, failure: Failure) -> None:
        super().__init__(failure.value)
        self.failure = failure


def has_value(cell: str) -> bool:
    """Tell whether a cell holds more than a placeholder: N/A, a dash, 00/00/0000."""
    return len(cell) > _LONGEST_FILLER or not _is_filler(cell)


def is_usable(field: str, cell: str) -> bool:
    """Tell whether a cell can be taken for a field."""
    if field == "folio":
        return has_value(cell) and not isinstance(read_folio(cell), Cause)
    if field == "day":
        return (read_day(cell) or date.min).year >= FIRST_YEAR
    return has_value(cell) and any(map(str.isalpha, cell))


def read_folio(cell: str) -> str | Cause:
    """Return what the spellings of a folio have in common, or why it is none."""
    folio = "".join(split_words(_NO_DECIMALS.sub("", cell[:LONGEST_LINE]))).lstrip("0")
    if set(folio).isdisjoint("123456789"):  # also N/A and #DIV/0!
        return Cause.FOLIO
    return Cause.ROUNDED if _ROUNDED.fullmatch(cell) else folio


def read_day(cell: str) -> date | None:
    """Return the day of a cell, without its hour. Raises Unfit if the month stands first."""
    return _read_request_day(_HOUR.sub("", cell[:60]))


@lru_cache(maxsize=256)
def _is_filler(cell: str) -> bool:
    return bool(_FILLER.fullmatch(cell)) or is_missing(cell) or is_error(cell)


@lru_cache(maxsize=8192)
def _read_request_day(text: str) -> date | None:
    if _MONTH_FIRST.fullmatch(text):  # then 03/04 of the same file is not what it seems
        raise Unfit(Failure.MONTH_FIRST)
    if re.fullmatch(SERIAL, text):
        text = as_iso(text[:5], DATE) or text
    try:
        found = read_when(_YEAR_FIRST.sub(r"\1-\2-\3", text))
    except ValueError:
        return None
    return found.on if found.precision == Precision.DAY else None
