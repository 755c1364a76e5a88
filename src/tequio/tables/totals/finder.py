"""Finds the rows of a table that are totals of others: by INEGI's keys, by their words, and by their sums.

Keys and words are compared in SQL. For sums that nothing announces the rows are read in order; those of a long table
only if its ends or its greatest numbers show some, so that a table without totals costs little.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache, partial
from itertools import batched
from operator import call, itemgetter

import duckdb

from tequio.tables.engine import list_numbers
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import kind_of
from tequio.tables.totals import unproved, words
from tequio.tables.totals.blocks import CALLED, NAMED, Line, Stack, find_blocks
from tequio.tables.totals.cycles import find_in_rounds
from tequio.tables.totals.figures import LONGEST, Figures, Label, is_serial, read_figures, select_rest
from tequio.tables.totals.keys import find_by_keys
from tequio.tables.totals.labels import find_by_label, list_halves, list_labels
from tequio.tables.totals.near import doubt_near
from tequio.tables.totals.outline import find_by_indent

_SHORT, _LONGEST = 1_000, 1_000_000  # rows that are read unasked, and at all
_ALIKE = 50_000  # rows of a table in which those are told that are shaped as its totals
_END = 150  # rows at each end of a long table
_GREATEST, _SHARE = (
    1_000,
    0.3,
)  # so many rows of a long table, at most, hold so much of a column, if they are its totals
_BITS = 8  # of a sum among them that is worth reading all rows
_KEPT = 2_048  # cells of a column whose shape is remembered
_KEY = compile_lazily(r"[0-9][0-9. -]*")
_LETTER = compile_lazily(r"[A-Z][.)] ")
_ROUNDS = 3  # a total above may head subtotals below


def find_totals(
    connection: duckdb.DuckDBPyConnection,
    columns: Sequence[str],
    last: int,
    known: Collection[int] = (),
    few: Mapping[str, str] | None = None,
) -> tuple[list[int], list[int]]:
    """Return the rowids of the totals of the table `data`, and of the rows that may be; none is above `last`.

    Where some remain but no row stands out, the second list has only the total that the other rows exceed.
    """
    table = read_figures(connection, columns, last, few=few)
    if not table.amounts:
        return sorted(known), []
    called = unproved.read_called(table)
    found = {*known, *find_by_keys(table), *unproved.find_by_formula(called)}
    for column, label in list_labels(table):
        found |= find_by_label(table, column, label, found)
    for column, label in list_halves(table, found) if found and last <= _ALIKE else ():
        found |= find_by_label(table, column, label, found)
    summed, alike = find_in_rounds(table, found, _read_lines) if last <= _LONGEST else (set(), set())
    found |= summed
    found |= (summed := _find_by_sums(table, found))
    outlined = find_by_indent(table) - found if last <= _ALIKE else set()
    found |= outlined
    sure, doubted = unproved.judge_called(table, called, found)
    found |= sure
    if summed and (proved := _balance_totals(table, found, summed)):
        return sorted(proved), []
    doubted |= alike | unproved.doubt_blanks(table, found) | unproved.doubt_last(table)
    if (summed or known) and last <= _ALIKE:
        doubted |= unproved.doubt_alike(_read_lines(table, "true"), found - outlined)
    if last <= _SHORT:
        doubted |= doubt_near(_read_lines(replace(table, labels=()), select_rest(found)))
    return sorted(found), sorted(doubted - found or unproved.find_exceeded(table, called, found))


def _find_by_sums(table: Figures, known: set[int]) -> set[int]:
    last, found, lines = table.last, set(known), list[Line]()
    for _round in range(_ROUNDS if last <= _LONGEST else 0):
        if not (steps := (1, -1) if last <= _SHORT else _probe_ends(table, found) or _probe_greatest(table, found)):
            break
        lines = [one for one in lines or _read_lines(table, select_rest(found)) if one[0] not in found]
        if not (more := max((find_blocks(lines[::step]) for step in steps), key=itemgetter(0))[1]):
            break
        found |= more
    return found - known


def _balance_totals(table: Figures, found: set[int], summed: set[int]) -> set[int]:
    """Return the totals without which the rows add up to the greatest in several columns; nothing if they do not.

    One of the `summed` that is just what the rows lack is data, a sum by chance; so are all, if they are it together.
    """
    values = [f"coalesce({one.value}, 0)" for one in table.amounts if not one.is_rate]
    if len(values) < 2 or len(found) > _SHORT:
        return set()
    asked = f"SELECT rowid, {', '.join(values)} FROM data WHERE rowid IN (SELECT {list_numbers(found)})"
    totals = {rowid: amounts for rowid, *amounts in table.ask(asked)}
    (added,) = table.ask(f"SELECT {', '.join(f'sum({one})' for one in values)} FROM data WHERE {select_rest(found)}")
    grand = max(totals, key=lambda one: sum(totals[one]))
    stated = [at for at, one in enumerate(totals[grand]) if one]
    if len({added[at] for at in stated}) < 2:
        return set()
    for spare in (set(), *({one} for one in summed - {grand}), summed - {grand}):
        if all(totals[grand][at] == (added[at] or 0) + sum(totals[one][at] for one in spare) for at in stated):
            return found - spare
    return set()


def _probe_ends(table: Figures, found: Collection[int]) -> list[int]:
    """Return 1 if the first rows have totals below them, and -1 if the last have totals above."""
    rest = select_rest([one for one in found if not _END <= one <= table.last - _END])
    ends = {1: f"rowid < {_END} AND {rest}", -1: f"rowid > {table.last - _END} AND {rest}"}
    return [
        step
        for step, where in ends.items()
        if Stack(_read_lines(replace(table, labels=()), where)[::step], least=1).read()
        and find_blocks(_read_lines(table, where)[::step])[1]
    ]


def _probe_greatest(table: Figures, found: Collection[int]) -> list[int]:
    """Return the same of the greatest numbers of a column, with all rows between two of them added up as one."""
    rest, most = select_rest(found), min(_GREATEST, table.last // 20)
    values = ", ".join(f"{one.value} AS amount{at}" for at, one in enumerate(table.amounts))
    measures = ", ".join(f"sum(amount{at}), max(amount{at}, {most})" for at in range(len(table.amounts)))
    (measured,) = table.ask(f"SELECT {measures} FROM (SELECT {values} FROM data WHERE {rest})")
    for amount, (whole, greatest) in zip(table.amounts, batched(measured, 2, strict=True), strict=True):
        if not whole or sum(greatest) < _SHARE * whole:
            continue
        rows = f"(SELECT rowid AS id, {amount.value} AS amount FROM data WHERE {rest})"
        ids = [one for (one,) in table.ask(f"SELECT id FROM {rows} WHERE amount > {greatest[-1]}")]
        starts = list_numbers(sorted({0, *ids, *(one + 1 for one in ids)}))
        asked = f"SELECT since, sum(amount) FROM {rows} ASOF JOIN (SELECT {starts} AS since) ON id >= since GROUP BY 1"
        lines: list[Line] = [(since, str(since), (added or 0,)) for since, added in sorted(table.ask(asked))]
        if steps := [step for step in (1, -1) if any(one.bits >= _BITS for one in Stack(lines[::step]).read())]:
            return steps
    return []


def _read_lines(table: Figures, where: str) -> list[Line]:
    shapers = [lru_cache(_KEPT)(_choose_shaper(one)) for one in table.labels]
    cells = [
        *(f"left({one.cell}, {LONGEST})" for one in table.labels),
        *(f"coalesce({one.value}, 0)" for one in table.amounts),
    ]
    asked = table.connection.execute(f"SELECT rowid, {', '.join(cells)} FROM data WHERE {where}")
    nameless, lines = "|".join("-" * len(shapers)) or None, list[Line]()
    while rows := asked.fetchmany(10_000):
        for rowid, *row in rows:
            shape = sys.intern("|".join(map(call, shapers, row, strict=False)))
            lines.append((rowid, CALLED if shape == nameless else shape, tuple(row[len(shapers) :])))
    return sorted(lines)


def _choose_shaper(column: Label) -> Callable[[str | None], str]:
    """Return what tells a cell of a total from those of its rows, in a letter or two."""
    if column.called.startswith("nivel") and len(set(column.seen)) < 8:
        return lambda cell: (cell or "-").lower()
    has_keys = not is_serial(column.seen) and not all(kind_of(one) in ("year", "date") for one in column.seen)
    return partial(
        _tell_shape, has_keys=has_keys, has_letters=len({one[0] for one in column.seen if _LETTER.match(one)}) > 1
    )


def _tell_shape(cell: str | None, *, has_keys: bool, has_letters: bool) -> str:
    if not (text := (cell or "").lstrip()):
        return "-"
    if key := _KEY.match(text):
        return str(len(key[0].rstrip("0. -"))) if has_keys else ""
    if has_letters and _LETTER.match(text):
        return "A"
    if (label := words.fold_label(text)) in words.STATES:
        return f"{NAMED}s"
    if words.MAY_BE_TOTAL.fullmatch(label):
        return CALLED + NAMED * (label == words.PLACE) if re.fullmatch(words.WHOLE, label) else f"{NAMED}t"
    return f"{'u' if text.isupper() else 'l'}{len(cell or '') - len(text)}"
