"""A succession as everybody reads it."""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.dataset import PAGE
from tequio.people.queries import Request, answering_today
from tequio.record import queries as record
from tequio.succession import actions, policies, queries
from tequio.succession.holdings import held_kinds
from tequio.succession.lists import describe_passed, read_passed
from tequio.succession.models import Succession
from tequio.web.downloads import answer_file, hand_over
from tequio.web.page import page


@require_safe
def show_succession(request: Request, public_id: str) -> HttpResponse:
    """Show who answers today, by which decree, and the public things that changed hands."""
    found = find_succession(request, public_id)
    passed = queries.find_passed([found]) if found.is_public else []
    heirs = found.successors if found.is_public else []
    return page(
        request,
        "succession/succession.html",
        succession=found,
        heir=answering_today(found.successor),
        passed=[(kind, rows) for kind in held_kinds() if (rows := [one for one in passed if one.kind == kind.code])],
        unstaffed=queries.find_unstaffed(heirs, on=request.jurisdiction.day_of(now())),
        mark=record.about(found.urn) if found.is_public else None,
        former_days=queries.list_former_days(found) if found.reason else [],
        **_tell_ways(request, found),
    )


def _tell_ways(request: Request, found: Succession) -> dict[str, Any]:
    return {
        "may_publish": policies.can_change_draft(request.actor, found),
        "obstacle": "" if found.is_public else actions.WORKFLOW.find_obstacle(found, "publish", now()),
        "may_call_off": policies.can_call_off(request.actor, found),
        "may_renew": found.is_withdrawn and policies.can_end_institution(request.actor, found.institution),
        "may_correct": policies.can_correct_citation(request.actor, found),
    }


@require_safe
def download_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    found = find_succession(request, public_id)
    if not found.is_public:
        raise Http404
    return answer_file("json", f"sucesion-{public_id}", queries.write_text(found)[0])


@require_safe
def download_passed(request: Request, public_id: str) -> HttpResponse:
    """Hand over the table of what passed to whom."""
    found = get_object_or_404(queries.public_successions(), jurisdiction=request.jurisdiction, public_id=public_id)
    rows = [one | {"url": request.build_absolute_uri(one[PAGE])} for one in read_passed([found])]
    return hand_over("csv", "traspasos", describe_passed(), rows)


def find_succession(request: Request, public_id: str) -> Succession:
    """Return a succession of this place; a draft only for whoever keeps them."""
    keeps = policies.can_keep_successions(request.actor, request.jurisdiction)
    rows = queries.successions() if keeps else queries.public_successions()
    return get_object_or_404(rows, jurisdiction=request.jurisdiction, public_id=public_id)
