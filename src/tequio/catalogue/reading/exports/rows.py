"""The rows of a version in the formats that are not stored. Each machine makes them once."""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.citing import write_source
from tequio.catalogue.queries.copies import copies_folder, provide_copy
from tequio.catalogue.reading.vocab import JSON, XLSX
from tequio.kit.table import MARK
from tequio.tables.query import writing
from tequio.tables.store import exporting
from tequio.web.large import Tell, count_stream


def provide_file(version: Version, columns: Sequence[Column], ending: str, tell: Tell = int) -> Path:
    """Return a version as JSON, as a workbook, or as the CSV that a spreadsheet opens. Raises Unavailable."""
    if ending == JSON:
        return provide_copy(version, _name_copy(ending), exporting.write_json)
    headings, source = _write_headings(columns), write_source(version) if ending == XLSX else []

    def write(parquet: Path, to: Path) -> None:
        with to.open("wb") as file:
            if ending == XLSX:
                writing.write_xlsx(file, headings, _read_rows(version, parquet, tell), source)
            else:
                file.write(MARK.encode())
                writing.write_csv(file, headings, _read_rows(version, parquet, tell))

    return provide_copy(version, _name_copy(ending, headings, source), write)


def has_file(version: Version, columns: Sequence[Column], ending: str) -> bool:
    """Tell whether this machine has made that file."""
    name = _name_copy(ending, _write_headings(columns), write_source(version) if ending == XLSX else [])
    return (copies_folder(version) / name).exists()


def _read_rows(version: Version, parquet: Path, tell: Tell) -> Iterator[Any]:
    return count_stream(exporting.read_rows(parquet), version.rows, tell)


def _name_copy(ending: str, headings: object = (), source: object = ()) -> str:
    if ending == JSON:
        return f"rows.{ending}"
    words = hashlib.sha256(json.dumps([headings, source]).encode()).hexdigest()[:16]  # corrected words: another file
    return f"rows-{words}.{ending}"


def _write_headings(columns: Sequence[Column]) -> list[str]:
    """Return what people read above each column; where two would be alike, each also has its name."""
    said = [one.title or one.name.replace("_", " ").strip() or one.name for one in columns]
    said = [one[:1].upper() + one[1:] for one in said]
    times = Counter(said)
    return [one if times[one] == 1 else f"{one} ({column.name})" for one, column in zip(said, columns, strict=True)]
