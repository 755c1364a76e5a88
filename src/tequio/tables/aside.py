"""Finds the rows that go from the table `data` to the table `aside`, says which they are, and moves them.

What they are is told by reading/body.py; here the rows are found for it, in one look at the first two columns.
"""

from __future__ import annotations

import bisect
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

import duckdb

from tequio.kit.tongue import Says, ngettext
from tequio.tables.engine import list_numbers, quote_name, quote_text
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, error, note, warning
from tequio.tables.reading import ending
from tequio.tables.reading.body import END, RULE, Body
from tequio.tables.reading.likeness import row_text
from tequio.tables.reading.sheet import Row
from tequio.tables.totals.choice import Totals, tell_doubted, tell_exceeded, tell_totals

_MOST_SUSPECTS = 10_000  # of each sort: more of them are what the table is like
_MOST_CELLS = 400_000  # of them that are fetched
_LONGEST = 1_000  # characters of a long row that a finding shows
_SAYS: Mapping[str, Says] = {
    "header-repeated": ngettext(
        "1 row repeats the header. It was taken out of the data: delete it in the file.",
        "%(n)s rows repeat the header. They were taken out of the data: delete them in the file.",
    ),
    "comment-rows": ngettext(
        "1 row is a comment: it begins with “#”. It was taken out of the data.",
        "%(n)s rows are comments: they begin with “#”. They were taken out of the data.",
    ),
    "rule-rows": ngettext(
        "1 row is a line of dashes or other signs. It was taken out of the data.",
        "%(n)s rows are lines of dashes or other signs. They were taken out of the data.",
    ),
    "units-row": ngettext(
        "1 row below the header tells units, formats or other names. It was taken out of the data: say them in the "
        "names of the columns.",
        "%(n)s rows below the header tell units, formats or other names. They were taken out of the data: say them in "
        "the names of the columns.",
    ),
    "subtotal-rows": ngettext(
        "1 row is a subtotal: it adds up the rows above it. It was taken out of the data.",
        "%(n)s rows are subtotals: they add up the rows above them. They were taken out of the data.",
    ),
    "mean-row": ngettext(
        "1 row at the end is the mean of the rows above it. It was taken out of the data.",
        "%(n)s rows at the end sum up the rows above them, as their mean does. They were taken out of the data.",
    ),
    "section-row": ngettext(
        "1 row is the heading of a section. It was taken out of the data: write what it says in a column of its own.",
        "%(n)s rows are headings of sections. They were taken out of the data: write what they say in a column of its "
        "own.",
    ),
    "lone-rows": ngettext(
        "1 row has one cell only, and may be the heading of a section. It stays in the data: look whether it is.",
        "%(n)s rows have one cell only, and may be headings of sections. They stay in the data: look whether they are.",
    ),
}
_SECOND = ngettext(
    "A second table begins in row %(row)s. Its row was set aside: put each table in a file or sheet of its own.",
    "A second table begins in row %(row)s. Its %(n)s rows were set aside: put each table in a file or sheet of its "
    "own.",
)


