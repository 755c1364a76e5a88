"""A version as a file for whoever takes it away, written in the same memory whatever its size."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import duckdb

from tequio.tables import engine
from tequio.tables.holding import spare_memory
from tequio.tables.limits import SPARING
from tequio.tables.store import files

_PIECE = 64  # rows at a time: a row may be large


def as_csv(database: engine.Readable, to: Path, *, has_t: bool = False) -> None:
    """Write the table of a version as CSV (RFC 4180, UTF-8): dates as ISO 8601, decimals with a point.

    A space stands between a day and its hour; with `has_t` the T that Table Schema and CSVW expect.
    An open database is left with one thread and little memory.
    """
    with engine.read_database(
        files.provide_database(database) if isinstance(database, Path) else database
    ) as connection:
        connection.execute("SET threads = 1")  # several would each hold a group of rows, to write them in order
        types = _list_types(connection)
        rows = _select_iso(types) if has_t else "FROM data"
        spare_memory(connection, width=len(types), limits=SPARING).execute(
            f"COPY ({rows}) TO {engine.quote_text(str(to))} (FORMAT csv, HEADER)"
        )


def write_json(parquet: Path, to: Path) -> None:
    """Write the rows of a version as a list of objects; a cell without a value is null."""
    with _open_parquet(parquet) as connection:
        rows = _select_iso(_list_types(connection))
        connection.execute(f"COPY ({rows}) TO {engine.quote_text(str(to))} (FORMAT json, ARRAY true)")


def read_rows(parquet: Path, names: Sequence[str] = ()) -> Iterator[tuple[Any, ...]]:
    """Yield the rows of a version, in their order: the columns that are named, else all."""
    with _open_parquet(parquet) as connection:
        connection.execute(f"FROM data SELECT {', '.join(map(engine.quote_name, names)) or '*'}")
        while piece := connection.fetchmany(_PIECE):
            yield from piece


@contextmanager
def _open_parquet(parquet: Path) -> Iterator[duckdb.DuckDBPyConnection]:
    """Lend one thread that reads a Parquet as `data`."""
    with engine.open_database(scratch=parquet.parent / "spilled") as connection:
        connection.execute("SET threads = 1; SET enable_external_file_cache = false")
        connection.execute(f"CREATE VIEW data AS FROM read_parquet({engine.quote_text(str(parquet))})")
        yield connection


def _list_types(connection: duckdb.DuckDBPyConnection) -> dict[str, str]:
    return {str(one[0]): str(one[1]) for one in connection.execute("DESCRIBE data").fetchall()}


def _select_iso(types: dict[str, str]) -> str:
    moments = [engine.quote_name(name) for name, type_ in types.items() if type_ == "TIMESTAMP"]
    replaced = ", ".join(f"replace({one}::VARCHAR, ' ', 'T') AS {one}" for one in moments)
    return f"SELECT * REPLACE ({replaced}) FROM data" if moments else "FROM data"
