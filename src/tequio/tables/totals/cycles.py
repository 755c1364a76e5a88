"""Tables in which each thing has a round of rows: approved, changed and spent; men and women; one for each year.

A total is then a whole round, and each of its rows adds up those that stand at the same place in other rounds.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import pairwise
from operator import itemgetter

from tequio.tables.engine import list_numbers, quote_text
from tequio.tables.totals.blocks import Line, Stack, find_blocks
from tequio.tables.totals.figures import Figures
from tequio.tables.totals.unproved import doubt_alike

_SEEN = 600  # first rows, in which a round must come three times
_END = 300  # rounds at each end, in which some total must show
_TRIED, _LEVELS = 2, 3
_BITS = 20  # that the sums must tell: a table has many rounds to try


Reader = Callable[[Figures, str], list[Line]]  # gives the lines of a condition


def find_in_rounds(table: Figures, found: Collection[int], read: Reader) -> tuple[set[int], set[int]]:
    """Return the rows of the rounds that are totals of other rounds, and of those that are only shaped like them."""
    for where, heads, size in _list_rounds(table):
        firsts = [one for (one,) in table.ask(f"SELECT rowid FROM data WHERE {where} ORDER BY 1")]
        ends = dict(zip(firsts, [*(one - heads for one in firsts[1:]), table.last + 1], strict=True))
        firsts = [one for one in firsts if one not in found or ends[one] - 1 not in found]
        if len(firsts) < 3 or (len(firsts) > 2 * _END and not _probe_ends(table, firsts, heads, read)):
            continue
        lines, totals = _read_rounds(table, firsts, heads, read), set[int]()
        for _level in range(_LEVELS):
            left = [one for one in lines if one[0] not in totals]
            bits, more = max((find_blocks(left[::step]) for step in (1, -1)), key=itemgetter(0))
            if bits < _BITS:
                break
            totals |= more
        if totals:
            bare = " AND ".join(f"{one.value} IS NULL" for one in table.amounts)
            headings = {one - 1 for one in firsts if heads}  # they name their groups, and add up nothing
            rows = table.ask(f"SELECT rowid, {bare} FROM data")
            there = {one for one, is_bare in rows if not (is_bare and one in headings)}
            sure, alike = (
                {at for one in some for at in range(one - heads, min(ends[one], one - heads + size))} & there
                for some in (totals, doubt_alike(lines, totals))
            )
            return sure, alike
    return set(), set()


def _probe_ends(table: Figures, firsts: Sequence[int], heads: int, read: Reader) -> bool:
    return any(
        one.bits >= _BITS / 2
        for some, step in ((firsts[:_END], 1), (firsts[-_END:], -1))
        for one in Stack(_read_rounds(table, some, heads, read)[::step]).read()
    )


def _read_rounds(table: Figures, firsts: Sequence[int], heads: int, read: Reader) -> list[Line]:
    """Return a line for each round: the shape of its heading or first row, and the amounts of its first two."""
    ids = list_numbers({one + step for one in firsts for step in (-heads, 0, 1)})
    lines = {one[0]: one for one in read(table, f"rowid IN (SELECT {ids})")}
    return [
        (one, lines.get(one - heads, lines[one])[1], lines[one][2] + lines.get(one + 1, lines[one])[2])
        for one in firsts
    ]


def _list_rounds(table: Figures) -> Iterator[tuple[str, int, int]]:
    """Yield the condition of the rows that begin a round, the shortest first; whether a row heads it, and its size."""
    if not table.labels:
        return
    figured = " OR ".join(f"{one.value} <> 0" for one in table.amounts)
    cells = ", ".join(one.cell for one in table.labels)
    rows = sorted(table.ask(f"SELECT rowid, ({figured}) IS true, {cells} FROM data WHERE rowid < {_SEEN}"))
    wheres, places, whole = list[str](), list(range(len(rows))), 1
    for _tried in range(_TRIED):
        rounds = [
            (*one, column)
            for column in range(len(table.labels))
            if (one := _find_round([rows[at][column + 2] for at in places]))
        ]
        if not rounds:
            return
        size, said, column = min(rounds)
        whole *= size
        wheres.append(f"{table.labels[column].cell} = {quote_text(said)}")
        places = [at for at in places if rows[at][column + 2] == said]
        is_short = len(rows) < _SEEN and len(rows) - places[-1] == whole - 1  # the last round, by its heading
        is_headed = places[0] > 0 and (is_short or not any(rows[at - 1][1] for at in places))
        yield " AND ".join(wheres), int(is_headed), whole


def _find_round(cells: Sequence[str | None]) -> tuple[int, str] | None:
    """Return after how many rows a column says the same again, and what it says first."""
    for said in filter(None, cells[:3]):
        steps = [after - one for one, after in pairwise(at for at, one in enumerate(cells) if one == said)]
        if len(steps) > 1:
            ((size, times),) = Counter(steps).most_common(1)
            if size > 1 and times >= 0.9 * len(steps) and sum(steps) + 2 * size > 0.9 * len(cells):
                return size, said
    return None
