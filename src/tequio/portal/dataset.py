"""Everything public of the site as one ZIP: the rooms' tables (kit/dataset.py), their dictionary, and what to know.

It is written to a file a place at a time, by one process at a time, and kept while nothing that it tells of moves.
"""

from __future__ import annotations

import csv
import fcntl
import io
import json
import zipfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Thread
from typing import IO, Any

from django.conf import settings
from django.db import connection
from django.template.loader import render_to_string
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.agreements.events import PledgeWithdrawn
from tequio.catalogue.events.datasets import DatasetWithdrawn
from tequio.catalogue.events.versions import VersionErased, VersionWithdrawn
from tequio.catalogue.inventory.events import LineWithdrawn
from tequio.catalogue.planning.events import PublicationPlanWithdrawn
from tequio.consultations.priorities.events import RankingWithdrawn
from tequio.contributions.events import ContributionErased, ContributionHidden
from tequio.diagnostics.events import BriefWithdrawn
from tequio.diagnostics.requests.events import RequestReportWithdrawn
from tequio.formalities.correspondence.events import LetterWithdrawn
from tequio.forum.joining.events import InterestRemoved
from tequio.gatherings.tables.events import TableRemoved
from tequio.kit import clock, table
from tequio.kit.dataset import PAGE, OpenTable, every_table
from tequio.kit.dictionary import DICTIONARY_FIELDS, Field, column, explain
from tequio.kit.part import list_off
from tequio.kit.zips import GuardedZip, ZipLimits
from tequio.lab.events import WorkWithdrawn
from tequio.outreach.events import ItemWithdrawn
from tequio.people.events import (
    AllyHidden,
    ContactEnded,
    ContactForgotten,
    ContactPublished,
    InstitutionRemoved,
    OrganisationWithdrawn,
    PartsChosen,
    PostRemoved,
)
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.plans.events import CommitmentWithdrawn, PlanWithdrawn
from tequio.plans.models import ActionPlan
from tequio.practices.bank.events import CopyRemoved, SheetWithdrawn
from tequio.record import queries as record
from tequio.record.events import EntryErased
from tequio.reports.events import ReportWithdrawn
from tequio.training.library.events import MaterialWithdrawn
from tequio.web.page import demo_notice

# With more places and plans than LARGE nobody waits while it is written, and it is kept for STALE, unless something is
# TAKEN_BACK. A worker deletes the file then (reactions.py), but it may be down, or on another machine.
LARGE, STALE = 30, timedelta(hours=1)
TAKEN_BACK = (
    CopyRemoved, SheetWithdrawn, WorkWithdrawn,
    AllyHidden, CommitmentWithdrawn, ContactEnded, ContactForgotten, ContactPublished, ContributionErased,
    ContributionHidden, DatasetWithdrawn, EntryErased, InstitutionRemoved, InterestRemoved, ItemWithdrawn,
    LetterWithdrawn, LineWithdrawn, MaterialWithdrawn, OrganisationWithdrawn,
    PartsChosen, PlanWithdrawn, PledgeWithdrawn, PostRemoved, PublicationPlanWithdrawn, RankingWithdrawn, TableRemoved,
    ReportWithdrawn, RequestReportWithdrawn,
    VersionErased, VersionWithdrawn, BriefWithdrawn,
)  # fmt: skip

_PLACE_FIELDS = (
    column("place", "id", "Identificador del lugar", "Place's id"),
    column("place_name", "text", "Lugar", "Place"),
)
_PAGE_FIELD = column(PAGE, "address", "Dirección completa de su página", "Full address of its page")
_TYPES = {"integer": "integer", "decimal": "number", "date": "date", "boolean": "boolean", "datetime": "datetime"}


def _read_place(place: Jurisdiction, _at: datetime) -> list[Mapping[str, Any]]:
    inside = place.parent.public_id if place.parent else ""
    return [{"urn": place.urn, "level": place.level, "parent": inside, PAGE: f"/{place.slug}/"}]


PLACES = OpenTable(
    "lugares",
    _("Places"),
    (
        column("urn", "urn", "Nombre permanente, como en el registro", "Permanent name, as in the record"),
        column("level", "code", "Nivel de gobierno", "Level of government", codes=Level.choices),
        column("parent", "id", "Lugar dentro del que está", "Place within which it lies"),
    ),
    _read_place,
    key="place",
)


def open_download(tag: str, *, site: str, at: datetime) -> IO[bytes] | None:
    """Open the file that tells of a state of the site, writing it if need be; None while it is being written."""
    kept = _find_folder() / "datos.zip"
    if found := _open_current(kept, tag, site, at):
        return found
    kept.parent.mkdir(parents=True, exist_ok=True)
    lock = kept.with_suffix(".lock").open("w")
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        lock.close()
        return None
    if Jurisdiction.objects.count() + ActionPlan.objects.count() > LARGE:
        Thread(target=_write_aside, args=(kept, lock, tag, site, at), daemon=True).start()
        return None
    with lock:
        for _try in range(3):
            with suppress(FileNotFoundError):  # discarded meanwhile
                _write_download(kept, tag, site, at, grace=timedelta())
                return kept.open("rb")
    return None


def _write_aside(kept: Path, lock: IO[str], tag: str, site: str, at: datetime) -> None:
    """Write it beside the process that serves it: a worker may be on another machine."""
    with lock, closing(connection), suppress(FileNotFoundError):
        _write_download(kept, tag, site, at, grace=STALE)


