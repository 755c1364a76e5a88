"""Amendments of commitments, and the milestones that they dropped, for programs."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from ninja import Field, Query, Router

from tequio.kit.actor import SYSTEM
from tequio.plans.models import Amendment, Milestone
from tequio.plans.queries import milestones_visible_to, public_amendments
from tequio.plans.vocab import AmendmentKind, AmendmentState
from tequio.record import queries as record
from tequio.web.api import ONE_ID, Listed, Paging, Thing, filter_rows, newest_by_subject, page_by_id, thing_fields

router = Router(tags=["tracking"])
_SAID = ("kind", "state", "asked", "reason", "reference", "answer", "at", "decided_at", "version")


class CommitmentAmendmentOut(Thing):
    """A change of the milestones or weights of a published commitment: proposed, in force or withdrawn."""

    commitment: str = Field(description="Of which commitment (urn)")
    kind: AmendmentKind = Field(description="What it does")
    state: AmendmentState = Field(description="What became of it")
    milestone: str | None = Field(description="The one that is split, dropped or restored, or before the new one (urn)")
    asked: dict[str, Any] = Field(description="The new steps, or the weights by urn")
    changes: dict[str, Any] | None = Field(
        description="In force: the urns added and dropped, the weights that changed, and what was pending and late"
    )
    reason: str = Field(description="Why")
    reference: str = Field(description="Session or agreement that approved it")
    answer: str = Field(description="Why it was withdrawn")
    office: str | None = Field(description="Office that made or proposed it (urn)")
    at: datetime = Field(description="When (UTC)")
    decided_at: datetime | None = Field(description="When it came into force or was withdrawn (UTC)")
    version: int | None = Field(description="The version of the commitment's text that it made")


class DroppedMilestoneOut(Thing):
    """A milestone that an amendment dropped or split. Its evidence, changes and moves stay in their lists."""

    commitment: str = Field(description="Its commitment (urn)")
    title: str = Field(description="What was to be done")
    ends_on: date | None = Field(description="Its last day")


class OfCommitment(Paging):
    """Of which commitment."""

    commitment: str = Field("", pattern=ONE_ID, description="Only of the commitment of this id")


@router.get(
    "/commitment-amendments",
    response=Listed[CommitmentAmendmentOut],
    summary="Amendments of commitments",
    url_name="commitment_amendments",
)
def commitment_amendments(request: HttpRequest, response: HttpResponse, asked: Query[OfCommitment]) -> Any:
    """List the amendments of published commitments, the oldest first."""
    found = filter_rows(public_amendments().select_related("office"), asked, commitment="commitment__public_id")
    return page_by_id(request, response, found, asked, partial(_describe_amendments, request))


@router.get(
    "/dropped-milestones",
    response=Listed[DroppedMilestoneOut],
    summary="Dropped milestones",
    url_name="dropped_milestones",
)
def dropped_milestones(request: HttpRequest, response: HttpResponse, asked: Query[OfCommitment]) -> Any:
    """List the milestones of published commitments that nobody owes any more; /milestones leaves them out."""
    found = milestones_visible_to(SYSTEM, with_dropped=True).filter(is_dropped=True)
    found = filter_rows(found, asked, commitment="commitment__public_id")
    return page_by_id(request, response, found, asked, partial(_describe_dropped, request))


def _describe_amendments(request: HttpRequest, rows: Sequence[Amendment]) -> list[CommitmentAmendmentOut]:
    told = newest_by_subject(request, record.newest_of(one.commitment.urn for one in rows))
    return [
        CommitmentAmendmentOut(
            **thing_fields(request, one, told, chain=one.commitment.urn),
            **{name: getattr(one, name) for name in _SAID},
            commitment=one.commitment.urn,
            milestone=one.milestone.urn if one.milestone else None,
            changes=one.changes or None,
            office=one.office.urn if one.office else None,
        )
        for one in rows
    ]


def _describe_dropped(request: HttpRequest, rows: Sequence[Milestone]) -> list[DroppedMilestoneOut]:
    told = newest_by_subject(request, record.newest_of(one.commitment.urn for one in rows))
    return [
        DroppedMilestoneOut(
            **thing_fields(request, one, told, chain=one.commitment.urn),
            commitment=one.commitment.urn,
            title=one.title,
            ends_on=one.ends_on,
        )
        for one in rows
    ]
