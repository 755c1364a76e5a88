"""The public list of reports, and the two tables of each."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.requests import policies
from tequio.diagnostics.requests.models import RequestReport
from tequio.diagnostics.requests.queries import reports
from tequio.diagnostics.requests.vocab import ReportState
from tequio.kit import dataset
from tequio.kit.dictionary import Field
from tequio.people.models import Jurisdiction
from tequio.web.lists import API, DATA, FILES, Column, ForPrograms, Order, PublicList, Urn, describe_columns
from tequio.web.ways import Way

_DAYS = (Column("starts_on", _("First day"), date), Column("ends_on", _("Last day"), date))
_FIGURES = _(
    "For all (institution is null) and for each institution: received, staff, load; and, rounded to fives, personal, "
    "without_topic and ranking. What is too small to be told is null, or not ranked"
)

REPORTS = PublicList(
    name="demands",
    route="solicitudes",
    title=_("Requests for information"),
    lede=_("What people ask institutions for most, period by period, and how many people answer. Never who asked."),
    empty=_("A report for each period will be here, with its topics in their order and the load of each institution."),
    rows=reports.published_reports,
    every=reports.every_report,
    keeps=policies.can_keep_requests,
    columns=(
        Column("demand", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Title")),
        *_DAYS,
        Column("caveat", _("What a reader should know"), where=DATA),
        Column(
            "topics",
            _("Each topic: name, words, is_suggested (its group was model-labelled)"),
            list[dict[str, Any]],
            where=API,
        ),
        Column("figures", _FIGURES, list[dict[str, Any]], reports.describe_figures, where=API),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column("state", _("Publication"), ReportState, is_internal=True),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("title", "starts_on", "ends_on"),
    orders=(Order("", ("-ends_on", "starts_on")),),
    buttons=(Way(_("Import and group requests"), "diagnostics:request_workbench", policies.can_keep_requests),),
    programs=ForPrograms(
        "demand",
        "The requests for information of a period, by topic and institution.",
        rows=lambda: reports.with_tallies(reports.published_reports()),
    ),
)

_WHOSE = (
    Column("demand", _("Permanent name"), Urn),
    *_DAYS,
    Column("addressee", _("Institution"), meaning=_("The one that was asked, or all together: do not add both")),
)
_ROUNDED = _("Less than five from the true count; five or fewer are not shown")
_TITLES = {"temas": _("What people ask for most"), "carga": _("Load of requests")}
_TABLES = {
    "temas": (
        Column("rank", _("Place in the ranking"), int),
        Column("topic", _("Topic")),
        Column("requests", _("Requests, rounded"), int, meaning=_ROUNDED),
    ),
    "carga": (
        Column("received", _("Requests received"), int),
        Column("staff", _("People who answer"), Decimal | None),
        Column("load", _("Requests for each person"), Decimal | None),
        Column("personal", _("About personal data, rounded"), int | None, meaning=_ROUNDED),
        Column("without_topic", _("Without a topic, rounded"), int | None, meaning=_ROUNDED),
    ),
}


def describe_table(table: str) -> list[Field]:
    """Say what the columns of a report's table mean."""
    return describe_columns([*_WHOSE, *_TABLES[table]], f"solicitudes-{table}.csv")


def list_records(table: str, report: RequestReport) -> Iterator[dict[str, Any]]:
    """Yield the rows of a report's table. Topics with one count share their place."""
    for tally in report.tallies.all():
        whose = {
            "demand": report.urn,
            "starts_on": report.starts_on,
            "ends_on": report.ends_on,
            "addressee": tally.institution.name if tally.institution else str(_("All institutions")),
        }
        if table == "carga":
            yield whose | {one.name: one.read_value(tally) for one in _TABLES[table]}
            continue
        counts = [count for _name, count in tally.ranking]
        for name, count in tally.ranking:
            yield whose | {"rank": counts.index(count) + 1, "topic": name, "requests": count}


def list_open_tables(part: str) -> list[dataset.OpenTable]:
    """Return the reports and their figures, for the download of everything."""

    def read(table: str, place: Jurisdiction, _at: datetime) -> Iterator[dict[str, Any]]:
        for report in REPORTS.rows_for_programs().filter(jurisdiction=place):
            page = {dataset.PAGE: report.get_absolute_url()}
            yield from (one | page for one in list_records(table, report))

    return [
        REPORTS.open_table(part=part),
        *(
            dataset.OpenTable(f"solicitudes-{one}", title, describe_table(one), partial(read, one), part)
            for one, title in _TITLES.items()
        ),
    ]
