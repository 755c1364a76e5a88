"""The files of a published version, which anybody can read without this program, and a database made of them.

    <id>.parquet         the typed rows. The id is the SHA-256 of this file; its metadata hold those of the next two
    <id>.rows.parquet    (row)  for each of these rows, in their order, the number it has in the file that was delivered
    <id>.cells.parquet   (row, column, text, is_missing)  what stood in each cell that has no value and was not empty:
                         it says “no value” in words or spaces, or else it could not be read as its column says
    <id>.duckdb          a copy for quick answers, made again where it is missing:
        data, rows       the same rows, and their numbers
        unread, missing  (row, column, text)  the cells
        columns          (name, kind, type, description)
        about            (source, rows, made_by)

That is format 2. Format 1 has neither `rows.parquet` nor `cells.parquet`: only its database tells what they hold.
"""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import duckdb

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.limits import Unreadable

FORMAT = 2
GROUP = 20_480  # rows that are packed together: a filter skips the groups that cannot hold what it seeks
BESIDE = ("rows", "cells")
OUT = "published"  # the database while it is written
_LONG = 50  # letters of a text, on average
_READ_ONLY = 0o444
_COLUMNS = """
    SELECT one->>'$.name' AS name, one->>'$.kind' AS kind, one->>'$.type' AS type, one->>'$.description' AS description
    FROM (SELECT unnest(from_json(told->'$.columns', '["JSON"]')) AS one FROM {about})
"""
_ABOUT = (
    "SELECT told->>'$.source' AS source, (told->>'$.rows')::BIGINT AS rows, told->>'$.made_by' AS made_by FROM {about}"
)
_LISTS = {
    "rows": 'SELECT "row" FROM {rows}',
    "unread": 'SELECT "row", "column", "text" FROM {cells} WHERE NOT is_missing',
    "missing": 'SELECT "row", "column", "text" FROM {cells} WHERE is_missing',
}


def write_parquet(
    connection: duckdb.DuckDBPyConnection,
    query: str,
    to: Path,
    about: Mapping[str, Any] | None = None,
    *,
    width: int = 1,
) -> None:
    """Write the rows of a query, the same bytes each time, with what is told about them."""
    connection.execute(write_parquet_sql(query, to, about, width=width))


def write_parquet_sql(query: str, to: Path, about: Mapping[str, Any] | None = None, *, width: int = 1) -> str:
    """Return the statement that does so."""
    told = f", KV_METADATA {{tequio: {engine.quote_text(json.dumps(about, ensure_ascii=False))}}}" if about else ""
    return (
        f"COPY ({query}) TO {engine.quote_text(str(to))} "
        f"(FORMAT parquet, COMPRESSION zstd, ROW_GROUP_SIZE {min(GROUP, engine.group_rows(width))}{told})"
    )


def list_tables(connection: duckdb.DuckDBPyConnection, parquet: Path) -> dict[str, str]:
    """Return in SQL each table that the files of a version hold, and only `data` for another Parquet.

    What stands in the files beside it is left out where these are not. Raises Unreadable if they are not its own.
    """
    tables = {"data": f"SELECT * FROM {_scan(parquet)}"}
    about = (
        f"(SELECT decode(value)::JSON AS told FROM parquet_kv_metadata({engine.quote_text(str(parquet))}) "
        "WHERE key = 'tequio'::BLOB)"
    )
    asked = ", ".join(f"told->>'$.beside.{one}'" for one in BESIDE)
    hashes = connection.execute(f"SELECT {asked} FROM {about}").fetchone()
    if hashes is None:
        return tables
    tables |= {"columns": _COLUMNS.format(about=about), "about": _ABOUT.format(about=about)}
    beside = {name: parquet.with_suffix(f".{name}.parquet") for name in BESIDE}
    if None in hashes or not all(path.exists() for path in beside.values()):
        return tables
    for path, sha256 in zip(beside.values(), hashes, strict=True):
        if hash_file(path) != sha256:
            says = _("%(file)s does not belong to this version: it was changed, or exchanged.")
            raise Unreadable("not-of-this-version", says, file=path.name)
    scans = {name: _scan(path) for name, path in beside.items()}
    return tables | {name: query.format(**scans) for name, query in _LISTS.items()}


def _scan(path: Path) -> str:
    return f"read_parquet({engine.quote_text(str(path))})"


@contextmanager
def attach_database(connection: duckdb.DuckDBPyConnection, path: Path, *, width: int = 1) -> Iterator[None]:
    """Write a database, called `published` as long as the block lasts."""
    connection.execute("RESET force_compression; RESET enable_optimistic_write")  # as holding.py may have set them
    # Long texts as zstd, the others by dictionary: trying fsst on all of them takes longer than all else.
    connection.execute("SET disabled_compression_methods = 'fsst,dict_fsst'")
    connection.execute(f"SET zstd_min_string_length = {_LONG}")
    shape = f"BLOCK_SIZE {engine.block_bytes(width)}, ROW_GROUP_SIZE {min(GROUP, engine.group_rows(width))}"
    # Later formats know no dictionary but that of fsst, and would leave short texts as they are: slow to group by.
    connection.execute(f"ATTACH {engine.quote_text(str(path))} AS {OUT} ({shape}, STORAGE_VERSION 'v1.2.0')")
    try:
        yield
        connection.execute(f"CHECKPOINT {OUT}")  # what is still in its log: holding.py lets nothing else write it down
    finally:
        connection.execute(f"DETACH {OUT}")


def copy_tables(connection: duckdb.DuckDBPyConnection, parquet: Path) -> None:
    """Write into the database what the files of a version hold and it does not."""
    for name, query in list_tables(connection, parquet).items():
        connection.execute(f"CREATE TABLE IF NOT EXISTS {OUT}.{name} AS {query}")


def provide_database(path: Path) -> Path:
    """Return the database of a version, made again from the Parquet beside it if it is missing.

    Where neither is, whoever opens it will say so. Raises Unreadable, and duckdb.Error if that Parquet is none.
    """
    parquet = path.with_suffix(".parquet")
    if path.exists() or not parquet.exists():
        return path
    aside = Path(tempfile.mkdtemp(prefix=".publishing-", dir=path.parent))
    try:
        with engine.open_database(scratch=aside) as connection:
            width = len(connection.execute(f"DESCRIBE FROM {_scan(parquet)}").fetchall())
            with attach_database(connection, aside / path.name, width=width):
                copy_tables(connection, parquet)
        place_file(aside / path.name, path)
    finally:
        shutil.rmtree(aside)
    return path


def place_file(written: Path, to: Path) -> None:
    """Give a file its place for good: whole, on the disk, and for nobody to write."""
    written.chmod(_READ_ONLY)
    _sync(written)
    written.replace(to)
    _sync(to.parent)


def hash_file(path: Path) -> str:
    """Return the SHA-256 of a file."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def _sync(path: Path) -> None:
    handle = os.open(path, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)
