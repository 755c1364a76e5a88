"""A table's grand total against the rows that count as data: whatever the search for totals missed shows here."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import batched
from math import sqrt
from typing import NamedTuple

import duckdb

from tequio.tables.engine import quote_name
from tequio.tables.reading.cells import Cells, kind_of, text_of
from tequio.tables.totals import unproved, words
from tequio.tables.totals.figures import ONE, Amount, read_figures, select_rest

_OFF = 0.01  # of a total, beyond what rounding explains
_WEIGHTS = 3  # times that a weighted mean may lie from the plain one
_AT_ONCE = 40  # columns
_MOST = 500  # rows called a total; more of them are a category


class Gap(NamedTuple):
    """The figure that a total states in a column, and what the rows add up to, in thousandths."""

    row: int
    column: str
    stated: int
    added: int


def list_called(
    connection: duckdb.DuckDBPyConnection, columns: Sequence[str], last: int, found: Collection[int]
) -> set[int]:
    """Return those of the totals among the rows that are called so, unless they are many."""
    called = unproved.read_called(read_figures(connection, columns, last)) if found else {}
    ids = {rowid for cells in called.values() for rowid in cells}.intersection(found)
    return ids if len(ids) <= _MOST else set()


def find_gap(
    connection: duckdb.DuckDBPyConnection,
    columns: Sequence[str],
    last: int,
    found: Collection[int],
    totals: Mapping[int, Cells],
    closing: Collection[int],
) -> Gap | None:
    """Return the first column whose rows, without the `found`, are far from the greatest of some `totals`.

    These are by their numbers in the file. One that is not `closing` must be called the whole, and no other alike.
    """
    names = {number: _name_row(cells) for number, cells in totals.items()}
    times = Counter(names.values())
    wholes = {one for one, name in names.items() if times[name] == 1 and unproved.names_whole(name)}
    wholes |= {one for one in closing if not names[one].startswith("sub")}
    gaps, means, agrees = list[Gap](), list[Gap](), False
    for amount in _list_amounts(connection, columns, last, [totals[one] for one in wholes]):
        cells = [text_of(row[columns.index(amount.name)]) for row in totals.values()]
        asked = f"SELECT coalesce({amount.value}, 0) FROM (SELECT unnest(?::VARCHAR[]) AS {quote_name(amount.name)})"
        stated = dict(zip(totals, (one for (one,) in connection.execute(asked, [cells]).fetchall()), strict=True))
        row = max(stated, key=lambda one: (abs(stated[one]), one in wholes))
        if row not in wholes or not (whole := stated[row]):
            continue
        rows = f"(SELECT {amount.value} AS one FROM data WHERE {select_rest(found)})"
        asked = f"SELECT sum(one), min(one), max(one), count(one), bool_and(one % {ONE} = 0) FROM {rows}"
        ((added, low, high, count, is_round),) = connection.execute(asked).fetchall()
        if not count or whole == count * ONE:
            continue
        slack = _OFF * abs(whole) + sqrt(count) * (ONE if is_round else ONE / 10)
        parts = sum(value for one, value in stated.items() if not names[one].startswith("sub"))
        is_last_part = abs(parts - 2 * whole) > slack  # else it is the sum of the other totals
        if any(abs(added - one) <= slack for one in (*(stated[at] for at in wholes), parts if is_last_part else whole)):
            agrees = True
        elif not low <= whole <= high:
            gaps.append(Gap(row, amount.name, whole, added))
        elif low >= 0 and not 1 / _WEIGHTS <= added / count / whole <= _WEIGHTS:
            means.append(Gap(row, amount.name, whole, added))
    return next(iter(gaps if gaps or agrees else means), None)


def _name_row(cells: Cells) -> str:
    texts = [words.fold_label(" ".join(text_of(one).split())) for one in cells if kind_of(one) == "text"]
    return next((one for one in texts if words.MAY_BE_TOTAL.fullmatch(one)), texts[0] if texts else "")


def _list_amounts(
    connection: duckdb.DuckDBPyConnection, columns: Sequence[str], last: int, rows: Sequence[Cells]
) -> Iterator[Amount]:
    """Yield the columns in which some rows have figures, but for keys and rates."""
    figured = [name for at, name in enumerate(columns) if any(kind_of(row[at]) in ("number", "year") for row in rows)]
    for some in batched(figured, _AT_ONCE, strict=False):
        yield from (one for one in read_figures(connection, some, last, most=_AT_ONCE).amounts if not one.is_rate)
