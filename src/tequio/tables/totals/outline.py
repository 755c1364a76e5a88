"""Totals of an outline: a row is the sum of those below it that are indented one step further."""

from __future__ import annotations

from operator import add

from tequio.tables.totals.figures import Figures


def find_by_indent(table: Figures) -> set[int]:
    """Return the rows that the next level adds up to, in all their amounts but rates."""
    name = next((one.cell for one in table.labels if one.is_indented), "")
    values = [f"coalesce({one.value}, 0)" for one in table.amounts if not one.is_rate]
    if not name or not values:
        return set()
    indent = f"length({name}) - length(ltrim({name}, ' \u00a0'))"
    found, below = set(), list[tuple[int, list[int]]]()
    asked = f"SELECT rowid, coalesce({indent}, 0), {', '.join(values)} FROM data ORDER BY 1 DESC"
    for rowid, depth, *amounts in table.ask(asked):
        added, parts = [0] * len(amounts), 0
        while below and below[-1][0] > depth:
            added, parts = list(map(add, added, below.pop()[1], strict=True)), parts + 1
        if not any(amounts):
            amounts = added  # a heading
        elif parts and all(abs(one - other) < parts for one, other in zip(amounts, added, strict=True)):
            found.add(rowid)
        below.append((depth, amounts))
    return found
