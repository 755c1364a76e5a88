"""The column that marks totals is known by its name and type alone, so every copy of a version tells the same."""

from __future__ import annotations

import re
from collections.abc import Iterable

MARK = "es_total"
_MARKS = re.compile(rf"{MARK}(?:_[0-9]+)?")


def find_mark(types: Iterable[tuple[str, str]]) -> str:
    """Return the column that marks totals, of some names with their DuckDB types; "" if there is none."""
    return ["", *(name for name, kind in types if kind == "BOOLEAN" and _MARKS.fullmatch(name))][-1]
