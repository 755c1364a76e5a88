"""Where an institution fills in the exercises of a guide, and where the answers are read."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.drafting.exercises import actions, exports, policies, queries
from tequio.drafting.exercises.forms import SolutionsForm
from tequio.drafting.exercises.models import Solution
from tequio.drafting.exercises.vocab import COLUMNS, MOST_BLANKS
from tequio.drafting.models import Draft
from tequio.drafting.queries import public_drafts
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.paper import typeset
from tequio.people.models import Institution
from tequio.people.queries import Officer, Request
from tequio.web.downloads import answer_file, hand_over
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.rate import answer_too_many, is_spent


def fill_exercises(request: Request, public_id: str) -> HttpResponse:
    """Show the exercises to everybody, and take the answers of whoever acts for an institution."""
    draft = _find_draft(request, public_id, request.POST.get("draft", ""))
    exercises = queries.exercises_of(draft)
    own = request.actor.office.institution if isinstance(request.actor, Officer) else None
    kept = queries.solutions_of(draft.document, own.pk) if own else {}
    form = SolutionsForm(posted(request), exercises=exercises, kept=kept)
    if form.is_valid():
        with form.showing_refusals():
            changed = actions.save_solutions(draft=draft, **form.arguments, actor=request.actor, at=clock.now())
            messages.success(request, _("The answers were saved.") if changed else _("No answer changed."))
            return redirect(request.path)
    return page(
        request,
        "drafting/exercises/exercises.html",
        **_describe_workbook(draft, exercises, kept),
        institution=own,
        form=form,
        may_read_all=policies.can_read_all_solutions(request.actor, draft.document),
    )


@require_safe
def download_blank(request: Request, public_id: str) -> HttpResponse:
    """Hand over the exercises with lines to write on."""
    draft = _find_draft(request, public_id)
    if not request.user.is_authenticated and is_spent(request, "workbook pdf", most=MOST_BLANKS):
        return answer_too_many(request)
    return _answer_workbook(request, draft, None)


@require_safe
@login_required
def list_workbooks(request: Request, public_id: str) -> HttpResponse:
    """Show the coordination how far each institution is."""
    draft = _find_draft(request, public_id)
    require(policies.can_read_all_solutions(request.actor, draft.document))
    exercises = queries.exercises_of(draft)
    return page(
        request,
        "drafting/exercises/workbooks.html",
        document=draft.document,
        total=len(exercises),
        efforts=queries.list_efforts(draft.document, exercises),
        headings=[_("Institution"), _("Exercises answered"), _("Last saved")],
    )


@require_safe
@login_required
def show_workbook(request: Request, public_id: str, institution: str) -> HttpResponse:
    """Show what one institution answered."""
    draft = _find_draft(request, public_id)
    whose = _find_solver(request, draft, institution)
    told = _describe_workbook(draft, queries.exercises_of(draft), queries.solutions_of(draft.document, whose.pk))
    return page(request, "drafting/exercises/workbook.html", **told, institution=whose)


@require_safe
@login_required
def download_workbook(request: Request, public_id: str, institution: str) -> HttpResponse:
    """Hand over what one institution answered, as a PDF."""
    draft = _find_draft(request, public_id)
    return _answer_workbook(request, draft, _find_solver(request, draft, institution))


@require_safe
@login_required
def download_solutions(request: Request, public_id: str) -> HttpResponse:
    """Hand over as a table all the answers that whoever asks may read."""
    draft = _find_draft(request, public_id)
    require(policies.can_solve_exercises(request.actor, draft.document))
    found = queries.solutions_in(draft.document)
    if not policies.can_read_all_solutions(request.actor, draft.document):
        found = found.filter(institution=cast(Officer, request.actor).institution_id)
    records = exports.read_solutions(draft.document, queries.exercises_of(draft), found)
    return hand_over("csv", f"ejercicios-{draft.document.slug}", COLUMNS, records, is_open=False)


def _find_draft(request: Request, public_id: str, number: str = "") -> Draft:
    """Return the newest issued draft; or the one whose form is sent, for another may have been issued meanwhile."""
    issued = public_drafts().filter(document__public_id=public_id, document__jurisdiction=request.jurisdiction)
    if re.fullmatch("[0-9]{1,4}", number):
        issued = issued.filter(number=number)
    if (found := issued.last()) is None:
        raise Http404
    return found


def _find_solver(request: Request, draft: Draft, public_id: str) -> Institution:
    found = get_object_or_404(Institution.objects.listed().select_related("jurisdiction"), public_id=public_id)
    require(policies.can_read_solutions(request.actor, draft.document, found.pk))
    return found


def _describe_workbook(draft: Draft, exercises: list[queries.Exercise], kept: Mapping[str, Solution]) -> dict[str, Any]:
    return {
        "document": draft.document,
        "draft": draft,
        "rows": [(one, kept.get(one.anchor)) for one in exercises],
        "answered": sum(one.anchor in kept for one in exercises),
        "left_over": exports.list_left_over(exercises, kept),
    }


def _answer_workbook(request: Request, draft: Draft, whose: Institution | None) -> HttpResponse:
    kept = queries.solutions_of(draft.document, whose.pk) if whose else {}
    today = request.jurisdiction.day_of(clock.now())
    exercises = queries.exercises_of(draft)
    paper = exports.build_workbook(draft, exercises, kept, whose=whose.name if whose else "", on=today)
    return answer_file("pdf", f"cuadernillo-{draft.document.slug}", typeset.pdf(paper), is_open=whose is None)
