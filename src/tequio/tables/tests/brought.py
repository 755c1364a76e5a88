"""A file as people bring it, for tests: what `check` says of it, and what `convert` writes."""

from __future__ import annotations

import csv
import os
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tequio.tables import loading
from tequio.tables.assessment import assess
from tequio.tables.finding import Finding, Severity
from tequio.tables.reading.opening import open_table
from tequio.tables.store.exporting import as_csv
from tequio.tables.store.publishing import publish


@dataclass
class Brought:
    """The kind of each column, the rows as `convert` writes them, and all that was found."""

    kinds: dict[str, str]
    rows: list[list[str]]
    findings: list[Finding]

    @property
    def columns(self) -> list[str]:
        return list(self.kinds)

    @property
    def grave(self) -> set[str]:
        """The codes of its errors and warnings."""
        return {one.code for one in self.findings if one.severity is not Severity.NOTE}

    def cells(self, column: str) -> list[str]:
        return [row[self.columns.index(column)] for row in self.rows]

    def said(self, code: str) -> list[Finding]:
        return [one for one in self.findings if one.code == code]


def reference_table(name: str) -> Path:
    """Return a reference file; skip the test, and say so, where TEQUIO_REFERENCE does not name their folder."""
    folder = os.environ.get("TEQUIO_REFERENCE")
    if not folder:
        pytest.skip("TEQUIO_REFERENCE is not set: the tables as people bring them are NOT tested here")
    return Path(folder) / "inputs" / "tables" / name


def bring(file: Path | bytes | str, *, part: str = "") -> Brought:
    """Check and convert a file, its bytes or its text."""
    with TemporaryDirectory() as place:
        folder = Path(place)
        if not isinstance(file, Path):
            (folder / "brought").write_bytes(file.encode() if isinstance(file, str) else file)
            file = folder / "brought"
        with loading.load_table(open_table(file, scratch=folder, part=part), scratch=folder) as table:
            found = assess(table)
            version = publish(table, found, folder / "version", source="0" * 64, sort=())
        as_csv(version.database, folder / "written.csv")
        with (folder / "written.csv").open(encoding="utf-8", newline="") as written:
            _header, *rows = csv.reader(written)
    return Brought({one.name: str(one.reading.kind) for one in found.columns}, rows, list(found.findings))
