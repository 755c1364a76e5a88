"""The few cells of a table that are worth a closer look, gathered in one pass.

A large regular expression costs milliseconds to compile and a fifth of a microsecond for each cell. So every cell meets
only one small expression, the hints of all kinds; numbers and short cells not even that; and a column of few different
cells is sifted by these. The shapes themselves are compiled only where a hint was seen.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple, Protocol

import duckdb

from tequio.tables.engine import quote_name, quote_text
from tequio.tables.personal.kinds import KINDS, NAME, Kind, Place

MOST_ROWS = 5  # numbers of rows that are told as examples
TRIAL = 2_000  # cells that show whether a column is one of serial numbers, or of things
_MANY = 5 * TRIAL
_SIFTED = quote_name("sifted  cells")
_AT_ONCE = 50  # columns in one statement
_SHORTEST = 6  # bytes, of the shortest e-mail address
_HINTS = list(dict.fromkeys(kind.hint for kind in KINDS if kind.unnamed))


class Few(Protocol):
    """The different cells of a column, as a check has gathered them."""

    @property
    def source(self) -> str:
        """Their table."""

    @property
    def times(self) -> str:
        """Its column of how many rows each stands for."""


@dataclass(frozen=True)
class Sought:
    """A column: its name, the SQL of its text, what its name says of each kind, and the kinds that it may hold."""

    name: str
    text: str
    places: Mapping[str, Place]
    kinds: Sequence[Kind]

    @property
    def is_named(self) -> bool:
        """Whether its name announces some kind, of which there is then no hint."""
        return any(self.places[kind.code].named for kind in self.kinds)

    @property
    def hints(self) -> tuple[str, ...]:
        """The hints of the kinds that it may hold unannounced."""
        unnamed = (kind for kind in self.kinds if kind.unnamed and not self.places[kind.code].named)
        return tuple(dict.fromkeys(kind.hint for kind in unnamed))


class Candidate(NamedTuple):
    """What has a kind's shape in some cells, how many they are, the first of them, and whether they hold only that.

    Where it stands for several that are alike, `later` are the first places of the next ones.
    """

    texts: list[str]
    cells: int
    place: int
    is_bare: bool
    later: Sequence[int] = ()


class Candidates(NamedTuple):
    """The candidates of a kind in a column, those within longer texts first; and how many cells were left over."""

    kind: Kind
    taken: list[Candidate]
    left: int


def select_rows(column: Sought, source: str, place: str, few: Few | None = None) -> str:
    """Return the SQL of a column's cells that are worth a look: text, how many times, first place."""
    where = _worth_sql(column)
    if few and not column.is_named:
        where = f"{column.text} IN (SELECT {column.text} FROM {few.source} WHERE {where})"
    return f"SELECT {column.text}, count(*), min({place}) FROM {source} WHERE {where} GROUP BY 1"


def select_few(column: Sought, few: Few) -> str:
    """Return the same of a column's different cells, of which no place is known; they meet the hints together."""
    return f"SELECT {column.text}, {few.times}, 0 FROM {few.source} WHERE strlen({column.text}) >= {_SHORTEST}"


def _worth_sql(column: Sought) -> str:
    """Unannounced, nothing is a number of less than a CLABE's 18 digits (but for +52…), nor a short amount."""
    text = column.text
    if column.is_named:
        return f"{text} <> ''"
    return (
        f"CASE WHEN strlen({text}) < {_SHORTEST} THEN false "
        f"WHEN strlen({text}) < 12 AND {text} >= '$' AND {text} < '%' THEN contains({text}, '@') "
        f"WHEN strlen({text}) < 18 AND {text} >= '-' AND {text} < ':' AND TRY_CAST({text} AS DOUBLE) IS NOT NULL "
        f"THEN false ELSE {_hinted_sql(text, _HINTS)} END"
    )


def _hinted_sql(text: str, hints: Sequence[str]) -> str:
    return f"regexp_matches({text}, {quote_text('|'.join(f'(?:{hint})' for hint in hints))})"


def find_candidates(
    connection: duckdb.DuckDBPyConnection,
    columns: Sequence[Sought],
    selects: Sequence[str],
    most: int,
    is_believed: Callable[[Sought, Candidates], bool],
) -> Iterator[tuple[Sought, Candidates]]:
    """Yield the candidates of each kind in each column, at most `most` different ones; `selects` give their cells."""
    for start in range(0, len(columns), _AT_ONCE):
        some = slice(start, start + _AT_ONCE)
        yield from _sift_columns(connection, columns[some], selects[some], most, is_believed)


def _sift_columns(
    connection: duckdb.DuckDBPyConnection,
    columns: Sequence[Sought],
    selects: Sequence[str],
    most: int,
    is_believed: Callable[[Sought, Candidates], bool],
) -> Iterator[tuple[Sought, Candidates]]:
    with _gather(connection, selects) as gathered:
        hinted = _find_hints(connection, columns) if gathered else {}
        for kind in KINDS if gathered else ():
            sought = [(at, one) for at, one in enumerate(columns) if kind in one.kinds]
            named = [f"at_ = {at}" for at, one in sought if one.places[kind.code].named]
            unnamed = [
                _thin_sql(connection, kind, at, hinted[at, kind.hint], partial(is_believed, one))
                for at, one in sought
                if kind.unnamed and (at, kind.hint) in hinted and not one.places[kind.code].named
            ]
            for shape, among in ((kind.named, named), (kind.unnamed, unnamed)):
                bound = most if gathered > most else None
                found = _extract(connection, kind, shape, " OR ".join(among), bound) if among else {}
                yield from ((columns[at], one) for at, one in found.items())


