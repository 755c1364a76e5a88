"""Dates that moved, for programs."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.http import HttpRequest, HttpResponse
from ninja import Field, Query, Router, Schema

from tequio.kit.actor import SYSTEM
from tequio.plans.models import Milestone, Move
from tequio.plans.queries import milestones_visible_to, moves_of
from tequio.record import queries as record
from tequio.tracking.models import MoveProposal
from tequio.tracking.queries.moves import public_proposals
from tequio.tracking.vocab import ProposalState
from tequio.web.api import (
    ONE_ID,
    Listed,
    Newest,
    Paging,
    Thing,
    filter_rows,
    newest_by_subject,
    page_by_id,
    page_by_number,
    thing_fields,
)

router = Router(tags=["tracking"])


class MoveOut(Schema):
    """One change of a public milestone's dates. It is never changed: to undo it is another."""

    id: str = Field(description="Identifier in this site")
    milestone: str = Field(description="Of which milestone (urn)")
    commitment: str = Field(description="Its commitment (urn)")
    url: str = Field(description="The milestone's page for people")
    entry: Newest | None = Field(description="The newest entry of the record about the commitment")
    number: int = Field(description="Which move it is: 1 is the first")
    at: datetime = Field(description="When it moved (UTC)")
    was_begins_on: date | None = Field(description="First day before")
    was_ends_on: date | None = Field(description="Last day before")
    begins_on: date | None = Field(description="First day after")
    ends_on: date = Field(description="Last day after")
    days: int | None = Field(description="Days by which the end moved")
    first_ends_on: date | None = Field(description="Last day as agreed first")
    reason: str = Field(description="Why")
    reference: str = Field(description="Session or agreement that approved it")
    office: str | None = Field(description="Office that moved it (urn)")


class ProposalOut(Thing):
    """Other dates that an office proposed for a milestone, with what became of them."""

    milestone: str = Field(description="For which milestone (urn)")
    commitment: str = Field(description="Its commitment (urn)")
    at: datetime = Field(description="When it was proposed (UTC)")
    begins_on: date | None = Field(description="First day, if it should move")
    ends_on: date = Field(description="Last day")
    reason: str = Field(description="Why")
    reference: str = Field(description="Session or agreement that it cites")
    office: str = Field(description="Office that proposed it (urn)")
    institution: str = Field(description="Its institution (urn)")
    state: ProposalState = Field(description="Whether it waits, was accepted, declined or taken back")
    answer: str = Field(description="Why it was declined")


class Proposals(Paging):
    """Which proposals."""

    commitment: str = Field("", pattern=ONE_ID, description="Only of the commitment of this id")
    milestone: str = Field("", pattern=ONE_ID, description="Only of the milestone of this id")


class Moves(Paging):
    """Which moves."""

    after: str = Field("", pattern=r"^[0-9]{0,18}$", description="Go on after the move of this id")
    plan: str = Field("", pattern=ONE_ID, description="Only of the plan of this id")
    commitment: str = Field("", pattern=ONE_ID, description="Only of the commitment of this id")
    milestone: str = Field("", pattern=ONE_ID, description="Only of the milestone of this id")


@router.get("/moves", response=Listed[MoveOut], summary="Dates that moved", url_name="moves")
def moves(request: HttpRequest, response: HttpResponse, asked: Query[Moves]) -> Any:
    """List every change of a public milestone's dates, the oldest first."""
    above = {"plan": "commitment__plan__public_id", "commitment": "commitment__public_id", "milestone": "public_id"}
    leaves = filter_rows(milestones_visible_to(SYSTEM, with_dropped=True), asked, **above)
    return page_by_number(request, response, moves_of(leaves), asked, lambda rows: _describe_moves(request, rows))


@router.get("/proposals", response=Listed[ProposalOut], summary="Proposed dates", url_name="proposals")
def proposals(request: HttpRequest, response: HttpResponse, asked: Query[Proposals]) -> Any:
    """List the other dates that were proposed for public milestones, the oldest first."""
    above = {"commitment": "milestone__commitment__public_id", "milestone": "milestone__public_id"}
    found = filter_rows(public_proposals(), asked, **above)
    return page_by_id(request, response, found, asked, lambda rows: _describe_proposals(request, rows))


def _describe_proposals(request: HttpRequest, rows: Sequence[MoveProposal]) -> list[ProposalOut]:
    told = newest_by_subject(request, record.newest_of(one.milestone.commitment.urn for one in rows))
    said = ("at", "ends_on", "reason", "reference", "answer")
    return [
        ProposalOut(
            **thing_fields(
                request, one, told, chain=one.milestone.commitment.urn, path=one.milestone.get_absolute_url()
            ),
            **{name: getattr(one, name) for name in said},
            milestone=one.milestone.urn,
            commitment=one.milestone.commitment.urn,
            begins_on=one.start,
            office=one.office.urn,
            institution=one.office.institution.urn,
            state=ProposalState(one.state),
        )
        for one in rows
    ]


def _describe_moves(request: HttpRequest, rows: Sequence[Move]) -> list[MoveOut]:
    told = newest_by_subject(request, record.newest_of(one.milestone.commitment.urn for one in rows))
    return [
        MoveOut(
            entry=told.get(one.milestone.commitment.urn),
            **_milestone_fields(request, one.milestone),
            **_move_fields(one),
        )
        for one in rows
    ]


def _milestone_fields(request: HttpRequest, leaf: Milestone) -> dict[str, Any]:
    return {
        "milestone": leaf.urn,
        "commitment": leaf.commitment.urn,
        "url": request.build_absolute_uri(leaf.get_absolute_url()),
        "first_ends_on": leaf.original_ends_on,
    }


def _move_fields(one: Move) -> dict[str, Any]:
    said = ("number", "at", "was_begins_on", "was_ends_on", "begins_on", "ends_on", "days", "reason", "reference")
    office = one.office.urn if one.office else None
    return {name: getattr(one, name) for name in said} | {"id": str(one.pk), "office": office}
