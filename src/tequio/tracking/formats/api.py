"""Indicator formats for programs: what the axes of a plan are asked, and what they answered."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.evidence.vocab import EvidenceKind
from tequio.kit.actor import SYSTEM
from tequio.questionnaires import queries as questionnaires
from tequio.record import queries as record
from tequio.tracking.formats.models import FilledFormat, FormatEvidence, IndicatorFormat, ObservationWindow
from tequio.tracking.formats.queries.formats import filled_visible_to, formats_visible_to, list_wordings
from tequio.tracking.formats.queries.proofs import public_indicator_evidence
from tequio.tracking.formats.vocab import FormatState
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


class WindowOut(Schema):
    """The days in which members observe a proposed format."""

    opens_on: date = Field(description="First day")
    closes_on: date = Field(description="Last day, which counts")
    stated: str = Field(description="Its length as it was said")
    target_session: str = Field(description="Session that will decide")


class FilledOut(Schema):
    """The format of one axis for one period."""

    id: str = Field(description="Identifier in this site")
    urn: str = Field(description="Permanent name")
    url: str = Field(description="Its page for people")
    commitment: str = Field(description="Axis (urn)")
    institution: str = Field(description="Who answers (urn)")
    period: str = Field(description="Period")
    due_on: date = Field(description="Due on")
    submitted_at: datetime | None = Field(description="When it was sent (UTC); null while it is owed")


class AnsweredFormatOut(Thing):
    """What an axis answered to the format of its plan, once it was sent."""

    format: str = Field(description="Which format (urn)")
    commitment: str = Field(description="Axis (urn)")
    institution: str = Field(description="Who answered (urn)")
    period: str = Field(description="Period")
    due_on: date = Field(description="Due on")
    submitted_at: datetime | None = Field(description="When it was sent (UTC)")
    sha256: str = Field(description="Fingerprint of the answers, which the record cites")
    document: dict[str, Any] = Field(description="The answers, as its page shows them; canonical, they have that hash")
    corrections: list[dict[str, str]] = Field(
        description="Each correction, oldest first: its day `on`, its `reason`, and what `was` there since the day "
        "`first`: the answers of a `response` (sent), or the review of evidence of an `indicator` (accepted, returned)"
    )


class IndicatorEvidenceOut(Thing):
    """An accepted piece of evidence of an indicator."""

    filled: str = Field(description="Of which answered format (urn)")
    indicator: str = Field(description="Code of the indicator")
    kind: EvidenceKind = Field(description="Kind")
    title: str = Field(description="What it shows")
    institution: str = Field(description="The institution that handed it in (urn)")
    submitted_at: datetime = Field(description="When it was handed in (UTC)")
    reviewed_at: datetime | None = Field(description="When it was accepted (UTC)")
    reviewer: str | None = Field(description="Office that accepted it (urn)")
    file_url: str = Field(description="The file, or the address that it points at")
    is_shown: bool = Field(description="Whether everybody may open it; a file with personal data is only cited")
    sha256: str = Field(description="Fingerprint of the bytes that were handed in")


class FormatOut(Thing):
    """The indicator format of a plan, once it was proposed."""

    plan: str = Field(description="Its plan (urn)")
    title: str = Field(description="Title")
    state: FormatState = Field(description="How far it is")
    questionnaire: str = Field(description="Its questions (urn of a questionnaire)")
    approved_in: str = Field(description="Session that approved it")
    approved_at: datetime | None = Field(description="When (UTC)")
    windows: list[WindowOut] = Field(description="When it was observed, the newest first")
    filled: list[FilledOut] = Field(description="What was asked of each axis")
    wording: list[dict[str, str]] = Field(description="The questions that an axis is asked in words of its own")


class Formats(Paging):
    """Which formats."""

    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")


class OfAxis(Paging):
    """Of which axis."""

    commitment: str = Field("", pattern=ONE_ID, description="Only of the axis of this id")


@router.get("/formats", response=Listed[FormatOut], summary="Indicator formats", url_name="formats")
def formats(request: HttpRequest, response: HttpResponse, asked: Query[Formats]) -> Any:
    """List the indicator formats that were proposed, with what each axis was asked."""
    found = filter_rows(_public_formats(), asked, plan="plan__public_id")
    return page_by_id(request, response, found, asked, lambda rows: _describe_formats(request, rows))


@router.get("/formats/{id}", response=FormatOut, summary="One format", url_name="format")
def format(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one indicator format."""
    return _describe_formats(request, [get_object_or_404(_public_formats(), public_id=id)])[0]


