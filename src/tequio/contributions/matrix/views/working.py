"""Working through a matrix: answering a point and going on to the next; cutting a contribution, and joining it."""

from __future__ import annotations

from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST

from tequio.contributions import actions as contributions
from tequio.contributions.matrix import actions, policies, queries
from tequio.contributions.matrix.forms import PointForm, SplitForm
from tequio.contributions.matrix.views.opened import Opened, open_matrix
from tequio.contributions.models import Contribution, Point
from tequio.contributions.policies import can_answer, can_separate_points, can_turn_down
from tequio.contributions.queries import contributions_with_details
from tequio.contributions.vocab import Kind, Passage
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.web.forms import notice_edited_words, posted, showing_refusals
from tequio.web.page import page


@login_required
def answer_in_matrix(request: Request, kind: str, thing: str, key: str) -> HttpResponse:
    """Answer a point, or its whole group, and go on to the next that waits among the same rows."""
    opened = open_matrix(request, kind, thing)
    point = _find_point(opened, key)
    require(can_answer(request.actor, point.contribution, point))
    order, companions = opened.find_points(), len(queries.find_companions(point))
    outcomes = _list_outcomes(opened, point)
    form = _make_form(opened, point, outcomes, companions)
    if form.is_valid():
        with form.showing_refusals():
            _say_answered(request, _save_answer(request, point, form), companions if _is_for_group(form) else 0)
            following = _find_following(opened, order, point) if "next" in request.POST else ""
            return redirect(following or f"{opened.back.url}#p-{point.key}")
    return page(
        request,
        "contributions/matrix/point.html",
        opened=opened,
        point=point,
        row=next(queries.rows_of(opened.thread, [point.pk], at=clock.now())),
        form=form,
        next_url=_find_following(opened, order, point),
        **_offer_work(opened, point, outcomes),
    )


@login_required
def split(request: Request, kind: str, thing: str, public_id: str) -> HttpResponse:
    """Cut a contribution in points, or cut it otherwise."""
    opened = open_matrix(request, kind, thing)
    found = _find_contribution(opened, public_id)
    require(can_separate_points(request.actor, found))
    parts = [point.text for point in found.points.all()]
    is_whole = "".join("".join(parts).split()) == "".join(found.text.split())
    form = SplitForm(posted(request), initial={"texts": "\n\n".join(parts) if is_whole else found.text})
    if form.is_valid():
        with form.showing_refusals():
            if len(parts) > 1 and [text.split() for text in form.point_texts] == [found.text.split()]:
                return _merge_contribution(opened, found)
            return _split_contribution(opened, found, form.point_texts)
    merge_url = opened.address("merge", found.public_id) if len(parts) > 1 else ""
    return page(request, "contributions/matrix/split.html", opened=opened, form=form, merge_url=merge_url)


@login_required
@require_POST
def merge(request: Request, kind: str, thing: str, public_id: str) -> HttpResponse:
    """Join the points of a contribution again."""
    opened = open_matrix(request, kind, thing)
    with showing_refusals(request):
        return _merge_contribution(opened, _find_contribution(opened, public_id))
    return redirect(opened.back.url)


def _split_contribution(opened: Opened, found: Contribution, texts: list[str]) -> HttpResponse:
    contributions.split_contribution(contribution=found, texts=texts, actor=opened.request.actor, at=clock.now())
    messages.success(opened.request, _("Now each point can be answered on its own."))
    return redirect(opened.address("matrix_point", f"{found.public_id}-1"))


def _merge_contribution(opened: Opened, found: Contribution) -> HttpResponse:
    contributions.merge_points(contribution=found, actor=opened.request.actor, at=clock.now())
    messages.success(opened.request, _("It is one point again, as it was written."))
    return redirect(opened.address("matrix_point", f"{found.public_id}-1"))


def _find_contribution(opened: Opened, public_id: str) -> Contribution:
    said = contributions_with_details().without_error_reports()
    return get_object_or_404(said, public_id=public_id, thread=opened.thread)


def _find_point(opened: Opened, key: str) -> Point:
    """Return the point of a key. An answer to one that was joined meanwhile meets the first, so its words are kept."""
    points = list(_find_contribution(opened, key.partition("-")[0]).points.all())
    found = next((one for one in points if one.key == key), None)
    if found is None and not opened.request.POST.get("seen"):
        raise Http404
    return found or points[0]


def _list_outcomes(opened: Opened, point: Point) -> list[Passage]:
    """Return what a point may have changed; first the passage that it is about, which is the likeliest."""
    outcomes = queries.outcomes_of(opened.thread)
    if point.outcome not in {one.urn for one in outcomes}:
        outcomes += queries.name_passages([point.outcome]).values()
    return sorted(outcomes, key=lambda one: one.urn != point.contribution.passage)


def _make_form(opened: Opened, point: Point, outcomes: list[Passage], companions: int) -> PointForm:
    said, last = point.contribution, next(iter(point.answers.all()), None)
    initial = {"seen": f"{point.pk}.{last.pk if last else 0}", "outcome": point.outcome}
    form = PointForm(
        posted(opened.request),
        initial=initial | ({"ruling": last.ruling, "text": last.text} if last else {}),
        kind=said.kind,
        no_verdict=can_turn_down(opened.request.actor, said).reason if said.kind == Kind.DISPUTE else "",
        outcomes=outcomes,
        companions=companions,
    )
    return notice_edited_words(form, said.edit)


def _is_for_group(form: PointForm) -> bool:
    return bool(form.cleaned_data.get("with_group"))


def _save_answer(request: Request, point: Point, form: PointForm) -> int:
    """Publish an answer with what came of it; return how many points have it. A list left empty unlinks nobody."""
    said = form.cleaned_data
    is_linked = "outcome" in form.changed_data or (said.get("outcome") and _is_for_group(form))
    answered = actions.answer_group(
        point=point,
        ruling=said["ruling"],
        text=said["text"],
        outcome=said["outcome"] if is_linked else None,
        with_others=_is_for_group(form),
        actor=request.actor,
        at=clock.now(),
    )
    return len(answered)


def _say_answered(request: Request, answered: int, companions: int) -> None:
    said = ngettext("Your answer is published for %(n)s point.", "Your answer is published for %(n)s points.", answered)
    messages.success(request, said % {"n": answered})
    if (left := companions + 1 - answered) > 0:
        why = ngettext(
            "%(n)s point of the group did not get it: it is not yours to answer, or it takes another ruling.",
            "%(n)s points of the group did not get it: they are not yours to answer, or they take another ruling.",
            left,
        )
        messages.warning(request, why % {"n": left})


def _find_following(opened: Opened, order: list[int], point: Point) -> str:
    officer = cast(Officer, opened.request.actor)
    is_any = bool(policies.can_arrange(officer, opened.thread))
    found = queries.find_next(opened.thread, order, point, officer, is_any=is_any)
    return opened.address("matrix_point", found.key) if found else ""


def _offer_work(opened: Opened, point: Point, outcomes: list[Passage]) -> dict[str, Any]:
    """Return all the words of a point's passage, and the ways to what else an office may do with it."""
    actor, said = opened.request.actor, point.contribution
    only = f"{'&' if opened.query else '?'}p={point.key}"
    names = ("assign", "group", "ungroup") if policies.can_arrange(actor, opened.thread) else ()
    return {
        "wording": next((one.text for one in outcomes if one.urn == said.passage), ""),
        "split_url": opened.address("split", said.public_id) if can_separate_points(actor, said) else "",
        **{f"{name}_url": opened.address(name) + only for name in names},
    }
