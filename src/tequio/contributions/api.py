"""What people say and what offices answer, for programs: what everybody reads on the pages, and nothing else."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Annotated, Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.contributions import queries
from tequio.contributions.models import Answer, Contribution, Point
from tequio.contributions.vocab import Channel, Kind, Origin, Purpose, Reason, Ruling, State
from tequio.kit import clock
from tequio.people.models import Jurisdiction
from tequio.record import queries as record
from tequio.record.queries import beside
from tequio.web.api import (
    ID,
    ONE_ID,
    URN,
    Listed,
    Newest,
    Paging,
    Thing,
    build_page,
    code_schema,
    filter_rows,
    newest_by_subject,
    page_by_id,
    page_by_number,
    thing_fields,
)

router = Router(tags=["contributions"])
ROUTERS = (router,)
_Kind = Annotated[Kind, code_schema(Kind)]
_State = Annotated[State, code_schema(State)]
_Origin = Annotated[Origin, code_schema(Origin)]


class ReasonOut(Schema):
    """A reasoned answer of an office."""

    at: datetime = Field(description="When (UTC)")
    ruling: Ruling = Field(description="What was decided")
    text: str = Field(description="Why")
    office: str = Field(description="Office that answered (urn)")
    institution: str = Field(description="Its institution (urn)")


class PointOut(Schema):
    """One thing that a contribution says."""

    number: int = Field(description="Its number within the contribution")
    text: str = Field(description="The words; empty: the whole contribution")
    ruling: Ruling | str = Field(description="What was decided; empty while nobody answered")
    group: str = Field(description="Title of the group of points that say the same; empty if it stands in none")
    assignee: str | None = Field(description="Institution to which it is assigned (urn)")
    due_on: date | None = Field(description="Day by which that one is to answer; `answer_by` holds all the same")
    outcome: str | None = Field(description="The paragraph that it changed, or the commitment that it became (urn)")
    answers: list[ReasonOut] = Field(description="Its answers, the newest first; that one counts")


class ContributionOut(Thing):
    """A question, comment, disagreement or proposal. What was hidden or withdrawn keeps its place without its words."""

    about: str = Field(description="What it is about (urn)")
    purpose: Purpose = Field(description="talk, or review: the comments of a draft")
    kind: _Kind = Field(description="What it is")
    origin: _Origin = Field(
        description="site: written here; entered: an office wrote it down for somebody; "
        "document: it came with a document, and no fact states it"
    )
    entered_by: str | None = Field(description="Office that wrote it down for somebody (urn)")
    channel: Annotated[Channel, code_schema(Channel)] = Field(description="Where it was said")
    source: str = Field(description="Which table, group or letter; empty if it was hidden or withdrawn")
    passage: str | None = Field(description="The part of the thing that it is about (urn)")
    quote: str = Field(description="The thing's own words that it points at; empty if it was hidden or withdrawn")
    state: _State = Field(description="Whether everybody reads it")
    hidden_for: str = Field(description=f"Why it was hidden: {', '.join(Reason.values)}; empty unless it is")
    is_late: bool = Field(description="Whether it came after the last day")
    name: str = Field(description="Name or pseudonym that its author chose to show; empty if none")
    institution: str | None = Field(description="For which institution it speaks (urn)")
    office: str | None = Field(description="Office that speaks (urn); null for anybody else")
    text: str = Field(description="The words; empty if it was hidden or withdrawn")
    submitted_at: datetime = Field(description="When it was said (UTC)")
    edited_at: datetime | None = Field(description="When its author last edited its text (UTC); null if never")
    answer_by: date | None = Field(description="Last day to answer in time")
    answered_at: datetime | None = Field(description="When its last point was answered (UTC)")
    waited_days: float | None = Field(description="Days from being said to being answered")
    points: list[PointOut] = Field(description="What it says, point by point")
    disclosures: list[str] = Field(
        description="What proves its words: each with the salt of its digest in the record (RFC 9901)"
    )


class AnswerOut(ReasonOut):
    """One answer, also if a later one corrected it. It is never edited."""

    id: str = Field(description="Place in the list: what `after` takes")
    contribution: str = Field(description="To what (urn)")
    point: int = Field(description="To which of its points")
    url: str = Field(description="Its page for people")
    entry: Newest | None = Field(description="The newest entry of the record about what was spoken of")


class PaceOut(Schema):
    """How soon a place answers what is asked on its pages; what was hidden or withdrawn does not count."""

    jurisdiction: str = Field(description="Which place (urn)")
    url: str = Field(description="Its page")
    entry: Newest | None = Field(description="The newest entry of the record about the place")
    answer_days: int = Field(description="Working days within which it promises an answer")
    received: int = Field(description="How many were asked")
    answered: int = Field(description="How many were answered whole")
    in_time: int = Field(description="How many of those by their last day in time")
    waiting: int = Field(description="How many wait for an answer")
    overdue: int = Field(description="How many of those past their last day, today in that place")
    median_days: float | None = Field(description="Median of the calendar days that those answered took; null if none")


class Contributions(Paging):
    """Which contributions."""

    about: str = Field("", pattern=f"^$|{URN}", description="Only about the thing of this urn, and all beneath it")
    kind: _Kind | None = Field(None, description="Only of this kind")
    is_answered: bool | None = Field(None, description="Only those answered, or those that wait")


@router.get(
    "/contributions",
    response=Listed[ContributionOut],
    summary="What people say",
    url_name="contributions",
)
def contributions(request: HttpRequest, response: HttpResponse, asked: Query[Contributions]) -> Any:
    """List what people said about public things and what was answered, the oldest first; a page may hold fewer."""
    found = filter_rows(
        queries.contributions_with_details().without_error_reports().exclude(thread__purpose=Purpose.ERRORS),
        asked,
        kind="kind",
    )
    if asked.about:
        found = found.filter(thread__thing=asked.about) | found.filter(thread__subject=asked.about)
    if asked.is_answered is not None:
        found = found.filter(answered_at__isnull=not asked.is_answered)
    if asked.after:
        found = found.filter(pk__gt=Contribution.objects.filter(public_id=asked.after).values("pk")[:1])
    rows = list(found.order_by("pk")[: asked.limit + 1])
    return build_page(request, response, rows, asked.limit, lambda shown: _describe_contributions(request, shown))


@router.get("/contributions/{id}", response=ContributionOut, summary="One of them", url_name="contribution")
def contribution(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one contribution with its answers."""
    rows = (
        queries.contributions_with_details()
        .without_error_reports()
        .exclude(thread__purpose=Purpose.ERRORS)
        .filter(public_id=id)
    )
    said = _describe_contributions(request, list(rows))
    if not said:
        raise Http404
    return said[0]