@router.get(
    "/filled-formats",
    response=Listed[AnsweredFormatOut],
    summary="What axes answered",
    url_name="filled_formats",
)
def filled_formats(request: HttpRequest, response: HttpResponse, asked: Query[OfAxis]) -> Any:
    """List the indicator formats that axes filled and sent, with their answers."""
    found = filter_rows(filled_visible_to(SYSTEM), asked, commitment="commitment__public_id")
    return page_by_id(request, response, found, asked, lambda rows: _describe_answered_formats(request, rows))


@router.get(
    "/indicator-evidence",
    response=Listed[IndicatorEvidenceOut],
    summary="Evidence of indicators",
    url_name="indicator_evidence",
)
def indicator_evidence(request: HttpRequest, response: HttpResponse, asked: Query[OfAxis]) -> Any:
    """List the accepted evidence of indicators."""
    found = filter_rows(
        public_indicator_evidence().select_related("reviewer"), asked, commitment="filled__commitment__public_id"
    )
    return page_by_id(request, response, found, asked, lambda rows: _describe_indicator_evidence(request, rows))


def _public_formats() -> QuerySet[IndicatorFormat]:
    filled = "filled__commitment__plan__jurisdiction", "filled__institution", "filled__response"
    return formats_visible_to(SYSTEM).prefetch_related("windows", "wordings__commitment", *filled)


def _describe_formats(request: HttpRequest, rows: Sequence[IndicatorFormat]) -> list[FormatOut]:
    told = newest_by_subject(request, record.newest_of(one.plan.urn for one in rows))
    return [
        FormatOut(
            **thing_fields(request, one, told, chain=one.plan.urn),
            plan=one.plan.urn,
            title=one.questionnaire.title,
            state=FormatState(one.state),
            questionnaire=one.questionnaire.urn,
            approved_in=one.approved_in,
            approved_at=one.approved_at,
            windows=[_describe_window(window) for window in one.windows.all()],
            filled=[
                _describe_filled_format(request, filled)
                for filled in one.filled.all()
                if filled.commitment.is_published
            ],
            wording=list_wordings(one.wordings.all()),
        )
        for one in rows
    ]


def _describe_window(one: ObservationWindow) -> WindowOut:
    said = ("opens_on", "closes_on", "stated", "target_session")
    return WindowOut(**{name: getattr(one, name) for name in said})


def _describe_filled_format(request: HttpRequest, one: FilledFormat) -> FilledOut:
    return FilledOut(
        id=one.public_id,
        urn=one.urn,
        url=request.build_absolute_uri(one.get_absolute_url()),
        commitment=one.commitment.urn,
        institution=one.institution.urn,
        period=one.label,
        due_on=one.due_on,
        submitted_at=one.response.submitted_at,
    )


def _describe_answered_formats(request: HttpRequest, rows: Sequence[FilledFormat]) -> list[AnsweredFormatOut]:
    told = newest_by_subject(request, record.newest_of(one.commitment.urn for one in rows))
    sent = questionnaires.response_texts(one.response_id for one in rows)
    return [
        AnsweredFormatOut(
            **thing_fields(request, one, told, chain=one.commitment.urn),
            format=one.format.urn,
            commitment=one.commitment.urn,
            institution=one.institution.urn,
            period=one.label,
            due_on=one.due_on,
            submitted_at=one.response.submitted_at,
            sha256=one.response.sha256,
            document=sent[one.response_id],
            corrections=one.corrections,
        )
        for one in rows
    ]


def _describe_indicator_evidence(request: HttpRequest, rows: Sequence[FormatEvidence]) -> list[IndicatorEvidenceOut]:
    told = newest_by_subject(request, record.newest_of(one.filled.commitment.urn for one in rows))
    return [
        IndicatorEvidenceOut(
            **thing_fields(request, one, told, chain=one.filled.commitment.urn),
            filled=one.filled.urn,
            indicator=one.indicator,
            kind=EvidenceKind(one.kind),
            title=one.title,
            institution=one.office.institution.urn,
            submitted_at=one.submitted_at,
            reviewed_at=one.reviewed_at,
            reviewer=one.reviewer.urn if one.reviewer else None,
            file_url=request.build_absolute_uri(one.address) if one.file else one.url,
            is_shown=one.file is None or not one.file.is_private,
            sha256=one.proof.sha256,
        )
        for one in rows
    ]