@dataclass
class Held:
    """The rows below a header: those of `data`, and the `long` ones that did not fit in it.

    The first row of `data` is row `first` of the file, and `gaps` are the numbers that none of its rows has.
    """

    connection: duckdb.DuckDBPyConnection
    columns: Sequence[str]
    first: int
    gaps: Sequence[int]
    number: Callable[[int], int]
    long: Sequence[Row]
    last: int  # no row of `data` has a greater rowid

    def between(self, start: int, stop: int, most: int, *, from_end: bool = False) -> list[Row]:
        """Return the first, or the last, rows from one number to before another, in their order."""
        low, high = self._rowid(start), min(self._rowid(stop), self.last + 1)
        rows: list[Row] = []
        step = most + 1  # `last` may lie one beyond the last row
        while low < high and len(rows) < most:  # more than once only where blank rows were deleted
            begin, end = (max(low, high - step), high) if from_end else (low, min(high, low + step))
            order = "DESC" if from_end else "ASC"
            # First their ids alone: to sort whole rows takes memory for every column.
            asked = f"SELECT rowid FROM data WHERE rowid >= {begin} AND rowid < {end} ORDER BY 1 {order} LIMIT {most}"
            if ids := [rowid for (rowid,) in self.connection.execute(asked).fetchall()]:
                rows += self._rows_where(f"rowid BETWEEN {min(ids)} AND {max(ids)}")
            low, high, step = (low, begin, step * 8) if from_end else (end, high, step * 8)
        low, high = (bisect.bisect_left(self.long, one, key=lambda row: row[0]) for one in (start, stop))
        rows += self.long[max(low, high - most) : high] if from_end else self.long[low : min(high, low + most)]
        rows.sort(key=lambda row: row[0])
        return rows[-most:] if from_end else rows[:most]

    def suspects(self, first: str, second: Collection[str]) -> list[Row]:
        """Return the rows of one cell, and those that begin with a pattern or have some words in their second cell."""
        one, two, *others = map(quote_name, self.columns)
        lone = " AND ".join([f"({one} IS NULL OR {two} IS NULL)", *(f"{other} IS NULL" for other in others)])
        starts = [f"regexp_matches(coalesce({one}, {two}), {quote_text(first)})"]
        if not any(map(str.isdigit, one + two)):  # then neither a header nor a total begins with a digit
            starts = [f"CASE WHEN {one} >= '0' AND {one} < ':' THEN false ELSE {starts[0]} END"]
        said = " OR ".join(f"starts_with({two}, {quote_text(word)})" for word in second)
        starts += [f"CASE WHEN {two} >= {quote_text(min(second))} THEN {said} END"] if second else []
        if others:
            rule = f"regexp_full_match(trim(coalesce({', '.join(others)})), '{RULE}')"
            starts.append(f"CASE WHEN {one} IS NULL AND {two} IS NULL THEN {rule} END")
        most = min(_MOST_SUSPECTS, _MOST_CELLS // len(self.columns))
        found = {
            rowid
            for where in (lone, " OR ".join(starts))
            for (rowid,) in self.connection.execute(f"SELECT rowid FROM data WHERE {where} LIMIT {most}").fetchall()
        }
        rows = self._rows_where(f"rowid IN (SELECT {list_numbers(found)})") if found else []
        comments = [row for row in self.long if (row[1][0] or "").startswith("#")]
        return sorted([*rows, *comments], key=lambda row: row[0])

    def find_words(self, column: int, most: int) -> list[Row]:
        """Return the first rows whose cell in a column begins with a letter; of those that say the same, one."""
        name = quote_name(self.columns[column])
        asked = f"SELECT min(rowid) FROM data WHERE {name} >= 'A' GROUP BY {name} ORDER BY 1 LIMIT {most}"
        ids = [rowid for (rowid,) in self.connection.execute(asked).fetchall()]
        return sorted(self._rows_where(f"rowid IN (SELECT {list_numbers(ids)})"), key=lambda row: row[0]) if ids else []

    def add_up(self, column: int, point: str, without: Collection[int]) -> tuple[float, float, float]:
        """Return the greatest number of a column, their sum, and that of the rows whose first cell is filled."""
        amounts = self._select_amounts(column, point, without)
        asked = f"SELECT max(amount), sum(amount), sum(amount) FILTER (is_keyed) FROM ({amounts})"
        ((most, whole, keyed),) = self.connection.execute(asked).fetchall()
        return most or 0.0, whole or 0.0, keyed or 0.0

    def average(self, column: int, point: str, without: Collection[int]) -> float | None:
        """Return the mean of the numbers of a column; None if it has fewer than two."""
        asked = f"SELECT avg(amount), count(amount) FROM ({self._select_amounts(column, point, without)})"
        ((mean, count),) = self.connection.execute(asked).fetchall()
        return mean if count > 1 else None

    def _select_amounts(self, column: int, point: str, without: Collection[int]) -> str:
        digits = f"regexp_replace({quote_name(self.columns[column])}, '[^-0-9{point}]', '', 'g')"
        ids = [self._rowid(number) for number in set(without) - set(dict(self.long))]
        return (
            f"SELECT try_cast(replace({digits}, ',', '.') AS DOUBLE) AS amount, "
            f"trim({quote_name(self.columns[0])}) <> '' AS is_keyed "
            f"FROM data WHERE rowid NOT IN (SELECT {list_numbers(ids)})"
        )

    def list_findings(self, body: Body) -> list[Finding]:
        """Return what is to be said of the rows that are no data, while they are still in the table."""
        findings = [_finding(code, _SAYS[code], rows, len(rows)).as_loss() for code, rows in body.parts.items()]
        findings += (_finding(code, _SAYS[code], rows, len(rows)) for code, rows in body.doubts.items() if rows)
        findings += ending.tail_findings(body.tail, body.end)
        if body.second != END:
            rows = self.between(body.second, END, MOST_EXAMPLES)
            below = f"SELECT count(*) FROM data WHERE rowid >= {self._rowid(body.second)}"
            ((count,),) = self.connection.execute(below).fetchall()
            count += sum(number >= body.second for number, _cells in self.long)
            findings.append(_finding("second-table", _SECOND, rows, count, row=body.second).as_loss())
        return findings

    def find_totals(
        self, choice: Totals, known: Collection[int], said: Sequence[Finding] | None, few: Mapping[str, str] | None
    ) -> tuple[list[int], list[Finding]]:
        """Return the rowids of the totals among the rows that are left, with the `known`, and what is said of them.

        What was `said` names the totals that were set aside; with None, the rows are compared with no grand total.
        """
        from tequio.tables.totals.finder import find_totals

        ids, doubted = find_totals(self.connection, self.columns, self.last, known, few)
        told = [tell_totals(choice, len(ids), self._show_first(ids))] if ids else []
        if choice is Totals.DATA:
            return ids, told
        exceeded = [one for one in doubted[:1] if one in ids]
        if doubted and not exceeded:
            told.append(tell_doubted(len(doubted), self._show_first(doubted)))
        return ids, told if said is None else told + self._compare_grand(ids, exceeded, said)

    def _compare_grand(self, ids: Sequence[int], exceeded: Sequence[int], said: Sequence[Finding]) -> list[Finding]:
        from tequio.tables.totals import grand

        codes = {at.row: one.code for one in said if one.code in ("totals-row", "subtotal-rows") for at in one.examples}
        if not ids and not codes:
            return []
        called = grand.list_called(self.connection, self.columns, self.last, ids)
        rows = self._rows_where(f"rowid IN (SELECT {list_numbers(called)})")
        rows += self.connection.execute(f"FROM aside WHERE number IN (SELECT {list_numbers(codes)})").fetchall()
        totals = {number: [*cells, *[None] * len(self.columns)] for number, cells in rows}
        closing = [*(one for one in totals if codes.get(one) == "totals-row"), *map(self.number, exceeded)]
        gap = grand.find_gap(self.connection, self.columns, self.last, ids, totals, closing)
        return [tell_exceeded([Example(gap.row, row_text(totals[gap.row]))], *gap[1:])] if gap else []

    def _show_first(self, ids: Sequence[int]) -> list[Example]:
        rows = self._rows_where(f"rowid IN (SELECT {list_numbers(ids[:MOST_EXAMPLES])})")
        return [Example(number, row_text(cells)) for number, cells in sorted(rows, key=lambda row: row[0])]

    def move_aside(self, where: str) -> int:
        """Move some rows from `data` to `aside`, and return how many they are."""
        moving = f"INSERT INTO aside {self.select_numbered(where)}; DELETE FROM data WHERE {where}"
        return int(self.connection.execute(moving).fetchall()[0][0])

    def where_aside(self, body: Body) -> str:
        """Return the condition that holds of the rows of `data` that are no data; "" if there are none."""
        ids = [self._rowid(number) for number in body.numbers - set(dict(self.long))]
        wheres = [f"rowid IN (SELECT {list_numbers(ids)})"] if ids else []
        if body.second != END:
            wheres.append(f"rowid >= {self._rowid(body.second)}")
        return " OR ".join(wheres)

    def select_numbered(self, where: str) -> str:
        """Return the query of some rows as `aside` has them: their numbers in the file, and their cells in a list."""
        cells = ", ".join(map(quote_name, self.columns))
        # From which rowid on how many gaps lie above.
        steps = {0: 0} | {gap - self.first - passed: passed + 1 for passed, gap in enumerate(self.gaps)}
        return (
            f"SELECT {self.first} + place + passed, cells "
            f"FROM (SELECT rowid AS place, [{cells}] AS cells FROM data WHERE {where}) "
            f"ASOF JOIN (SELECT {list_numbers(steps)} AS step, {list_numbers(steps.values())} AS passed) "
            "ON place >= step"
        )

    def _rowid(self, number: int) -> int:
        """Return the rowid of a row or, if it is not in the table, of the next."""
        return max(0, number - self.first - bisect.bisect_left(self.gaps, number))

    def _rows_where(self, where: str) -> list[Row]:
        found = self.connection.execute(f"SELECT rowid, * FROM data WHERE {where}").fetchall()
        return [(self.number(rowid), cells) for rowid, *cells in found]


def _finding(code: str, says: Says, rows: Sequence[Row], count: int, **values: int) -> Finding:
    at = [Example(number, row_text(cells)) for number, cells in rows[:MOST_EXAMPLES]]
    return warning(code, says, count=count, column="", at=at, **values)


def blank_findings(numbers: Sequence[int]) -> list[Finding]:
    """Say which rows were blank."""
    says = ngettext("1 row is blank. It was left out.", "%(n)s rows are blank. They were left out.")
    return [note("blank-rows", says, count=len(numbers), at=map(Example, numbers))] if numbers else []


def short_findings(numbers: Sequence[int]) -> list[Finding]:
    """Say which rows lacked cells."""
    says = ngettext(
        "1 row has fewer cells than the header has columns. What is missing was left empty.",
        "%(n)s rows have fewer cells than the header has columns. What is missing was left empty.",
    )
    return (
        [warning("short-rows", says, count=len(numbers), at=map(Example, numbers[:MOST_EXAMPLES]))] if numbers else []
    )


def long_findings(aside: Sequence[Row], width: int) -> list[Finding]:
    """Say which rows had more cells than the header."""
    at = (Example(number, _row_text(cells)) for number, cells in aside[:MOST_EXAMPLES])
    return [count_long(len(aside), width, at)] if aside else []


def count_long(count: int, width: int, at: Iterable[Example] = ()) -> Finding:
    """Say how many rows had more cells than the header."""
    says = ngettext(
        "1 row has more cells than the header, which has %(width)s. It was set aside: mend it in the file.",
        "%(n)s rows have more cells than the header, which has %(width)s. They were set aside: mend them in the file.",
    )
    return error("long-rows", says, count=count, at=at, width=width).as_loss()


def _row_text(cells: Sequence[str | None]) -> str:
    whole = " | ".join(cell or "" for cell in cells)
    return whole if len(whole) <= _LONGEST else f"{whole[:_LONGEST]}…"
