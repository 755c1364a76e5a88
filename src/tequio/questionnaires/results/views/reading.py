"""The results of a questionnaire, as a page and as files."""

from __future__ import annotations

from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.http import require_safe

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.questionnaires.policies import can_manage_questionnaires
from tequio.questionnaires.queries import owner_of, questionnaires_of
from tequio.questionnaires.results import exports, policies, queries
from tequio.web.downloads import hand_over
from tequio.web.page import page

_AS_PUBLIC = "publico"  # in an address: coordination looks at what everybody else reads


@require_safe
def show_results(request: Request, public_id: str) -> HttpResponse:
    """Show what was answered to each question, and who was heard."""
    results = _read_results(request, public_id)
    asked = results.questionnaire
    return page(
        request,
        "questionnaires/results/results.html",
        questionnaire=asked,
        results=results,
        owner=owner_of(asked),
        may_manage=can_manage_questionnaires(request.actor, request.jurisdiction),
        is_of_people=queries.is_of_people(asked),
        query=f"{_AS_PUBLIC}=1" if _AS_PUBLIC in request.GET else "",
    )


@require_safe
def take_results(request: Request, public_id: str, form: str) -> HttpResponse:
    """Give the same figures as a table, one row for each answer to each question."""
    results = _read_results(request, public_id)
    rows = exports.list_results(results)
    return hand_over(form, f"resultados-{public_id}", exports.RESULT_FIELDS, rows, is_open=request.actor.is_visitor)


def _read_results(request: Request, public_id: str) -> queries.Results:
    asked = get_object_or_404(questionnaires_of(request.jurisdiction, request.actor), public_id=public_id)
    reader = None if _AS_PUBLIC in request.GET else request.actor
    require(policies.can_read_results(reader, asked))
    results = queries.results_of(asked, reader)
    assert results  # noqa: S101 - the policy has said so
    return results
