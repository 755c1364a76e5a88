"""One contribution, and what offices do with it: answer, divide, hide; and the queue of what waits."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.contributions import actions, policies, queries
from tequio.contributions.forms import AnswerForm, HideForm, PointsForm, QueueSearch
from tequio.contributions.models import Contribution, Point, thread_url
from tequio.contributions.views.asked import contribution_of
from tequio.contributions.views.reading import hand_over_contributions
from tequio.contributions.vocab import Kind, Purpose
from tequio.kit import clock, urn
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.tables.personal.prose import find_personal
from tequio.web.forms import notice_edited_words, showing_refusals
from tequio.web.page import page

PER_PAGE = 25


@login_required
@require_safe
def queue(request: Request) -> HttpResponse:
    """List what waits for an answer of the actor's office, the first due first."""
    require(policies.can_open_queue(request.actor, request.jurisdiction))
    at = clock.now()
    search = QueueSearch(request.GET)
    today = request.jurisdiction.day_of(at)
    found = search.narrow(queries.answerable_by(request.actor, request.jurisdiction), on=today)
    if request.GET.get("formato") == "csv":
        name = f"{request.jurisdiction.slug}-por-responder"
        return hand_over_contributions(name, queries.join_things(found, at=at), "csv", is_open=False)
    shown = Paginator(found, PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "contributions/queue.html",
        shown=shown,
        rows=queries.join_things(shown, at=at),
        search=search,
        is_narrowed=search.is_narrowed,
        query=request.GET.urlencode(),
    )


def contribution(request: Request, public_id: str) -> HttpResponse:
    """Show one contribution with its answers, and to offices what they may do with it."""
    found, about = contribution_of(request, public_id)
    return _show_contribution(request, found, about)


@require_POST
def answer(request: Request, public_id: str, number: str) -> HttpResponse:
    """Answer one point."""
    found, about = contribution_of(request, public_id)
    require(policies.can_answer(request.actor, found))
    point = next((one for one in found.points.all() if one.number == int(number)), None)
    if point is None:
        raise Http404
    require(policies.can_answer(request.actor, found, point))
    form = AnswerForm(request.POST, kind=found.kind, is_review=_is_reviewed(found), prefix=f"p{point.number}")
    if notice_edited_words(form, found.edit).is_valid():
        with form.showing_refusals():
            actions.answer_point(point=point, **form.cleaned_data, actor=request.actor, at=clock.now())
            messages.success(request, _("Your answer is published, with your role and the date."))
            return redirect(found)
    return _show_contribution(request, found, about, answered={point.number: form}, form=form)


@require_POST
def separate(request: Request, public_id: str) -> HttpResponse:
    """Divide a contribution in points."""
    found, about = contribution_of(request, public_id)
    require(policies.can_separate_points(request.actor, found))
    form = PointsForm(request.POST)
    if form.is_valid():
        with form.showing_refusals():
            actions.separate_points(contribution=found, texts=form.point_texts, actor=request.actor, at=clock.now())
            messages.success(request, _("Now each point can be answered on its own."))
            return redirect(found)
    return _show_contribution(request, found, about, points_form=form)


@require_POST
def hide(request: Request, public_id: str) -> HttpResponse:
    """Hide a contribution, with a reason."""
    found, about = contribution_of(request, public_id)
    require(policies.can_moderate(request.actor, found))
    form = HideForm(request.POST)
    if form.is_valid():
        with form.showing_refusals():
            actions.hide_contribution(contribution=found, **form.cleaned_data, actor=request.actor, at=clock.now())
            messages.success(request, _("It is hidden. Everybody can see that it was, and why."))
            return redirect(found)
    return _show_contribution(request, found, about, hide_form=form)


@require_POST
def restore(request: Request, public_id: str) -> HttpResponse:
    """Show a hidden contribution again."""
    found, _about = contribution_of(request, public_id)
    with showing_refusals(request):
        actions.restore_contribution(contribution=found, actor=request.actor, at=clock.now())
        messages.success(request, _("It is shown again."))
    return redirect(found)