class Answers(Paging):
    """Which answers."""

    after: str = Field("", pattern=r"^[0-9]{0,18}$", description="Go on after the answer of this id")
    contribution: str = Field("", pattern=ONE_ID, description="Only to the contribution of this id")


@router.get("/answers", response=Listed[AnswerOut], summary="What is answered", url_name="answers")
def answers(request: HttpRequest, response: HttpResponse, asked: Query[Answers]) -> Any:
    """List every answer that an office gave to what people say, the oldest first; a page may hold fewer."""
    found = filter_rows(queries.answers_to_all(), asked, contribution="point__contribution__public_id")
    return page_by_number(request, response, found, asked, lambda rows: _describe_answers(request, rows))


@router.get("/response-times", response=Listed[PaceOut], summary="Response times", url_name="response_times")
def response_times(request: HttpRequest, response: HttpResponse, asked: Query[Paging]) -> Any:
    """List how soon each place answers what people ask."""
    return page_by_id(request, response, Jurisdiction.objects.all(), asked, lambda rows: _describe_paces(request, rows))


@router.get("/response-times/{id}", response=PaceOut, summary="Of one place", url_name="response_time")
def response_time(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give how soon the place of an id answers."""
    return _describe_paces(request, [get_object_or_404(Jurisdiction, public_id=id)])[0]


def _describe_paces(request: HttpRequest, rows: Sequence[Jurisdiction]) -> list[PaceOut]:
    told = newest_by_subject(request, record.newest_of(one.urn for one in rows))
    paces, rules = queries.paces_of(rows, at=clock.now()), queries.rules_in(rows)
    counts = ("received", "answered", "in_time", "waiting", "overdue")
    return [
        PaceOut(
            jurisdiction=one.urn,
            url=request.build_absolute_uri(reverse("contributions:pace", args=[one.slug])),
            entry=told.get(one.urn),
            answer_days=rules[one.pk].answer_days,
            median_days=paces[one.pk].median,
            **{name: getattr(paces[one.pk], name) for name in counts},
        )
        for one in rows
    ]


def _describe_contributions(request: HttpRequest, rows: Sequence[Contribution]) -> list[ContributionOut]:
    """Show contributions; nothing about what is no longer public."""
    public = record.resolve({one.thread.thing for one in rows})
    told = newest_by_subject(request, record.newest_of(one.thread.subject for one in rows))
    shown = [queries.copies_by_entry(one) for one in rows if one.state == State.SHOWN and one.thread.thing in public]
    proofs = beside.disclosures_in({str(entry): names for held in shown for entry, names in held.items()})
    return [
        ContributionOut(
            **thing_fields(request, one, told, chain=one.thread.subject),
            about=one.thread.thing,
            purpose=Purpose(one.thread.purpose),
            disclosures=[*proofs.get(str(one.fact), []), *proofs.get(str(one.edit), [])],
            **_contribution_fields(one),
        )
        for one in rows
        if one.thread.thing in public
    ]


def _describe_answers(request: HttpRequest, rows: Sequence[Answer]) -> list[AnswerOut]:
    """Show answers; nothing about what is no longer public."""
    asked = {one.pk: one.point.contribution for one in rows}
    public = record.resolve({one.thread.thing for one in asked.values()})
    told = newest_by_subject(request, record.newest_of(one.thread.subject for one in asked.values()))
    return [
        AnswerOut(
            id=str(one.pk),
            contribution=asked[one.pk].urn,
            point=one.point.number,
            url=request.build_absolute_uri(asked[one.pk].get_absolute_url()),
            entry=told.get(asked[one.pk].thread.subject),
            **_describe_answer(one).model_dump(),
        )
        for one in rows
        if asked[one.pk].thread.thing in public
    ]


def _contribution_fields(one: Contribution) -> dict[str, Any]:
    is_shown = one.state == State.SHOWN
    waited = (one.answered_at - one.submitted_at).total_seconds() / 86_400 if one.answered_at else None
    return {
        "kind": one.kind,
        **_origin_fields(one),
        "office": one.office.urn if one.office else None,
        "state": one.state,
        "hidden_for": next((done.reason for done in one.moderations.all()), "") if one.is_hidden else "",
        "is_late": one.is_late,
        "name": one.name if is_shown else "",
        "institution": one.office.institution.urn if one.office and is_shown else None,
        "text": one.text if is_shown else "",
        "submitted_at": one.submitted_at,
        "edited_at": one.edited_at,
        "answer_by": one.due_on,
        "answered_at": one.answered_at,
        "waited_days": round(waited, 1) if waited is not None else None,
        "points": [_describe_point(point, is_shown) for point in one.points.all()],
    }


def _describe_point(point: Point, is_shown: bool) -> PointOut:
    return PointOut(
        number=point.number,
        text=point.text if is_shown else "",
        ruling=point.ruling,
        group=point.group.title if point.group else "",
        assignee=point.assignee.urn if point.assignee else None,
        due_on=point.due_on,
        outcome=point.outcome or None,
        answers=[_describe_answer(answer) for answer in point.answers.all()],
    )


def _origin_fields(one: Contribution) -> dict[str, Any]:
    is_shown = one.state == State.SHOWN
    return {
        "origin": one.origin,
        "entered_by": one.entered_by.urn if one.entered_by else None,
        "channel": one.channel,
        "source": one.source if is_shown else "",
        "passage": one.passage or None,
        "quote": one.quote if is_shown else "",
    }


def _describe_answer(answer: Answer) -> ReasonOut:
    return ReasonOut(
        at=answer.at,
        ruling=Ruling(answer.ruling),
        text=answer.text,
        office=answer.office.urn,
        institution=answer.office.institution.urn,
    )
