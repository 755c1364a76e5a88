"""Tables of open data as CSV (RFC 4180): how a value stands in a cell, the same in every file.

Nothing is an empty cell; yes and no are true and false; days and instants are ISO 8601; decimals have no exponent; the
parts of a list stand between vertical bars; no text can be a formula (kit.text.cell).
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from tequio.kit.event import json_value
from tequio.kit.text import cell

# The byte order mark: without it Excel reads UTF-8 in the code page of its machine, and every accent breaks.
MARK = "\ufeff"
_LISTS = (list, tuple)


def as_csv(names: Sequence[str], records: Iterable[Mapping[str, Any]]) -> str:
    """Write records under the names of their columns."""
    return rows_as_csv(names, ([record[name] for name in names] for record in records))


def rows_as_csv(header: Sequence[str], rows: Iterable[Iterable[Any]]) -> str:
    """Write rows under a header."""
    out = io.StringIO()
    writer = csv.writer(out)
    writer.writerow(header)
    writer.writerows([cell_value(value) for value in row] for row in rows)
    return out.getvalue()


def cell_value(value: Any) -> Any:
    """Return a value as its cell shows it, where words that look like a formula would be one."""
    if isinstance(value, str):
        return cell(str(value))
    return cell(plain_value(value)) if isinstance(value, _LISTS) else plain_value(value)


def plain_value(value: Any) -> Any:
    """Return a value as a cell shows it that can hold no formula."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, _LISTS):
        return "|".join([str(part if isinstance(part, str) else json_value(part)) for part in value])
    return value if isinstance(value, float) else json_value(value)