def _show_contribution(
    request: Request, found: Contribution, about: Resolved, answered: dict[int, AnswerForm] | None = None, **bound: Any
) -> HttpResponse:
    """Show the page, with a form that was refused in its place."""
    may_answer = policies.can_answer(request.actor, found)
    may_moderate = policies.can_moderate(request.actor, found)
    context: dict[str, Any] = {
        "one": found,
        "thing": about,
        "thread_url": _find_thread_page(request, found),
        "today": request.jurisdiction.day_of(clock.now()),
        "may_moderate": may_moderate,
        "why_not": "" if may_answer or not _is_own(request, found) else may_answer.reason,
        "mark": record.about(found.thread.subject),
    }
    if may_answer:
        context |= _offer_answering(request, found, answered or {})
    if may_moderate and not found.is_hidden and not found.is_error:
        context["hide_form"] = HideForm()
        context["may_mask"] = any(map(find_personal, (found.text, found.name, found.source)))
    return page(request, "contributions/contribution.html", **(context | _offer_erasing(request, found) | bound))


def _offer_erasing(request: Request, found: Contribution) -> dict[str, Any]:
    """Return the way to erase the answers to an erased contribution, which nobody can correct any more."""
    may = found.is_withdrawn and policies.can_erase_copies(request.actor, found)
    return {"answer_entries": queries.list_answer_entries(found) if may else []}


def _offer_answering(request: Request, found: Contribution, answered: dict[int, AnswerForm]) -> dict[str, Any]:
    """Return the forms that answer a contribution, or the way to that of the room above which has its own."""
    if url := next(filter(None, queries.answer_pages.ask(found)), ""):
        return {"answer_url": url}
    is_divisible = policies.can_separate_points(request.actor, found) and _says_much(found.text)
    forms = _answer_forms(request, found, answered)
    if is_divisible and _is_reviewed(found):
        return {"forms": forms, "split_url": reverse("contributions:split", args=_name_in_matrix(found))}
    return {"forms": forms, "points_form": PointsForm() if is_divisible else None}


def _answer_forms(
    request: Request, found: Contribution, answered: dict[int, AnswerForm]
) -> list[tuple[Point, AnswerForm]]:
    why = policies.can_turn_down(request.actor, found).reason if found.kind == Kind.DISPUTE else ""
    offer: dict[str, Any] = {"kind": found.kind, "no_verdict": why, "is_review": _is_reviewed(found)}
    return [
        (
            point,
            answered.get(point.number)
            or notice_edited_words(AnswerForm(**offer, prefix=f"p{point.number}"), found.edit),
        )
        for point in policies.keep_answerable(request.actor, found)
    ]


def _is_reviewed(found: Contribution) -> bool:
    return found.thread.purpose == Purpose.REVIEW


def _find_thread_page(request: Request, found: Contribution) -> str:
    """Return where all that was said beside it is read: of a review, the matrix, which stays once it is closed."""
    return found.thread.matrix_url if _is_reviewed(found) else thread_url(request.jurisdiction, found.thread.thing)


def _name_in_matrix(found: Contribution) -> list[str]:
    named = urn.parse(found.thread.thing)
    return [found.thread.jurisdiction.slug, named.kind, named.id, found.public_id]


def _is_own(request: Request, found: Contribution) -> bool:
    """Whether an institution reads what it asked itself and still waits: it is told who answers."""
    own = isinstance(request.actor, Officer) and found.office and found.office.institution_id
    return bool(own) and own == request.actor.institution_id and not found.is_answered  # type: ignore[attr-defined]


def _says_much(text: str) -> bool:
    """Whether it may hold several points: it is long, or written in several lines."""
    return len(text) > 200 or "\n" in text.strip()