def _write_download(kept: Path, tag: str, site: str, at: datetime, *, grace: timedelta) -> None:
    part, said = kept.with_suffix(".part"), {"tag": tag, "site": site, "taken_back": _count_taken_back()}
    kept.unlink(missing_ok=True)  # nobody gets it any more
    try:
        with translation.override("es"), zipfile.ZipFile(part, "w", zipfile.ZIP_DEFLATED) as book:
            _write_files(book, site, at)
            until = (clock.now() + grace).timestamp() if grace else 0
            book.comment = json.dumps(said | {"until": until}).encode()
        part.replace(kept)
    finally:
        part.unlink(missing_ok=True)  # half a file must not keep a disk full


def _count_taken_back() -> list[int]:
    """Count the facts; of traces, which do not last, also name the newest."""
    names = [one.name for one in TAKEN_BACK]
    return [record.count_entries(*names), *record.count_traces(*names)]


def discard_download() -> None:
    """Delete the file, and one that is being written: they may hold what was erased or withdrawn since."""
    for name in ("datos.part", "datos.zip"):
        (_find_folder() / name).unlink(missing_ok=True)


def _find_folder() -> Path:
    return Path(settings.HOME) / "downloads"


def _open_current(kept: Path, tag: str, site: str, at: datetime) -> IO[bytes] | None:
    try:
        file = kept.open("rb")
    except FileNotFoundError:
        return None
    with suppress(zipfile.BadZipFile), GuardedZip(file, ZipLimits(entries=10_000, unpacked=0)) as book:
        said = json.loads(book.comment)
        if said["site"] == site and (said["tag"] == tag or _is_in_grace(said, at)):
            file.seek(0)
            return file
    file.close()
    return None


def _is_in_grace(said: Mapping[str, Any], at: datetime) -> bool:
    return bool(at.timestamp() < said["until"] and said.get("taken_back") == _count_taken_back())


def write_place(book: zipfile.ZipFile, place: Jurisdiction, *, site: str, at: datetime) -> None:
    """Write the same files with the rows of one place."""
    with translation.override("es"):
        _write_files(book, site, at, only=place)


def _write_files(book: zipfile.ZipFile, site: str, at: datetime, only: Jurisdiction | None = None) -> None:
    head = record.head()  # before the tables: they hold at least what it does
    places = [only] if only else list(Jurisdiction.objects.select_related("parent").order_by("pk"))
    tables = [replace(one, fields=(*_PLACE_FIELDS, *one.fields, _PAGE_FIELD)) for one in every_table()]
    counts = [_write_table(book, one.name, one.fields, _read_places(one, places, site, at)) for one in tables]
    fields = [_spell_codes(replace(field, where=f"{one.name}.csv")) for one in tables for field in one.fields]
    _write_table(book, "diccionario", DICTIONARY_FIELDS, explain(fields))
    told = {
        "site": site,
        "title": settings.SITE_TITLE,
        "at": f"{at.astimezone(UTC):%Y-%m-%d %H:%M} UTC",
        "tables": list(zip(tables, counts, strict=True)),
        "head": head,
    }
    for name, language in (("LEEME.txt", "es"), ("README.txt", "en")):
        with translation.override(language):
            book.writestr(name, table.MARK + render_to_string("portal/readme.txt", told | {"notice": demo_notice()}))
    book.writestr("datapackage.json", json.dumps(_describe_package(tables, site, at), ensure_ascii=False, indent=1))


def _read_places(
    one: OpenTable, places: Sequence[Jurisdiction], site: str, at: datetime
) -> Iterator[Mapping[str, Any]]:
    for place in places:
        for row in () if one.part in list_off(place.unused_parts) else one.read(place, at):
            yield {**row, "place": place.public_id, "place_name": place.name, PAGE: site + row[PAGE]}


def _write_table(
    book: zipfile.ZipFile, name: str, fields: Sequence[Field], records: Iterable[Mapping[str, Any]]
) -> int:
    """Write a CSV with its byte order mark, row by row; return how many there were."""
    count = 0
    with io.TextIOWrapper(book.open(f"{name}.csv", "w"), encoding="utf-8-sig", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(one.name for one in fields)
        for row in records:
            writer.writerow(table.cell_value(row[one.name]) for one in fields)
            count += 1
    return count


def _spell_codes(field: Field) -> Field:
    """Return a field whose meanings name each of its codes."""
    with translation.override("en"):
        return replace(field, es=_mean_in_spanish(field), en=field.meaning)


def _mean_in_spanish(field: Field) -> str:
    with translation.override("es"):
        return field.meaning


def _describe_package(tables: Sequence[OpenTable], site: str, at: datetime) -> dict[str, Any]:
    """Describe the tables as a Tabular Data Package (specs.frictionlessdata.io)."""
    keys = {one.key: one.name for one in tables if one.key}
    return {
        "profile": "tabular-data-package",
        "name": "tequio",
        "title": str(settings.SITE_TITLE),
        "description": f"{demo_notice()} {site}".strip(),
        "homepage": site,
        "created": at.isoformat(timespec="seconds"),
        "licenses": [{"name": "CC-BY-4.0", "path": "https://creativecommons.org/licenses/by/4.0/"}],
        "resources": [_describe_resource(one, keys) for one in tables],
    }


def _describe_resource(one: OpenTable, keys: Mapping[str, str]) -> dict[str, Any]:
    fields = [
        {"name": field.name, "type": _TYPES.get(field.type, "string"), "description": field.meaning}
        for field in one.fields
    ]
    joins = [
        {"fields": field.name, "reference": {"resource": keys[field.name], "fields": field.name}}
        for field in one.fields
        if field.type == "id" and field.name in keys and field.name != one.key
    ]
    optional = {"primaryKey": one.key, "foreignKeys": joins}
    return {
        "profile": "tabular-data-resource",
        "name": one.name,
        "title": str(one.title),
        "path": f"{one.name}.csv",
        "encoding": "utf-8",
        "schema": {"fields": fields, **{name: value for name, value in optional.items() if value}},
    }
