"""Publishing a table: files that never change, named by the SHA-256 of its typed rows (files.py says what each holds).

The id covers them all: the source's hash, the readings, the descriptions and the hashes of the other files stand in the
metadata of the typed rows. There is no clock in any file.

Columns are typed a few at a time, and then laid side by side: each typed column is joined to what is known of its
cells, and DuckDB sets some megabytes aside for every join of a query, however few its rows.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import duckdb

from tequio import __version__
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.assessment import Assessment
from tequio.tables.finding import Finding, warning
from tequio.tables.holding import execute_together
from tequio.tables.kinds.reading import TEXT, Kind, Reading
from tequio.tables.loading import Loaded
from tequio.tables.profiling import MOST_CATEGORIES, Column
from tequio.tables.store import casting, files
from tequio.tables.store.casting import ORIGIN, Cast, Casting

_BATCH = 6  # columns that are typed together
_ORIGIN = f"{casting.CELLS}.{ORIGIN}"
_LEAST_GROUP = 20  # rows that a value of the sorting category has on average
_MOSTLY = 0.5  # of a column has a value


@dataclass(frozen=True)
class Stored:
    """A column of a version: its name, the kind of its values and their DuckDB type."""

    name: str
    kind: Kind
    type: str
    description: str = ""


@dataclass(frozen=True)
class Version:
    """What was published. `unread` and `missing` count the cells that are listed; `sort` names what it is sorted by."""

    id: str
    database: Path
    parquet: Path
    rows: int
    columns: tuple[Stored, ...]
    sort: tuple[str, ...]
    unread: int
    missing: int
    findings: tuple[Finding, ...] = field(default=())


def publish(
    table: Loaded,
    assessment: Assessment,
    into: Path,
    *,
    source: str,
    sort: Sequence[str] | None = None,
    descriptions: Mapping[str, str] | None = None,
    is_trimmed: bool = False,
) -> Version:
    """Write the files of a table to a folder, whole or not at all; again, and nothing changes.

    `source` is the SHA-256 of the file that was delivered. Without `sort`, `choose_order` decides; () keeps the file's
    order. With `is_trimmed`, text loses the spaces at its ends. Raises ValueError for an unknown column of `sort`.
    """
    profile = {one.name: one for one in assessment.columns}
    order = tuple(choose_order(assessment.columns) if sort is None else sort)
    readings = [(name, profile[name].reading if name in profile else TEXT) for name in table.columns]
    into.mkdir(parents=True, exist_ok=True)
    if unknown := [name for name in order if name not in table.columns]:
        raise ValueError(f"no such columns to sort by: {unknown}")
    few = {one.name for one in assessment.columns if not one.is_estimated}
    places = [table.columns.index(name) for name in order]
    draft = _Draft(table, readings, few, places, source, descriptions or {}, is_trimmed)
    aside = Path(tempfile.mkdtemp(prefix=".publishing-", dir=into))
    try:
        unread, missing = draft.write(aside)
        name, database, parquet = _keep_files(aside, into)
    finally:
        shutil.rmtree(aside)
    findings = tuple(_text_finding(one) for one in draft.casts if one.is_kept_as_text)
    return Version(name, database, parquet, table.rows, draft.stored_columns, order, unread, missing, findings)


def choose_order(columns: Sequence[Column]) -> list[str]:
    """Choose the order in which readers ask for rows: by the finest category that is mostly filled, then by day.

    A category is text with few different values, each in many rows: a filter on the finest skips the most rows.
    """
    filled = [one for one in columns if one.share > _MOSTLY]
    most = min(MOST_CATEGORIES, max((one.rows for one in columns), default=0) / _LEAST_GROUP)
    categories = [one for one in filled if one.reading.kind is Kind.STRING and 1 < one.distinct <= most]
    categories = [one for one in categories if not one.is_estimated]
    finest = sorted(categories, key=lambda one: -one.distinct)[:1]  # the first of equals
    days = [one for one in filled if one.reading.kind in (Kind.DATE, Kind.DATETIME)][:1]
    return [one.name for one in (*finest, *days)]


def _text_finding(cast: Cast) -> Finding:
    says = _(
        "Column “%(column)s”: together its numbers have more digits than a number can hold here. It is kept as text, "
        "so that none is lost."
    )
    return warning("numbers-kept-as-text", says, column=cast.name)


@dataclass
class _Draft:
    """The files while they are written."""

    table: Loaded
    readings: Sequence[tuple[str, Reading]]
    few: set[str]
    order: Sequence[int]
    source: str
    descriptions: Mapping[str, str]
    is_trimmed: bool
    casts: list[Cast] = field(default_factory=list)

    @property
    def stored_columns(self) -> tuple[Stored, ...]:
        """The columns as they are told to readers."""
        return tuple(
            Stored(one.name, one.reading.kind, one.type, self.descriptions.get(one.name, "")) for one in self.casts
        )

    def write(self, folder: Path) -> tuple[int, int]:
        """Write all; return how many cells are listed as unread and as missing."""
        connection = self.table.connection
        starts = range(0, len(self.readings), _BATCH)
        parts = [f"part{start}" for start in starts]
        self.casts.clear()
        with self._scratch_tables(["ordering", "listed", "names", "gaps", *parts]):
            self._write_numbers(folder / "version.rows.parquet")
            connection.execute("CREATE TABLE listed (origin BIGINT, place INTEGER, said VARCHAR, missing BOOLEAN)")
            for start, part in zip(starts, parts, strict=True):
                with self._type_columns(self.readings[start : start + _BATCH]) as made:
                    self._write_part(made, part)
                    self._list_cells(made, start)
                    self.casts += made.casts
            unread, missing = self._write_cells(folder / "version.cells.parquet")
            self._write_rows(f"SELECT * FROM {' POSITIONAL JOIN '.join(parts)}", folder)
        return unread, missing

    def _write_rows(self, rows: str, folder: Path) -> None:
        """Write the typed rows as Parquet and into the database, which then gets what the other files hold."""
        connection, parquet, width = self.table.connection, folder / "version.parquet", len(self.casts)
        to_parquet = files.write_parquet_sql(rows, parquet, self._describe_version(folder), width=width)
        with files.attach_database(connection, folder / "version.duckdb", width=width):
            execute_together(connection, [f"CREATE TABLE {files.OUT}.data AS {rows}", to_parquet])
            files.copy_tables(connection, parquet)

    @contextmanager
    def _scratch_tables(self, names: Sequence[str]) -> Iterator[None]:
        try:
            yield
        finally:
            self.table.connection.execute("; ".join(f"DROP TABLE IF EXISTS {name}" for name in names))

    @contextmanager
    def _type_columns(self, readings: Sequence[tuple[str, Reading]]) -> Iterator[Casting]:
        made = casting.choose_types(self.table.connection, readings, self.few)
        try:
            yield Casting([replace(one, is_trimmed=self.is_trimmed) for one in made.casts])
        finally:
            casting.forget(self.table.connection, made)

    def _write_numbers(self, to: Path) -> None:
        """Settle the order of the rows, and write for each in that order the number that it has in the file."""
        connection, places = self.table.connection, "SELECT rowid AS place, rowid AS origin FROM data"
        if self.order:
            with self._type_columns([self.readings[place] for place in self.order]) as made:
                keys = ", ".join(f"{one.value()} NULLS LAST" for one in made.casts)
                connection.execute(f"CREATE TABLE ordering AS SELECT {_ORIGIN} FROM {made.source()} ORDER BY {keys}, 1")
            places = f"SELECT rowid AS place, {ORIGIN} AS origin FROM ordering"
        number, passed = self._row_number()
        in_order = "ORDER BY place" if passed else ""  # only a join changes it
        files.write_parquet(connection, f'SELECT {number} AS "row" FROM ({places}) AS cells {passed} {in_order}', to)

    def _write_part(self, made: Casting, part: str) -> None:
        """Make a table of the typed rows of some columns, in their order."""
        columns = ", ".join(f"{one.value()} AS {engine.quote_name(one.name)}" for one in made.casts)
        in_order = f"ORDER BY {_ORIGIN}" if any(one.join() for one in made.casts) else ""
        if self.order:
            in_order = f"JOIN ordering ON ordering.{ORIGIN} = {_ORIGIN} ORDER BY ordering.rowid"
        self.table.connection.execute(f"CREATE TABLE {part} AS SELECT {columns} FROM {made.source()} {in_order}")
        if (written := _count_rows(self.table.connection, part)) != self.table.rows:
            raise RuntimeError(f"{self.table.rows} rows were to be published, and {written} were")

    def _list_cells(self, made: Casting, start: int) -> None:
        """List the cells of some columns that have no value and are not simply empty."""
        for one in made.casts:
            for missing, where in _without_value(one):
                self.table.connection.execute(
                    f"INSERT INTO listed SELECT {_ORIGIN}, {start + one.place}, {one.cell}, {missing} "
                    f"FROM {made.cells()} WHERE {one.cell} <> '' AND {where}"
                )

    def _row_number(self) -> tuple[str, str]:
        """Return the number in the file of a row of `cells`, and what must be joined to know it."""
        if not self.table.gaps:
            return f"(cells.origin + {self.table.first})", ""
        thresholds = {-1: self.table.first}
        for passed, gap in enumerate(self.table.gaps):
            thresholds[gap - self.table.first - passed] = self.table.first + passed + 1
        self.table.connection.execute(
            "CREATE OR REPLACE TABLE gaps AS SELECT unnest(?::BIGINT[]) AS since, unnest(?::BIGINT[]) AS passed",
            [list(thresholds), list(thresholds.values())],
        )
        return "(cells.origin + gaps.passed)", "ASOF JOIN gaps ON cells.origin >= gaps.since"

    def _write_cells(self, to: Path) -> tuple[int, int]:
        """Write the cells that were listed; count the unread and the missing."""
        connection = self.table.connection
        connection.execute(
            "CREATE OR REPLACE TABLE names AS SELECT unnest(?::INTEGER[]) AS place, unnest(?::VARCHAR[]) AS name",
            [list(range(len(self.table.columns))), list(self.table.columns)],
        )
        number, passed = self._row_number()
        told = (
            f'SELECT {number} AS "row", names.name AS "column", said AS "text", missing AS is_missing '
            f"FROM listed AS cells {passed} JOIN names ON names.place = cells.place ORDER BY cells.origin, cells.place"
        )
        files.write_parquet(connection, told, to)
        missing = _count_rows(connection, "listed WHERE missing")
        unread = _count_rows(connection, "listed") - missing
        return unread, missing

    def _describe_version(self, folder: Path) -> dict[str, Any]:
        columns = [
            {"name": one.name, "kind": one.reading.kind, "type": one.type, "missing": one.reading.missing}
            | {"description": self.descriptions.get(one.name, "")}
            for one in self.casts
        ]
        return {
            "format": files.FORMAT,
            "source": self.source,
            "rows": self.table.rows,
            "columns": columns,
            "made_by": f"Tequio {__version__}",
            "beside": {name: files.hash_file(folder / f"version.{name}.parquet") for name in files.BESIDE},
        }


def _without_value(cast: Cast) -> list[tuple[str, str]]:
    """Return in SQL whether a cell counts as missing, and which cells have no value: one pair, or none to look for."""
    if cast.is_text:
        return [("true", cast.is_missing())]
    silent = f"{cast.cell} IN (SELECT cell FROM {cast.dictionary} WHERE said IS NULL AND "
    return [("true", f"{silent} is_missing)"), ("false", f"{silent} NOT is_missing)")] if cast.odd else []


def _count_rows(connection: duckdb.DuckDBPyConnection, table: str) -> int:
    found = connection.execute(f"SELECT count(*) FROM {table}").fetchone()
    return int(found[0]) if found else 0


def _keep_files(aside: Path, into: Path) -> tuple[str, Path, Path]:
    """Give the files their name; the typed rows come last, so that where they are, all is."""
    name = files.hash_file(aside / "version.parquet")
    for ending in ("duckdb", *(f"{one}.parquet" for one in files.BESIDE), "parquet"):
        if not (path := into / f"{name}.{ending}").exists():
            files.place_file(aside / f"version.{ending}", path)
    return name, into / f"{name}.duckdb", into / f"{name}.parquet"
