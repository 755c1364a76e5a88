"""The rules in this process, on DuckDB."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache, cached_property
from threading import local
from typing import Any

import duckdb

from tequio.tables.engine import quote_name
from tequio.tables.kinds.reading import Reading
from tequio.tables.rules.duck import DuckDB
from tequio.tables.rules.engine import Catalogue
from tequio.tables.rules.language import Language, Odd
from tequio.tables.rules.scan import CELL, ROW, TIMES, VALUE, Scan

_SAMPLE = 5_000  # rows, of the whole table, that tell which columns have few different cells
_STRETCHES, _STRETCH = 25, 2_048  # at least so many, of the rows that DuckDB reads at once
_SURELY_FEW = 500
_FEW = 0.8  # of the rows of the sample


class Local:
    """A table of a DuckDB database. With more `threads` than one, it leaves tables of its own there for all to see."""

    row = "rowid"

    def __init__(self, connection: duckdb.DuckDBPyConnection, table: str = "data", *, threads: int = 1) -> None:
        self.connection, self.table, self._threads = connection, table, threads
        self._create = "CREATE OR REPLACE TABLE" if threads > 1 else "CREATE OR REPLACE TEMP TABLE"
        self._mine = local()
        self._few: dict[tuple[str, ...], Mapping[str, Scan]] = {}
        self._second: ThreadPoolExecutor | None = None
        self._begun: Future[Any] | None = None

    @property
    def cursor(self) -> duckdb.DuckDBPyConnection:
        """The connection of the thread that asks."""
        return getattr(self._mine, "cursor", self.connection)

    def language(self, readings: Mapping[str, Reading], odd: Odd | None = None) -> Language:
        """Return how it says the rules."""
        return DuckDB(readings, odd)

    def rows(self, sql: str) -> list[tuple[Any, ...]]:
        """Return what a question gives."""
        return self.cursor.execute(sql).fetchall()

    def spread[Item, Done](self, work: Callable[[Item], Done], items: Iterable[Item]) -> list[Done]:
        """Do some work for each item on all free threads: a small question is mostly planning, which uses only one."""
        if self._threads - (self._begun is not None and not self._begun.done()) <= 1:
            return list(map(work, items))

        def work_apart(item: Item) -> Done:
            with self.connection.cursor() as self._mine.cursor:
                return work(item)

        with ThreadPoolExecutor(self._threads) as pool:
            return list(pool.map(work_apart, items))

    @contextmanager
    def keep_second_thread(self) -> Iterator[None]:
        """Let what is begun in the block go on beside it, one thing after the other, if there are threads for it."""
        if self._threads == 1:
            yield
            return
        _ = self.sample  # both read it
        # It takes the place of one of DuckDB's own, each of which compiles every pattern of a question again.
        self.connection.execute(f"SET threads = {self._threads - 1}")
        with (
            self.connection.cursor() as cursor,
            ThreadPoolExecutor(1, initializer=setattr, initargs=(self._mine, "cursor", cursor)) as self._second,
        ):
            try:
                yield
            finally:
                self._second.shutdown(cancel_futures=True)
                self._second = None
        self.connection.execute(f"SET threads = {self._threads}")

    def begin[Done](self, work: Callable[[], Done]) -> Callable[[], Done]:
        """Return what waits for the end of some work. Without a second thread, it is done only then."""
        if self._second is None:
            return cache(work)
        self._begun = begun = self._second.submit(work)
        return begun.result

    def few(self, columns: Sequence[str]) -> Mapping[str, Scan]:
        """Return the different cells of those columns that have few of them."""
        if tuple(columns) not in self._few:
            self._few[tuple(columns)] = self._find_few(columns)
        return self._few[tuple(columns)]

    def _find_few(self, columns: Sequence[str]) -> Mapping[str, Scan]:
        if not columns:
            return {}
        asked = ", ".join(f"approx_count_distinct({quote_name(one)})" for one in columns)
        ((rows, *counts),) = self.rows(f"SELECT count(*), {asked} FROM {self.sample}")
        most = max(_SURELY_FEW, _FEW * rows)
        return {one: self._gather_few(one) for one, count in zip(columns, counts, strict=True) if count <= most}

    @cached_property
    def sample(self) -> str:
        """A table of some rows that lie evenly in this one: all of them, where they are few."""
        ((count,),) = self.rows(f"SELECT count(*) FROM {self.table}")
        name_ = quote_name(f"sample {self.table}")
        self.connection.execute(
            f"{self._create} {name_} AS "
            f"SELECT * FROM {self.table} WHERE {self._evenly(count, _SAMPLE)} "
            f"ORDER BY {self.row}"  # which lets all threads read
        )
        return name_

    def select_some(self, rows: int, least: int, *, first: int) -> str:
        """Return, as a source, its first rows and at least so many that lie evenly in it; a large table is not read."""
        if rows < 2 * _SAMPLE:
            return f"{self.table} WHERE {self._evenly(rows, least)} OR {self.row} < {first}"
        later = f"{self._evenly(_SAMPLE, least)} AND {self.row} >= {first * _SAMPLE // rows + 1}"
        return f"(FROM {self.table} WHERE {self.row} < {first} UNION ALL FROM {self.sample} WHERE {later})"

    def _evenly(self, rows: int, least: int) -> str:
        """Return what is true of at least so many of its rows, which lie evenly in it.

        In a large table they lie in some stretches, and what stands between these is not even read.
        """
        step = max(1, rows // least)
        apart = max(1, min(step, rows // (_STRETCHES * _STRETCH)))
        return f"CASE WHEN {self.row} // {_STRETCH} % {apart} = 0 THEN {self.row} % {step // apart} = 0 ELSE false END"

    def _gather_few(self, column: str) -> Scan:
        table, cell = self._table_name("few", column), quote_name(column)
        self.cursor.execute(
            f"{self._create} {table} AS SELECT {cell}, count(*) AS {quote_name(TIMES)} FROM {self.table} GROUP BY 1"
        )
        return Scan(table, quote_name(TIMES))

    def beside(self, language: Language, few: Mapping[str, Scan], columns: Sequence[str]) -> tuple[Scan, Language]:
        """Return the table with the values of such columns beside its cells, and the language that finds them there."""
        known, joins = {}, []
        for column in columns:
            table, cell = self._table_name("read", column), quote_name(column)
            self.connection.execute(
                f"{self._create} {table} AS SELECT {cell} AS {quote_name(CELL)}, "
                f"{language.value(column)} AS {quote_name(VALUE)} FROM {few[column].source} WHERE {cell} IS NOT NULL"
            )
            known[column] = f"{table}.{quote_name(VALUE)}"
            joins.append(f"LEFT JOIN {table} ON {table}.{quote_name(CELL)} = {self.table}.{cell}")
        if not known:
            return Scan(self.table), language
        values = ", ".join(f"{sql} AS {quote_name(f'{VALUE} of {column}')}" for column, sql in known.items())
        said = {column: quote_name(f"{VALUE} of {column}") for column in known}
        numbered = f"{self.table}.{self.row} AS {quote_name(ROW)}"
        source = f"(SELECT {self.table}.*, {numbered}, {values} FROM {self.table} {' '.join(joins)})"
        return Scan(source), language.knowing(said)

    def _table_name(self, what: str, column: str) -> str:
        """Name a table of what stands in a column."""
        return quote_name(f"{what} {column}")

    def register(self, name: str, catalogue: Catalogue, width: int) -> None:
        """Make a list of texts a table of this session."""
        columns = ", ".join(f"c{place} VARCHAR" for place in range(width))
        self.connection.execute(f"CREATE OR REPLACE TEMP TABLE {name} ({columns})")
        for start in range(0, len(catalogue), 10_000):
            self.connection.execute(
                f"INSERT INTO {name} SELECT {', '.join(f'unnest($c{place})' for place in range(width))}",
                {f"c{place}": [row[place] for row in catalogue[start : start + 10_000]] for place in range(width)},
            )
