"""The one sentence of a commitment, a plan, an institution or a place, for programs, with the counts behind it."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Router, Schema

from tequio.kit import clock
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import State
from tequio.tracking import queries
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.step_counts import count_parts
from tequio.tracking.queries.word import words_of
from tequio.tracking.vocab import Outcome
from tequio.web.api import ID

router = Router(tags=["tracking"])


class SummaryOut(Schema):
    """How something stands, as its pages say it."""

    urn: str = Field(description="Of what")
    summary: str = Field(description="In one sentence, in the language asked for; empty if it has no commitment")
    counted_on: date = Field(description="Today in its place")
    reported_until: date | None = Field(description="The last day of information, if it is all of past plans")
    milestones: dict[str, int] = Field(
        description="Its milestones, each counted once: verified, claimed, incomplete, late, late_unreported, "
        "open (reported and in time), not_due (in time, with no report) or unreported (of a past plan)"
    )


class CommitmentSummaryOut(SummaryOut):
    """How a commitment stands."""

    outcome: str = Field(description=f"Whether it was kept: {', '.join(Outcome.values)}")
    days_late: int = Field(description="Days since the first date that it missed")
    delay_of: str = Field(description="Whose date that is: milestone, or commitment; empty if it is not late")


class PlansSummaryOut(SummaryOut):
    """How the commitments of a plan or a place stand."""

    commitments: dict[str, int] = Field(
        description="Each counted once: kept, claimed, late, late_unreported, unreported (of a past plan) or other"
    )


@router.get(
    "/commitments/{id}/summary",
    response=CommitmentSummaryOut,
    summary="A commitment in a sentence",
    url_name="commitment_summary",
)
def commitment_summary(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Say how one published commitment stands."""
    found = get_object_or_404(Commitment.objects.filter(public()).select_related("plan__jurisdiction"), public_id=id)
    at = clock.now()
    verdict = queries.verdicts_of([found], at=at)[found.pk]
    return CommitmentSummaryOut(
        urn=found.urn,
        summary=verdict.summary,
        counted_on=found.plan.jurisdiction.day_of(at),
        reported_until=verdict.until,
        milestones=dict(verdict.step_count.parts),
        outcome=verdict.code,
        days_late=verdict.delay,
        delay_of=verdict.delay_of,
    )


@router.get("/plans/{id}/summary", response=PlansSummaryOut, summary="A plan in a sentence", url_name="plan_summary")
def plan_summary(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Say how the commitments of one published plan stand."""
    found = get_object_or_404(ActionPlan.objects.select_related("jurisdiction"), state=State.PUBLISHED, public_id=id)
    at = clock.now()
    return _describe_score(found.urn, queries.glance_at_plans([found], at=at), found.jurisdiction.day_of(at))


@router.get(
    "/jurisdictions/{id}/summary", response=PlansSummaryOut, summary="A place in a sentence", url_name="place_summary"
)
def place_summary(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Say how the commitments of all published plans of a place stand."""
    found, at = get_object_or_404(Jurisdiction, public_id=id), clock.now()
    return _describe_score(found.urn, queries.glance_at_place(found, at=at), found.day_of(at))


@router.get(
    "/institutions/{id}/summary",
    response=SummaryOut,
    summary="An institution in a sentence",
    url_name="institution_summary",
)
def institution_summary(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Say how the milestones stand that an institution answers for."""
    listed = Institution.objects.listed().select_related("jurisdiction")
    found, at = get_object_or_404(listed, public_id=id, merged_into=None), clock.now()
    word = words_of([found], at=at)[found.pk]
    return SummaryOut(
        urn=found.urn,
        summary=word.summary,
        counted_on=found.jurisdiction.day_of(at),
        reported_until=word.until,
        milestones=dict(word.step_count.parts),
    )


def _describe_score(urn: str, glances: list[queries.Glance], on: date) -> PlansSummaryOut:
    score = queries.score_plans(glances)
    counts = {
        "kept": score.kept,
        "claimed": score.claimed,
        "late": score.late - score.unreported,
        "late_unreported": score.unreported,
        "unreported": score.unknown,
    }
    steps = count_parts(part for glance in glances for one in glance.verdicts for part in one.step_parts)
    return PlansSummaryOut(
        urn=urn,
        summary=score.summary,
        counted_on=on,
        reported_until=score.until,
        milestones=dict(steps.parts),
        commitments=counts | {"other": score.count - sum(counts.values())},
    )
