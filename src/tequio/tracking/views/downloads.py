"""Milestones and progress as open data."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any

from django.db.models import OuterRef, Q
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404

from tequio.kit import clock
from tequio.kit.dictionary import Field
from tequio.people.queries import Request
from tequio.plans.models import ActionPlan, Milestone
from tequio.plans.queries import are_many, count_steps, plans_of
from tequio.plans.vocab import State
from tequio.record import queries as record
from tequio.tracking import exports, queries
from tequio.tracking.views.asked import commitment_of
from tequio.web import large
from tequio.web.downloads import Record, explain_fields, hand_over
from tequio.web.page import canonical


def commitment_milestones(request: Request, public_id: str, slug: str, form: str) -> HttpResponse:
    """Give the milestones of a commitment."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    rows = queries.leaves_of(found, at=clock.now())
    return hand_over_records(form, f"{found.slug}-hitos", exports.MILESTONE_FIELDS, exports.milestones(rows), found.urn)


def plan_milestones(request: Request, public_id: str, slug: str, form: str) -> HttpResponseBase:
    """Give the milestones of every public commitment of a plan."""

    def make(found: ActionPlan, tell: large.Tell) -> HttpResponse:
        leaves = Milestone.objects.filter(commitment__plan=found, commitment__state=State.PUBLISHED)
        records = exports.milestones(large.count_off(queries.leaves(leaves, at=clock.now()), tell))
        return hand_over_records(form, f"{found.slug}-hitos", exports.MILESTONE_FIELDS, records, *_subject_urns(found))

    return _answer_plan(request, public_id, slug, make)


def _answer_plan(
    request: Request, public_id: str, slug: str, make: Callable[[ActionPlan, large.Tell], HttpResponse]
) -> HttpResponseBase:
    plans = plans_of(request.jurisdiction, request.actor).annotate(
        steps=count_steps(Q(commitment__plan=OuterRef("pk")))
    )
    found: Any = get_object_or_404(plans, public_id=public_id)
    return canonical(request, found, slug) or large.answer_by_size(
        request,
        partial(make, found),
        is_large=are_many(found.steps),
        title=found.name,
        back_url=found.get_absolute_url(),
    )


def commitment_progress(request: Request, public_id: str, slug: str, form: str) -> HttpResponse:
    """Give all that recomputes a commitment's percentage."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    records = _progress_records(queries.progress_of([found]).values())
    return hand_over_records(form, f"{found.slug}-avance", exports.PROGRESS_FIELDS, records, found.urn)


def plan_progress(request: Request, public_id: str, slug: str, form: str) -> HttpResponseBase:
    """Give all that recomputes a plan's percentage."""

    def make(found: ActionPlan, tell: large.Tell) -> HttpResponse:
        records = _progress_records(large.count_off(queries.plan_progress(found).commitments, tell, 60))
        return hand_over_records(form, f"{found.slug}-avance", exports.PROGRESS_FIELDS, records, *_subject_urns(found))

    return _answer_plan(request, public_id, slug, make)


def hand_over_records(
    form: str, name: str, columns: Sequence[Field], records: Iterable[Record], *subjects: str
) -> HttpResponse:
    """Hand over rows as a file. `subjects` are those whose facts it tells: it says which signed log held them first."""
    mark = record.about(*subjects) if subjects else None
    logged = mark.standing if mark and mark.standing.size is not None else None
    if not logged:
        return hand_over(form, name, columns, records)
    beside = {"record": {"index": logged.index, "log_size": logged.size, "log_root": logged.root}}
    answer = hand_over(form, name, columns, records, layout=lambda *told: explain_fields(*told) | beside)
    answer["Link"] = f'<{logged.url}>; rel="describedby"; title="{logged.size} {logged.root}"'  # for tables
    return answer


def csv_address(request: Request) -> str:
    """Return the address of the same list as CSV."""
    asked = request.GET.copy()
    asked["formato"] = "csv"
    return f"?{asked.urlencode()}"


def _subject_urns(plan: ActionPlan) -> Iterator[str]:
    yield plan.urn
    yield from (one.urn for one in plan.commitments.filter(state=State.PUBLISHED).select_related("plan"))


def _progress_records(measured: Any) -> list[Record]:
    rows = list(measured)
    pieces = queries.accepted_pieces([leaf.pk for one in rows for leaf in one.milestones.values()])
    return exports.progress(rows, evidence=pieces)