def _thin_sql(
    connection: duckdb.DuckDBPyConnection, kind: Kind, at: int, cells: int, is_believed: Callable[[Candidates], bool]
) -> str:
    """Return which cells of a column to judge: not thousands of serial numbers or of things, if a trial shows it.

    What stands within a longer text, or behind a word that announces it, is never left out.
    """
    every = f"at_ = {at}"
    if not kind.steady or cells <= _MANY:
        return every
    bare = f"regexp_full_match(text, {quote_text(kind.unnamed)})"
    if kind is not NAME:
        bare += " AND (text < ':' OR NOT contains(text, ' '))"
    trial = f"{every} AND hash(rowid) % {cells // TRIAL} = 0 AND {bare}"
    tried = _extract(connection, kind, kind.unnamed, trial).get(at)
    if tried is None or len(tried.taken) < TRIAL // 10 or is_believed(tried):
        return every
    return f"({every} AND NOT ({bare}))"


def _find_hints(connection: duckdb.DuckDBPyConnection, columns: Sequence[Sought]) -> dict[tuple[int, str], int]:
    """Return how many cells of which column hold which hint, if any do, apart from what the column's name announces."""
    alike: dict[tuple[str, ...], list[str]] = {}
    for at, one in enumerate(columns):
        alike.setdefault(one.hints, []).append(str(at))
    whens = " ".join(f"WHEN at_ IN ({', '.join(ats)}) THEN {_hinted_sql('text', some)}" for some, ats in alike.items())
    seen = ", ".join(f"count_if(regexp_matches(text, {quote_text(hint)}))" for hint in _HINTS)
    found = connection.execute(f"SELECT at_, {seen} FROM {_SIFTED} WHERE CASE {whens} END GROUP BY 1")
    return {(at, hint): n for at, *counts in found.fetchall() for hint, n in zip(_HINTS, counts, strict=True) if n}


@contextmanager
def _gather(connection: duckdb.DuckDBPyConnection, selects: Sequence[str]) -> Iterator[int]:
    """Hold the cells in a table for as long as the block lasts, and say how many they are."""
    cells = " UNION ALL ".join(f"SELECT {at}, * FROM ({select})" for at, select in enumerate(selects))
    ((gathered,),) = connection.execute(
        f"CREATE OR REPLACE TEMP TABLE {_SIFTED} AS FROM ({cells}) AS cells(at_, text, times, place)"
    ).fetchall()
    try:
        yield gathered
    finally:
        with suppress(duckdb.Error):  # what interrupted the search is what is told
            connection.execute(f"DROP TABLE {_SIFTED}")


def _extract(
    connection: duckdb.DuckDBPyConnection, kind: Kind, shape: str, where: str, most: int | None = None
) -> dict[int, Candidates]:
    """Take out every different set of candidates that a cell holds, in all columns where a kind has this shape.

    Of each column come the first `most`, and those as one that differ in nothing that their verdict depends on.
    """
    cells, pattern = f"FROM {_SIFTED} WHERE ({where})", quote_text(shape)
    if not connection.execute(f"SELECT 1 {cells} AND regexp_matches(text, {pattern}) LIMIT 1").fetchall():
        return {}  # as with most hints, and sooner planned than the search
    alike, places = ", ".join(map(quote_text, kind.alike or ())), ""
    if alike:  # thousands of cells that hold nothing else are a handful
        text = f"CASE WHEN regexp_full_match(text, {pattern}) THEN regexp_replace(text, {alike}) ELSE text END"
        cells = (
            f"FROM (SELECT at_, {text} AS text, sum(times) AS times, min(place) AS place, "
            f"min(place, {MOST_ROWS}) AS places {cells} GROUP BY 1, 2)"
        )
        places = ", flatten(list(places)) AS places"
    # Through `unnest`, or the filter would be pushed down and search each cell once more.
    search = f"unnest([regexp_extract_all(text, {pattern})])"
    asked = (
        "SELECT at_, found, sum(times)::BIGINT AS cells, min(place) AS place, bool_and(found[1] = text) AS bare"
        f"{places} FROM (SELECT *, {search} AS found {cells}) WHERE len(found) > 0 GROUP BY at_, found"
    )
    order, all_ = "bare, place, found[1]", "0"
    if most is not None:
        asked = (
            f"SELECT *, sum(cells) OVER (PARTITION BY at_)::BIGINT AS all_ FROM ({asked}) "
            f"QUALIFY row_number() OVER (PARTITION BY at_ ORDER BY {order}) <= {max(1, int(most))}"
        )
        all_ = "all_"
    if alike:
        plain = f"list_transform(found, lambda one: regexp_replace(one, {alike}))"
        asked = (
            f"SELECT at_, any_value({all_}), {plain}, sum(cells)::BIGINT, min(place), bare, "
            f"list_sort(flatten(list(places)))[2:{MOST_ROWS}] FROM ({asked}) GROUP BY 1, 3, 6 ORDER BY 1, 6, 5, 3"
        )
    else:
        asked = f"SELECT at_, {all_}, found, cells, place, bare FROM ({asked}) ORDER BY at_, {order}"
    found = {}
    for (at, count), rows in groupby(connection.execute(asked).fetchall(), key=itemgetter(0, 1)):
        taken = [Candidate(*row[2:]) for row in rows]
        found[at] = Candidates(kind, taken, count and count - sum(one.cells for one in taken))
    return found
