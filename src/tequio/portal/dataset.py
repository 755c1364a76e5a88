"""Everything public of the site as one ZIP: the rooms' tables (kit/dataset.py), their dictionary, and what to know.

It is written to a file a place at a time, by one process at a time, and kept while nothing that it tells of moves.
"""

from __future__ import annotations

import csv
import io
import json
import zipfile
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from time import monotonic
from typing import IO, Any

from django.conf import settings
from django.http import FileResponse, HttpResponseBase
from django.template.loader import render_to_string
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.agreements.events import PledgeWithdrawn
from tequio.catalogue.events.datasets import DatasetWithdrawn
from tequio.catalogue.events.versions import VersionErased, VersionWithdrawn
from tequio.catalogue.inventory.events import LineWithdrawn
from tequio.catalogue.planning.events import PublicationPlanWithdrawn
from tequio.consultations.clarity.events import ClaritySurveyWithdrawn
from tequio.consultations.deliveries.events import ProgrammeWithdrawn
from tequio.consultations.events import CallWithdrawn
from tequio.consultations.priorities.events import RankingWithdrawn
from tequio.contributions.events import ContributionEdited, ContributionErased, ContributionHidden, ContributionMasked
from tequio.diagnostics.events import BriefWithdrawn, DiagnosisReopened, DiagnosisWithdrawn
from tequio.diagnostics.requests.events import RequestReportWithdrawn
from tequio.drafting.events import DraftWithdrawn
from tequio.formalities.correspondence.events import LetterWithdrawn
from tequio.formalities.signing.events import ScanRemoved
from tequio.forum.acts.events import PaperActWithdrawn
from tequio.forum.events import HolderCorrected
from tequio.forum.joining.events import AppealWithdrawn, InterestRemoved
from tequio.gatherings.events import GatheringReportWithdrawn
from tequio.gatherings.tables.events import TableRemoved
from tequio.kit import clock, table
from tequio.kit.build import identify_build
from tequio.kit.dataset import PAGE, OpenTable, every_table
from tequio.kit.dictionary import DICTIONARY_FIELDS, Field, column, explain
from tequio.kit.event import BY_NAME
from tequio.kit.part import list_off
from tequio.kit.route import address_of
from tequio.lab.events import CreditErased, WorkWithdrawn
from tequio.lab.programme.events import CreditsRenewed
from tequio.outreach.events import ItemWithdrawn
from tequio.people.events import (
    AllyHidden,
    ApproachRemoved,
    ContactEnded,
    ContactForgotten,
    ContactPublished,
    InstitutionRemoved,
    NetworkRemoved,
    OrganisationWithdrawn,
    PartsChosen,
    PopulationRemoved,
    PostRemoved,
)
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.plans.events import CommitmentWithdrawn, PlanWithdrawn
from tequio.plans.models import ActionPlan
from tequio.portal.queries.told import list_zones
from tequio.practices.bank.events import CopyRemoved, SheetWithdrawn
from tequio.record import queries as record
from tequio.record.events import EntryErased
from tequio.reports.events import ReportWithdrawn
from tequio.tracking.events import ReviewUndone
from tequio.tracking.formats.events import FormatReviewUndone
from tequio.training.events import CycleWithdrawn
from tequio.training.library.events import MaterialWithdrawn
from tequio.web import keeper, large
from tequio.web.page import demo_notice

# With more places and plans than LARGE no program waits while it is written, and it is kept for STALE, unless something
# is TAKEN_BACK. A worker deletes the file then (reactions.py), but it may be down, or on another machine.
LARGE, STALE = 30, timedelta(hours=1)
TAKEN_BACK = (
    DiagnosisReopened, GatheringReportWithdrawn,
    ContributionEdited, CopyRemoved, DraftWithdrawn, SheetWithdrawn, WorkWithdrawn, CycleWithdrawn,
    ContributionMasked, ApproachRemoved, NetworkRemoved, PopulationRemoved,
    AllyHidden, CommitmentWithdrawn, ContactEnded, ContactForgotten, ContactPublished, ContributionErased,
    ContributionHidden, DatasetWithdrawn, EntryErased, InstitutionRemoved, InterestRemoved, ItemWithdrawn,
    LetterWithdrawn, LineWithdrawn, MaterialWithdrawn, OrganisationWithdrawn,
    PartsChosen, PlanWithdrawn, PledgeWithdrawn, PostRemoved, PublicationPlanWithdrawn, RankingWithdrawn, TableRemoved,
    AppealWithdrawn, CallWithdrawn, ProgrammeWithdrawn, ClaritySurveyWithdrawn,
    ReportWithdrawn, RequestReportWithdrawn, ScanRemoved, PaperActWithdrawn,
    FormatReviewUndone, ReviewUndone, CreditErased, CreditsRenewed, HolderCorrected,
    VersionErased, VersionWithdrawn, BriefWithdrawn, DiagnosisWithdrawn,
)  # fmt: skip
_TAKING_BACK = (
    "eras", "withdr", "hidden", "removed", "deleted", "undone", "forgotten", "revoked", "taken-back", "copy-unlisted",
    "copy-renewed", "file-screened", "sharing-decided",
)  # fmt: skip
SHELF = "everything"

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
    _("Governments"),
    (
        column("urn", "urn", "Nombre permanente, como en el registro", "Permanent name, as in the record"),
        column("level", "code", "Nivel de gobierno", "Level of government", codes=Level.choices),
        column("parent", "id", "Lugar dentro del que está", "Place within which it lies"),
    ),
    _read_place,
    key="place",
)


