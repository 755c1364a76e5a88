"""A version as a file for whoever takes it away."""

from __future__ import annotations

import tempfile
from pathlib import Path

from tequio.tables import engine
from tequio.tables.holding import spare_memory
from tequio.tables.limits import SPARING
from tequio.tables.store import files


def as_csv(database: Path, to: Path) -> None:
    """Write the table of a version as CSV (RFC 4180, UTF-8): dates as ISO 8601, decimals with a point."""
    with (
        tempfile.TemporaryDirectory(prefix="tequio-data-") as scratch,
        engine.open_database(files.provide_database(database), scratch=Path(scratch), read_only=True) as connection,
    ):
        connection.execute("SET threads = 1")  # several would each hold a group of rows, to write them in order
        width = len(connection.execute("DESCRIBE data").fetchall())
        spare_memory(connection, width=width, limits=SPARING).execute(
            f"COPY data TO {engine.quote_text(str(to))} (FORMAT csv, HEADER)"
        )
