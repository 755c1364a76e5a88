"""The rows that a site answers as JSON, cell by cell beside the CSV that its record cites."""

from __future__ import annotations

import csv
import io
import json
import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import zip_longest
from typing import Any, NamedTuple

_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]{1,3})?", re.ASCII)
_FRACTION = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+?)0*", re.ASCII)
_WORDS = {None: "", True: "true", False: "false"}


class Cell(NamedTuple):
    """Where two tables part, and what each has there. The names of the columns are row 1."""

    row: int
    column: str
    recorded: str
    shown: str


def find_other_cell(cited: bytes, answer: bytes) -> Cell | None:
    """Return the first cell in which an answer is not the cited CSV. What is no table differs in the first."""
    csv.field_size_limit(max(csv.field_size_limit(), len(cited)))
    recorded = (row or [""] for row in csv.reader(io.StringIO(cited.decode("utf-8", "replace"), newline="")))
    names: list[str] = []
    lacking: list[str] = []
    for number, (was, now) in enumerate(zip_longest(recorded, _read_answer(answer), fillvalue=lacking), start=1):
        names = names or was
        for place, (one, other) in enumerate(zip_longest(was, now) if was != now else ()):
            if one is None or other is None or (one != other and _read_cell(one) != _read_cell(other)):
                return Cell(number, "".join(names[place : place + 1]), one or "", other or "")
    return None


def _read_answer(answer: bytes) -> Iterator[list[str]]:
    """Yield the names and the rows of a list of objects, or of `columns` and `rows`; numbers as they are written."""
    try:
        found = json.loads(answer, parse_int=str, parse_float=str)
        if isinstance(found, list):
            names = list(found[0])
            rows: Any = (list(one.values()) if list(one) == names else [] for one in found)
        else:
            names, rows = [one["name"] for one in found["columns"]], found["rows"]
        yield _write_cells(names)
        yield from map(_write_cells, rows)
    except ValueError, RecursionError, LookupError, TypeError, AttributeError:
        yield [""]


def _write_cells(row: Sequence[Any]) -> list[str]:
    return [one if isinstance(one, str) else _WORDS[one] for one in row]


def _read_cell(text: str) -> Decimal | str:
    """Return what two programs write differently and mean alike: 1.5 and 1.50, a fraction of a second."""
    if _NUMBER.fullmatch(text):
        return Decimal(text)
    return found[1] if (found := _FRACTION.fullmatch(text)) else text