def is_large() -> bool:
    """Tell whether the site's file takes too long for a program to wait."""
    return Jurisdiction.objects.count() + ActionPlan.objects.count() > LARGE


def describe_download(
    tag: str, *, site: str, at: datetime, send: Callable[[IO[bytes]], HttpResponseBase] = FileResponse
) -> large.Download:
    """Describe the file of a state of the site; without a tag, the one that is given for an hour whatever changes."""
    return large.Download(
        shelf=SHELF,
        name=large.hash_words(site),
        state=large.hash_words(tag),
        is_pinned=bool(tag),
        mark=_mark_download,
        seconds=int(STALE.total_seconds()),
        write=partial(_write_download, site, at),
        send=send,
        context={"title": _("Open data"), "back_url": address_of("portal:data")},
    )


def open_current(tag: str, *, site: str) -> IO[bytes] | None:
    """Open the file of the site's present state, under any mark: taking something back makes another state."""
    for path in keeper.find_shelf(SHELF).glob(f"*-{large.hash_words(site)}{large.hash_words(tag)}.whole"):
        with suppress(FileNotFoundError):
            return path.open("rb")
    return None


def open_download(tag: str, *, site: str, at: datetime) -> IO[bytes] | None:
    """Open the file that tells of a state of the site, writing it if need be; None while it is being written."""
    is_aside = is_large()
    download = describe_download("" if is_aside else tag, site=site, at=at)
    copy = download.name_copy(download.state)
    if not copy.is_whole and (turn := keeper.take_turn(SHELF, is_office=False)):
        if is_aside:
            keeper.begin_copy(copy, download.write, turn)
            return None
        keeper.write_copy(copy, download.write, turn)
    return copy.open()


def _write_download(site: str, at: datetime, file: IO[bytes], tell: large.Tell) -> None:
    with translation.override("es"), zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as book:
        _write_files(book, site, at, tell=tell)


def _mark_download() -> str:
    return large.hash_words(_count_events([one.name for one in TAKEN_BACK]))


def count_taken_back() -> list[int]:
    """Count all that was taken back, public or not: other large files also hold evidence and drafts."""
    named = [name for name in BY_NAME if any(word in name for word in _TAKING_BACK)]
    return _count_events([*named, *(one.name for one in TAKEN_BACK)])


def _count_events(names: Sequence[str]) -> list[int]:
    """Count the facts; of traces, which do not last, also name the newest."""
    return [record.count_entries(*names), *record.count_traces(*names)]


def describe_state() -> tuple[str, list[str]]:
    """Return what changes with anything that a file may tell, and the day in each of the places' zones."""
    days = [clock.today(zone).isoformat() for zone in list_zones()]
    return f"{identify_build()} {record.newest_entries()} {record.newest_trace()} {days}", days


def discard_download() -> None:
    """Delete this and the other large files, also half written: they may hold what was erased or withdrawn since."""
    for shelf in (SHELF, *large.list_kept()):
        keeper.sweep_copies("", shelf)
    for name in ("datos.part", "datos.zip"):  # where 0.2.0 kept it
        keeper.find_shelf(name).unlink(missing_ok=True)


class Sweeper:
    """Deletes this machine's large files that nobody gets any more. A reaction reaches one machine only."""

    next_at = 0.0

    def sweep_downloads(self) -> int:
        """Look every few seconds; a chore of the worker."""
        if monotonic() >= self.next_at:
            self.next_at = monotonic() + 5
            for shelf in large.list_kept():
                keeper.sweep_copies(large.mark_taken_back(), shelf)
            if any(keeper.find_shelf(SHELF).glob("*-*")):
                keeper.sweep_copies(_mark_download(), SHELF, int(STALE.total_seconds()))
        return 0


def write_place(book: zipfile.ZipFile, place: Jurisdiction, *, site: str, at: datetime) -> None:
    """Write the same files with the rows of one place."""
    with translation.override("es"):
        _write_files(book, site, at, only=place)


def _write_files(
    book: zipfile.ZipFile, site: str, at: datetime, only: Jurisdiction | None = None, tell: large.Tell = int
) -> None:
    head = record.head()  # before the tables: they hold at least what it does
    places = [only] if only else list(Jurisdiction.objects.select_related("parent").order_by("pk"))
    tables = [replace(one, fields=(*_PLACE_FIELDS, *one.fields, _PAGE_FIELD)) for one in every_table()]
    counts = [
        _write_table(book, one.name, one.fields, _read_places(one, places, site, at))
        for one in large.count_off(tables, tell)
    ]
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
