"""What each side says of a commitment, and the periods of a plan, for programs."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.plans.vocab import State
from tequio.record import queries as record
from tequio.tracking.models import Assessment, Period, PeriodReason, PeriodReport
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import Completion, Track
from tequio.web.api import (
    ID,
    ONE_ID,
    Listed,
    Paging,
    Thing,
    filter_rows,
    newest_by_subject,
    page_by_id,
    thing_fields,
)

router = Router(tags=["tracking"])


class ReplyOut(Schema):
    """What the assessed side answered."""

    at: datetime = Field(description="When (UTC)")
    text: str = Field(description="The reply")
    office: str = Field(description="Office that answered (urn)")


class AssessmentOut(Thing):
    """What one side says of a commitment on the Partnership's scale. It is never edited: another takes its place."""

    commitment: str = Field(description="Of which commitment (urn)")
    track: Track = Field(description="Which side speaks")
    completion: Completion = Field(description="Completion, on the Partnership's scale")
    early_results: str = Field(description="Early results; empty if it does not say")
    opened: str = Field(description="Did it open government? Empty if it does not say")
    explanation: str = Field(description="Why")
    references: str = Field(description="What it rests on")
    source_url: str = Field(description="Where the IRM published it")
    source_on: date | None = Field(description="When the IRM published it")
    at: datetime = Field(description="When it was written here (UTC)")
    office: str = Field(description="Office that wrote it (urn)")
    is_current: bool = Field(description="No later one took its place")
    reply: ReplyOut | None = Field(description="What the assessed side answered")


class PeriodReportOut(Schema):
    """What an institution sent for a period."""

    institution: str = Field(description="Who sent it (urn)")
    at: datetime = Field(description="When (UTC)")
    is_late: bool = Field(description="Whether reports were past due by then")
    sha256: str = Field(description="Fingerprint of its summary and its reasons")


class PeriodOut(Thing):
    """A reporting period of a plan."""

    plan: str = Field(description="Its plan (urn)")
    name: str = Field(description="Its name")
    starts_on: date = Field(description="First day")
    ends_on: date = Field(description="Last day")
    opens_on: date = Field(description="Reports are taken from this day")
    closes_on: date = Field(description="Reports are due by this day")
    closed_at: datetime | None = Field(description="When it closed for ever (UTC)")
    corrections: list[dict[str, str]] = Field(description="What it said before each correction, with its reason")
    reports: list[PeriodReportOut] = Field(description="The oldest first; of each institution, the last one counts")
    snapshot_sha256: str = Field(description="Fingerprint of what was true then; empty while it is open")
    snapshot_url: str = Field(description="What was true then; empty while it is open")


class Assessments(Paging):
    """Which assessments."""

    commitment: str = Field("", pattern=ONE_ID, description="Only of the commitment of this id")
    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")
    track: Track | None = Field(None, description="Only of this side")


class Periods(Paging):
    """Which periods."""

    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")


@router.get("/assessments", response=Listed[AssessmentOut], summary="Assessments", url_name="assessments")
def assessments(request: HttpRequest, response: HttpResponse, asked: Query[Assessments]) -> Any:
    """List what each side said of published commitments, the oldest first."""
    above = {"commitment": "commitment__public_id", "plan": "commitment__plan__public_id"}
    found = filter_rows(_public_assessments(), asked, track="track", **above)
    return page_by_id(request, response, found, asked, lambda rows: _describe_assessments(request, rows))


@router.get("/assessments/{id}", response=AssessmentOut, summary="One assessment", url_name="assessment")
def assessment(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one assessment."""
    return _describe_assessments(request, [get_object_or_404(_public_assessments(), public_id=id)])[0]


@router.get("/periods", response=Listed[PeriodOut], summary="Reporting periods", url_name="periods")
def periods(request: HttpRequest, response: HttpResponse, asked: Query[Periods]) -> Any:
    """List the reporting periods of published plans."""
    found = filter_rows(_public_periods(), asked, plan="plan__public_id")
    return page_by_id(request, response, found, asked, lambda rows: _describe_periods(request, rows))


@router.get("/periods/{id}", response=PeriodOut, summary="One period", url_name="period")
def period(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one reporting period."""
    return _describe_periods(request, [get_object_or_404(_public_periods(), public_id=id)])[0]


def _public_assessments() -> QuerySet[Assessment]:
    related = ("commitment__plan__jurisdiction", "office", "reply__office", "successor")
    return Assessment.objects.filter(public("commitment__")).select_related(*related)


def _public_periods() -> QuerySet[Period]:
    found = Period.objects.filter(plan__state=State.PUBLISHED).select_related("plan__jurisdiction", "snapshot")
    reasons = Prefetch("reasons", PeriodReason.objects.select_related("milestone"))
    reports = PeriodReport.objects.select_related("institution").prefetch_related(reasons).order_by("pk")
    return found.prefetch_related(Prefetch("reports", reports))


def _describe_report(one: PeriodReport) -> PeriodReportOut:
    cited = one.hash_words(one.reasons.all())
    return PeriodReportOut(institution=one.institution.urn, at=one.at, is_late=one.is_late, sha256=cited)


def _describe_assessments(request: HttpRequest, rows: Sequence[Assessment]) -> list[AssessmentOut]:
    told = newest_by_subject(request, record.newest_of(one.commitment.urn for one in rows))
    return [
        AssessmentOut(
            **thing_fields(
                request, one, told, chain=one.commitment.urn, path=_page_address("assessments", one.commitment)
            ),
            commitment=one.commitment.urn,
            track=Track(one.track),
            completion=Completion(one.completion),
            early_results=one.early_results,
            opened=one.opened,
            explanation=one.explanation,
            references=one.references,
            source_url=one.source_url,
            source_on=one.source_on,
            at=one.at,
            office=one.office.urn,
            is_current=getattr(one, "successor", None) is None,
            reply=_describe_reply(one),
        )
        for one in rows
    ]


def _describe_reply(one: Assessment) -> ReplyOut | None:
    said = getattr(one, "reply", None)
    return ReplyOut(at=said.at, text=said.text, office=said.office.urn) if said else None


def _describe_periods(request: HttpRequest, rows: Sequence[Period]) -> list[PeriodOut]:
    told = newest_by_subject(request, record.newest_of(one.plan.urn for one in rows))
    return [
        PeriodOut(
            **thing_fields(
                request, one, told, chain=one.plan.urn, path=_page_address("period", one.plan, one.public_id)
            ),
            plan=one.plan.urn,
            name=one.name,
            starts_on=one.starts_on,
            ends_on=one.ends_on,
            opens_on=one.opens_on,
            closes_on=one.closes_on,
            closed_at=one.closed_at,
            corrections=one.corrections,
            reports=[_describe_report(sent) for sent in one.reports.all()],
            snapshot_sha256=one.snapshot.sha256 if one.is_closed else "",
            snapshot_url=request.build_absolute_uri(_page_address("snapshot_json", one.plan, one.public_id))
            if one.is_closed
            else "",
        )
        for one in rows
    ]


def _page_address(name: str, thing: Any, *more: str) -> str:
    """Return the address of a page below a plan or a commitment."""
    place = thing.jurisdiction if hasattr(thing, "jurisdiction") else thing.plan.jurisdiction
    kwargs = {"jurisdiction": place.slug, "public_id": thing.public_id, "slug": thing.slug}
    return reverse(f"tracking:{name}", kwargs=kwargs | ({"period_id": more[0]} if more else {}))
