"""A text as a table, for tests: what came of each of its rows."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import duckdb

from tequio.tables import engine, loading
from tequio.tables.finding import Finding
from tequio.tables.limits import DEFAULT, Limits
from tequio.tables.reading.delimited import open_delimited
from tequio.tables.reading.opening import Source, open_table


@dataclass
class Read:
    """A table in memory: its rows with their numbers in the file, those that were set aside, and what was found."""

    columns: list[str]
    rows: list[tuple[str | None, ...]]
    numbers: list[int]
    aside: list[tuple[int, list[str | None]]]
    findings: list[Finding]

    def said(self, code: str) -> list[Finding]:
        return [one for one in self.findings if one.code == code]


def read(data: bytes, limits: Limits = DEFAULT) -> Read:
    with TemporaryDirectory() as folder:
        path = Path(folder) / "data.csv"
        path.write_bytes(data)
        return _hold(open_delimited(path, scratch=Path(folder), limits=limits), Path(folder), limits)


def read_file(path: Path) -> Read:
    """Read a file of any kind."""
    with TemporaryDirectory() as folder:
        return _hold(open_table(path, scratch=Path(folder)), Path(folder), DEFAULT)


@contextmanager
def share_database() -> Iterator[None]:
    """Read all cases of a property in one DuckDB: a new one doubles the time of a small table."""

    @contextmanager
    def connect(**_options: object) -> Iterator[duckdb.DuckDBPyConnection]:
        with shared.cursor() as connection:  # its temporary tables end with it
            connection.execute("DROP TABLE IF EXISTS data; DROP TABLE IF EXISTS aside")
            yield connection

    with (
        TemporaryDirectory() as folder,
        engine.open_database(scratch=Path(folder), limits=Limits(threads=1)) as shared,
        patch.object(engine, "open_database", connect),
    ):
        yield


def _hold(source: Source, scratch: Path, limits: Limits) -> Read:
    with loading.load_table(source, scratch=scratch, limits=limits) as table:
        found = table.connection.execute("SELECT rowid, * FROM data ORDER BY rowid").fetchall()
        aside = table.connection.execute("SELECT * FROM aside ORDER BY 1").fetchall()
        assert table.rows == len(found)
        numbers = [table.number(row[0]) for row in found]
        return Read(table.columns, [row[1:] for row in found], numbers, aside, table.findings)
