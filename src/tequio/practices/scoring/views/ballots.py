"""The sealed round. No address names a seat: whoever asks gets their own ballot, or none."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.practices.applications.queries import admitted_to, describe_application
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Jury
from tequio.practices.juries.vocab import Stage
from tequio.practices.scoring import actions, forms, policies, queries
from tequio.practices.scoring.models import Scorecard
from tequio.practices.scoring.verdict import round_points, weigh_marks
from tequio.practices.scoring.vocab import PER_PAGE
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_ballot(request: Request, public_id: str) -> HttpResponse:
    """Show a juror what they scored and what is left."""
    jury = juries.find_jury(request, public_id)
    require(policies.can_see_ballot(request.actor, jury))
    seat = juries.own_seat(request.actor, jury)
    tasks, waits = queries.read_ballot(seat)
    return page(
        request,
        "practices/scoring/ballot.html",
        jury=jury,
        seat=seat,
        **_count_tasks(tasks),
        shown=Paginator(tasks, PER_PAGE).get_page(request.GET.get("page")),
        absent=[one for one in jury.seats.all() if one.is_absent],
        may_fill=policies.can_fill_ballot(request.actor, jury),
        may_seal=not any(one.is_owed for one in tasks) and policies.can_seal_ballot(request.actor, jury, waits=waits),
        may_reveal=policies.can_reveal_ballots(request.actor, jury),
        may_compare=policies.can_see_scores(request.actor, jury),
    )


def _count_tasks(tasks: Sequence[queries.Task]) -> dict[str, Any]:
    owed, total = [one.application for one in tasks if one.is_owed], sum(not one.is_conflict for one in tasks)
    return {"owed": owed, "total": total, "done": total - len(owed)}


@login_required
def score_application(request: Request, public_id: str, application_id: str) -> HttpResponse:
    """Show an application beside the rubric, and keep the draft."""
    jury = juries.find_jury(request, public_id)
    require(policies.can_fill_ballot(request.actor, jury))
    one = get_object_or_404(admitted_to(jury.call), public_id=application_id)
    require(policies.can_score_application(request.actor, jury, one))
    tasks = queries.list_tasks(juries.own_seat(request.actor, jury))
    form = forms.ScorecardForm(
        posted(request), jury.rubric, next((task.card for task in tasks if task.application == one), None)
    )
    if form.is_valid():
        with form.showing_refusals():
            (card,) = actions.save_scorecards(jury=jury, drafts={one: form.arguments}, actor=request.actor, at=now())
            return _lead_on(request, jury, card, tasks)
    return page(
        request,
        "practices/scoring/score.html",
        jury=jury,
        application=one,
        answers=describe_application(one),
        form=form,
        **_count_tasks(tasks),
    )


def _lead_on(request: Request, jury: Jury, card: Scorecard, tasks: Sequence[queries.Task]) -> HttpResponse:
    """Say what was kept, and go to the next application that is owed, or to the list."""
    saved = card.application
    if card.is_whole:
        points = round_points(weigh_marks(jury.rubric, card.marks))
        messages.success(
            request,
            _("Saved: you give %(folio)s %(points)s points out of 100.") % {"folio": saved.folio, "points": points},
        )
    else:
        messages.warning(
            request, _("Saved: %(folio)s still lacks a mark, or the reason for its applicant.") % {"folio": saved.folio}
        )
    later = [one for one in _count_tasks(tasks)["owed"] if one.number > saved.number]
    return redirect(
        jury.address("score", later[0].public_id) if later and "onward" in request.POST else jury.address("ballot")
    )


@login_required
def seal_ballot(request: Request, public_id: str) -> HttpResponse:
    """Seal one's ballot, after asking."""
    jury = juries.find_jury(request, public_id)
    require(policies.can_fill_ballot(request.actor, jury))
    tasks, waits = queries.read_ballot(juries.own_seat(request.actor, jury)) if request.method == "GET" else ([], None)
    owed = ", ".join(one.application.folio for one in tasks if one.is_owed)
    if not owed:
        require(policies.can_seal_ballot(request.actor, jury, waits=waits))
    lacks = _("These applications still lack a mark, or the reason for their applicant: %(folios)s.")
    said = _(
        "With the ruling, your marks and the folios that you did not score are public, in your institution's name."
    )
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.seal_ballot, jury=jury),
        title=_("Seal my ballot"),
        lede=_("You cannot change it afterwards. Once all are open, you may revise a score by saying why."),
        warnings=[Link(said, "")],
        obstacle=lacks % {"folios": owed} if owed else "",
        button=_("Seal my ballot"),
        back=Link(_("My ballot"), jury.address("ballot")),
    )


@login_required
@require_POST
def reveal_ballots(request: Request, public_id: str) -> HttpResponse:
    """Open all ballots to the jury."""
    jury = juries.find_jury(request, public_id)
    actions.reveal_ballots(jury=jury, actor=request.actor, at=now())
    messages.success(request, _("Every ballot matches what was sealed."))
    return redirect(jury.address("calibration"))


@require_safe
def download_scores(request: Request, public_id: str) -> HttpResponse:
    """Hand over every envelope, once the ruling is public."""
    jury = juries.find_jury(request, public_id)
    if jury.stage != Stage.PUBLISHED:
        raise Http404
    return answer_file("json", "calificaciones", queries.read_score_file(jury))
