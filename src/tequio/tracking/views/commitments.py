"""Commitments as anybody sees them."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpResponse
from django.urls import reverse

from tequio.contributions import queries as contributions
from tequio.files import queries as files
from tequio.kit import clock
from tequio.kit.approval import find_approval
from tequio.people.queries import Request
from tequio.plans import policies as plan_policies
from tequio.plans import queries as plan_queries
from tequio.plans.models import Commitment, Milestone
from tequio.plans.vocab import AmendmentState, Horizon, State
from tequio.record import queries as record
from tequio.tracking import gantt, queries
from tequio.tracking.forms import EvidenceSearch, HorizonSearch
from tequio.tracking.queries.course import name_last_day
from tequio.tracking.queries.evidence import CITED_DATASET, photographs_of
from tequio.tracking.views.asked import commitment_of
from tequio.tracking.views.drawing import gantt_bars, gantt_words
from tequio.tracking.views.steps import make_calendar
from tequio.web.page import canonical, page, sharing

PER_PAGE = 24


def commitment(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a commitment to a citizen: whether it was kept and who answers, then its calendar, then the rest."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    at = clock.now()
    aspects = queries.aspects_of_commitment(found, request.actor, at)
    return page(
        request,
        "tracking/commitment.html",
        commitment=found,
        urgent=[one for one in aspects if one.is_urgent],
        aspects=[one for one in aspects if not one.is_urgent],
        may_edit=plan_policies.can_edit_commitment(request.actor, found),
        **_tell_how_it_stands(found, at) | _tell_amendments(found),
        origins=queries.origins_aspect(found, request.actor, at),
        talk=queries.questions_aspect(found, request.actor, at),
        **commitment_addresses(found),
        **sharing(found.get_absolute_url(), is_public=queries.is_public(found)),
        mark=record.about(found.urn),
    )


def _tell_amendments(commitment: Commitment) -> dict[str, Any]:
    """Return what amendments changed of the first promise, and whether one waits; no query where there is none."""
    states = {one.state for one in plan_queries.amendments_of(commitment)}
    beside = plan_queries.compare_promises(commitment) if AmendmentState.IN_FORCE in states else []
    return {"amended": [one for one in beside if one.is_amended], "is_proposed": AmendmentState.WAITING in states}


def _tell_promise(commitment: Commitment, verdict: queries.Verdict) -> dict[str, Any]:
    """Return what was promised and by whom, who has taken whose place since, and so who answers today."""
    promise = queries.promise_of(commitment)
    named = [one for _section, rows in promise.parties for one in rows]
    passed = queries.trace_successions(queries.find_inheritances([commitment]), [*named, *verdict.answering])
    today = queries.answer_today(verdict.answering, passed)
    verdict = replace(verdict, answerers=queries.link_answerers(today, commitment.plan.jurisdiction))
    return {
        "promise": promise,
        "successions": passed,
        "verdict": verdict,
        "description": f"{verdict.summary} {verdict.who_answers}",
    }


def _tell_how_it_stands(commitment: Commitment, at: datetime) -> dict[str, Any]:
    """Return the answer, the calendar and the three voices."""
    verdict = queries.verdicts_of([commitment], at=at)[commitment.pk]
    measured = queries.progress_of([commitment])[commitment.pk]
    objections = queries.find_objections(verdict.disputes)
    voices = queries.tracks_from([measured], jurisdiction=commitment.plan.jurisdiction)
    return {
        **_tell_promise(commitment, verdict),
        "dye": "not-started" if commitment.state == State.DRAFT else verdict.dye,
        "objection": objections.get(commitment.public_id),
        "progress": measured,
        "calendar": make_calendar(commitment, queries.list_steps(measured, on=verdict.on), objections),
        "tracks": voices[0] if commitment.is_published else None,
    }


def progress(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Explain a commitment's percentage: its tree, its weights, the evidence behind each leaf."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    measured = queries.progress_of([found])[found.pk]
    pieces = queries.accepted_pieces([one.pk for one in measured.milestones.values()])
    steps = queries.list_steps(measured, on=found.plan.jurisdiction.day_of(clock.now()))
    horizons = [(Horizon(code).label, figures) for code, figures in queries.by_horizon(measured).items() if code]
    return page(
        request,
        "tracking/commitment_progress.html",
        commitment=found,
        progress=measured,
        details=[(one, pieces.get(one.milestone.pk, ()) if one.milestone else ()) for one in measured.details],
        loom=queries.loom(steps),
        unreported={row.milestone.pk for row in steps if row.is_late_unreported},
        horizons=horizons if len(horizons) > 1 else [],
        **commitment_addresses(found),
        mark=record.about(found.urn),
    )


def calendar(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Draw a commitment's milestones on the calendar."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    horizons = list(found.objectives.order_by("order", "pk"))
    search = HorizonSearch(request.GET, horizons=horizons)
    leaves = search.narrow_milestones(Milestone.objects.filter(commitment=found))
    today = found.plan.cap_day(found.plan.jurisdiction.day_of(clock.now()))
    words = {**gantt_words(), "today": name_last_day(found.plan)}
    drawing = gantt.draw(gantt_bars(queries.leaves(leaves, at=clock.now())), on=today, words=words)
    return page(
        request,
        "tracking/gantt.html",
        commitment=found,
        drawing=drawing,
        search=search if len(horizons) > 1 else None,
        **commitment_addresses(found),
        mark=record.about(found.urn),
    )


def origins(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show the proposals that a commitment came from: those of a review, and those of its own sheet."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    shown = Paginator(contributions.contributions_behind(found.urn), PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/origins.html",
        commitment=found,
        shown=shown,
        rows=contributions.join_things(contributions.name_parts(shown), at=clock.now()),
        proposals=list(found.proposals.all()),
        mechanisms=(mechanisms := list(found.mechanisms.all())),
        approval=find_approval(record.urn("axis-mechanisms", found.public_id)) if mechanisms else None,
        **commitment_addresses(found),
        mark=record.about(found.urn),
    )


def evidence(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show all the evidence of a commitment that the actor may see."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    search = EvidenceSearch(request.GET)
    pieces = search.narrow_pieces(queries.evidence_visible_to(request.actor).filter(milestone__commitment=found))
    pieces = pieces.prefetch_related(CITED_DATASET)
    shown = Paginator(pieces.order_by("-submitted_at", "-pk"), PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/evidence.html",
        commitment=found,
        shown=shown,
        search=search,
        is_narrowed=search.is_narrowed,
        **commitment_addresses(found),
        mark=record.about(found.urn),
    )


def show_photographs(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show the pictures that were accepted as evidence of a commitment; to who reviews one, how to take it down."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    shown = Paginator(photographs_of(found), PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/photographs.html",
        commitment=found,
        shown=shown,
        judged=files.judged([one.file_id for one in shown if one.file_id], request.actor),
        **commitment_addresses(found),
        mark=record.about(found.urn),
    )


def commitment_addresses(commitment: Commitment) -> dict[str, Any]:
    """Return where a commitment's other pages are."""
    whole = [commitment.plan.jurisdiction.slug, commitment.public_id, commitment.slug]
    return {
        "how_url": reverse("tracking:commitment_progress", args=whole),
        "gantt_url": reverse("tracking:gantt", args=whole),
        "voices_url": reverse("tracking:assessments", args=whole),
        "evidence_url": reverse("tracking:evidence", args=whole),
        "photographs_url": reverse("tracking:photographs", args=whole),
        "sheet_url": reverse("plans:sheet", args=whole),
        "json_url": reverse("plans:commitment_json", args=whole),
        "versions_url": reverse("plans:versions", args=whole),
        "amendments_url": reverse("plans:amendments", args=whole),
        "edit_url": reverse("plans:edit_commitment", args=whole[:2]),
    }
