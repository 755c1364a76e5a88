"""Reports, for programs. Each row is told as the database has it: a monitor names what the record says otherwise."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.http import HttpRequest, HttpResponse
from ninja import Field, Query, Router, Schema

from tequio.record import queries as record
from tequio.reports.lists import REPORTS
from tequio.reports.models import Edition, Report
from tequio.reports.queries.reports import ever_withdrawn_reports, published_editions
from tequio.web import api
from tequio.web.api.lists import add_list

router = Router(tags=["reports"])
ROUTERS = (router,)

add_list(router, REPORTS)


class ReportVersionOut(Schema):
    """One version of a report. It is never changed; it goes only when its report does."""

    id: str = Field(description="Place in the list: what `after` takes")
    report: str = Field(description="Of which report (urn)")
    url: str = Field(description="Its page; with `.json` for the last slash, the text that the record cites")
    entry: api.Newest | None = Field(description="The newest entry of the record about that report")
    number: int = Field(description="Its number: 1 is the first")
    issued_on: date = Field(description="The day on which it was published")
    reason: str = Field(description="Why it came; empty for the first")


class WithdrawnReportOut(api.Thing):
    """What stays of a report that was withdrawn."""

    title: str = Field(description="Its last title")
    version: int = Field(description="The number of its last version")
    reason: str = Field(description="Why it was withdrawn")
    is_taken_back: bool = Field(False, description="Whether it was published again, as the next version")


class ReportVersions(api.Paging):
    """Which versions."""

    after: str = Field("", pattern=r"^[0-9]{0,18}$", description="Go on after the version of this id")
    report: str = Field("", pattern=api.ONE_ID, description="Only of the report of this id")


@router.get(
    "/report-versions",
    response={200: api.Listed[ReportVersionOut], **api.REFUSALS},
    summary="Versions of reports",
    url_name="report-versions",
)
def list_report_versions(request: HttpRequest, response: HttpResponse, asked: Query[ReportVersions]) -> Any:
    """List every version of the published reports, the oldest first, with its reason."""
    found = api.filter_rows(published_editions(), asked, report="report__public_id")
    return api.page_by_number(request, response, found, asked, lambda rows: _describe_editions(request, rows))


@router.get(
    "/withdrawn-reports",
    response={200: api.Listed[WithdrawnReportOut], **api.REFUSALS},
    summary="Withdrawn reports",
    url_name="withdrawn-reports",
)
def list_withdrawn_reports(request: HttpRequest, response: HttpResponse, asked: Query[api.Paging]) -> Any:
    """List each withdrawal of a report, with its title and the reason; also those that were taken back."""
    return api.page_by_id(
        request, response, ever_withdrawn_reports(), asked, lambda rows: _describe_gone(request, rows)
    )


def _describe_editions(request: HttpRequest, rows: Sequence[Edition]) -> list[ReportVersionOut]:
    told = api.newest_by_subject(request, record.newest_of({one.report.urn for one in rows}))
    return [
        ReportVersionOut(
            id=str(one.pk),
            report=one.report.urn,
            url=request.build_absolute_uri(one.get_absolute_url()),
            entry=told.get(one.report.urn),
            number=one.number,
            issued_on=one.issued_on,
            reason=one.reason,
        )
        for one in rows
    ]


def _describe_gone(request: HttpRequest, rows: Sequence[Report]) -> list[WithdrawnReportOut]:
    told = api.newest_by_subject(request, record.newest_of(one.urn for one in rows))
    return [
        WithdrawnReportOut(**api.thing_fields(request, one, told), **gone, is_taken_back=gone["version"] < one.version)
        for one in rows
        for gone in one.withdrawals
    ]
