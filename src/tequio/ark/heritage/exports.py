"""Writing the rows from which another installation goes on: only what is public, by allow-list (docs/continuing.md)."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from datetime import date, datetime
from typing import Any

from django.db.models import QuerySet

from tequio.ark.heritage import vocab
from tequio.ark.heritage.queries import public
from tequio.ark.heritage.queries.columns import Row, list_tables
from tequio.files import queries as files
from tequio.files.models import Blob
from tequio.people.models import Jurisdiction
from tequio.record import queries as record

Rows = dict[str, dict[Any, Row]]
_WITH_BYTES = ("catalogue.distribution", "copies.linkcopy")
_TRIES, _BATCH = 5, 5000


def write_cargo(place: Jurisdiction, _at: datetime) -> Iterator[tuple[str, Iterable[bytes]]]:
    """Yield the files of an ark's folder for heirs."""
    for _try in range(_TRIES):  # no writer waits for this: it reads again if a fact came meanwhile
        newest, rows = record.newest_number(), gather_rows(place)
        if newest == record.newest_number():
            break
    counts = {name: len(found) for name, found in rows.items() if found}
    empty = sorted(list_tables().keys() - counts.keys())
    yield vocab.INDEX, [_write_line({"format": vocab.FORMAT, "tables": counts, "empty": empty})]
    yield vocab.CHECKPOINTS, (_write_line({"note": note, "at": at}) for note, at in record.list_published())
    for name in counts:
        yield f"{vocab.FOLDER}/{name}.ndjson", (_write_line(row) for _key, row in sorted(rows[name].items()))
    shown = {row["public_copy"] for row in rows["files.file"].values() if not row["is_private"]}
    shown |= {row["blob"] for name in _WITH_BYTES for row in rows[name].values() if row["blob"]}
    for blob in filter(files.holds, map(Blob, sorted(shown))):
        yield f"{vocab.FOLDER}/archivos/{blob.sha256}", _read_blob(blob)


def gather_rows(place: Jurisdiction) -> Rows:
    """Return what travels of each table, by key."""
    rows: Rows = {name: {} for name in list_tables()}
    for name, chosen in public.select_own(place).items():
        rows[name] = _read_columns(name, chosen)
    while sum(_add_named(rows, name, chosen) for name, chosen in public.select_named().items()):
        pass
    _blank_words(rows)
    _blank_bytes(rows)
    _add_named(rows, "files.blob", Blob.objects.all())
    while sum(_cut_loose(rows, name) for name in rows):
        pass
    return rows


def _read_columns(name: str, chosen: QuerySet[Any]) -> dict[Any, Row]:
    table = list_tables()[name]
    return {row[table.key]: row for row in chosen.prefetch_related(None).values(*table.fields)}


def _add_named(rows: Rows, name: str, allowed: QuerySet[Any]) -> int:
    """Add the rows of a table at which others point; return how many."""
    columns = [(one.name, column) for one in list_tables().values() for column, to in one.links.items() if to == name]
    wanted = list({row[column] for table, column in columns for row in rows[table].values()} - {None, *rows[name]})
    before = len(rows[name])
    for start in range(0, len(wanted), _BATCH):
        rows[name] |= _read_columns(name, allowed.filter(pk__in=wanted[start : start + _BATCH]))
    return len(rows[name]) - before


def _cut_loose(rows: Rows, name: str) -> int:
    """Let no row point at one that stays; return how many cannot do without, and stay too."""
    table, before = list_tables()[name], len(rows[name])
    for column, target in table.links.items():
        for key in [key for key, row in rows[name].items() if row[column] not in rows[target]]:
            if table.fields[column].null:
                rows[name][key][column] = None
            else:
                del rows[name][key]
    return before - len(rows[name])


def _blank_words(rows: Rows) -> None:
    """What was hidden or withdrawn keeps its place without its words."""
    said = rows["contributions.contribution"]
    shown = {key for key, row in said.items() if row["state"] == "shown"}
    for key in said.keys() - shown:
        said[key] |= dict.fromkeys(("text", "name", "source", "quote"), "")
    for row in rows["contributions.point"].values():
        if row["contribution"] not in shown:
            row["text"] = ""


def _blank_bytes(rows: Rows) -> None:
    """Only of evidence is the original's hash public; and no cell is, of a version that was withdrawn."""
    cited = {row["file"] for row in rows["tracking.evidence"].values()}
    for key, row in list(rows["files.file"].items()):
        if row["is_private"] and key not in cited:
            del rows["files.file"][key]
        elif row["is_private"]:
            row |= {"public_copy": row["original"], "left_out": {}, "boxes": {}}
        elif key not in cited:
            row["original"] = row["public_copy"]
    datasets = {key for key, row in rows["catalogue.dataset"].items() if row["state"] == "published"}
    versions = rows["catalogue.version"].items()
    read = {key for key, row in versions if row["standing"] == "published" and row["dataset"] in datasets}
    blanks: dict[str, Row] = {"catalogue.column": {"summary": {}}, "catalogue.distribution": {"blob": None}}
    for name, blank in blanks.items():
        for row in rows[name].values():
            row |= {} if row["version"] in read else blank


def _read_blob(blob: Blob) -> Iterator[bytes]:
    with files.open(blob) as file:
        while piece := file.read(1 << 20):
            yield piece


def _write_line(row: Row) -> bytes:
    text = json.dumps(
        row, ensure_ascii=False, default=lambda one: one.isoformat() if isinstance(one, date) else str(one)
    )
    return f"{text}\n".encode()
