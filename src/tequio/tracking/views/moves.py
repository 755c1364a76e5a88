"""Dates that move: a milestone's own page, and every move of a commitment or a plan."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.plans import actions as plans
from tequio.plans import policies as plan_policies
from tequio.plans import queries as plan_queries
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.record import queries as record
from tequio.tracking import actions, exports, policies, queries
from tequio.tracking.forms import DecisionForm, MoveForm
from tequio.tracking.models import MoveProposal
from tequio.tracking.views.asked import commitment_of, milestone_of, plan_of
from tequio.tracking.views.downloads import hand_over_records
from tequio.web.forms import posted
from tequio.web.page import canonical, page


def dates(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show how a milestone's dates moved; move them, or propose it."""
    found = milestone_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    if request.method == "POST" and not plan_policies.can_move_milestone(request.actor, found):
        require(policies.can_propose_move(request.actor, found))
    form = MoveForm(posted(request), milestone=found)
    if form.is_valid():
        with form.showing_refusals():
            said = _move_or_propose(request, found, form)
            messages.success(request, said)
            return redirect(request.path)
    return _show_dates(request, found, form=form)


@require_POST
def decide(request: Request, public_id: str, slug: str, proposal_id: str) -> HttpResponse:
    """Accept proposed dates, decline them, or take them back."""
    found = milestone_of(request, public_id)
    proposal = get_object_or_404(MoveProposal.objects.filter(milestone=found), public_id=proposal_id)
    form = DecisionForm(request.POST, prefix="answer")
    if form.is_valid():
        act: Any = {"proposal": proposal, "actor": request.actor, "at": clock.now()}
        with form.showing_refusals():
            if "withdraw" in request.POST:
                actions.withdraw_move(**act)
                messages.success(request, _("The proposed dates were withdrawn."))
            else:
                actions.decide_move(accept="accept" in request.POST, **form.cleaned_data, **act)
                messages.success(request, _("The answer is saved, with your role and the date."))
            return redirect("tracking:milestone_dates", request.jurisdiction.slug, public_id, slug)
    return _show_dates(request, found, form=MoveForm(None, milestone=found), answer=form)


def commitment_moves(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List every move of the dates of a commitment."""
    found = commitment_of(request, public_id)
    own = Milestone.with_dropped.filter(commitment=found)
    return canonical(request, found, slug) or _show_moves(request, found, own)


def plan_moves(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List every move of the dates of a plan's public commitments."""
    found = plan_of(request, public_id)
    return canonical(request, found, slug) or _show_moves(request, found, queries.public_leaves(found))


def _move_or_propose(request: Request, milestone: Milestone, form: MoveForm) -> str:
    """Move the dates where the actor may, else propose it; return what to tell them."""
    asked: Any = {"milestone": milestone, **form.values, "actor": request.actor, "at": clock.now()}
    if plan_policies.can_move_milestone(request.actor, milestone):
        plans.move_milestone(**asked)
        return _("The dates were changed. The original ones, and the reason, stay on this page.")
    actions.propose_move(**asked)
    return _("Your proposal is public, and is waiting for the coordination to decide.")


def _show_moves(request: Request, thing: ActionPlan | Commitment, milestones: Any) -> HttpResponse:
    rescheduling = queries.rescheduling_of(milestones)
    if request.GET.get("formato") == "csv":
        return hand_over_records(
            "csv", f"{thing.slug}-reprogramaciones", exports.MOVE_FIELDS, exports.moves(rescheduling.moves)
        )
    slipped = [row for row in queries.leaves(milestones.exclude(moves=None), at=clock.now()) if row.slippage]
    slipped.sort(key=lambda row: -row.slippage)
    context: dict[str, Any] = {"thing": thing, "rescheduling": rescheduling, "slipped": slipped}
    return page(request, "tracking/moves.html", **context, mark=record.about(thing.urn))


def _show_dates(
    request: Request, milestone: Milestone, form: MoveForm, answer: DecisionForm | None = None
) -> HttpResponse:
    at = clock.now()
    may_move = plan_policies.can_move_milestone(request.actor, milestone, at)
    is_own = isinstance(request.actor, Officer) and plan_queries.moves_own_dates(request.actor, milestone, at)
    rescheduling = queries.rescheduling_of(Milestone.with_dropped.filter(pk=milestone.pk))
    waiting = rescheduling.waiting_proposals[0] if rescheduling.waiting_proposals else None
    return page(
        request,
        "tracking/milestone_dates.html",
        milestone=milestone,
        row=queries.leaf(milestone, at=at),
        rescheduling=rescheduling,
        form=form if may_move or (not waiting and policies.can_propose_move(request.actor, milestone, at)) else None,
        may_move=may_move,
        is_own=is_own,
        waiting=waiting,
        answer=answer or DecisionForm(None, prefix="answer"),
        mark=record.about(milestone.commitment.urn),
        **(_show_deciding(request.actor, waiting, at) if waiting else {}),
    )


def _show_deciding(actor: Actor, waiting: MoveProposal, at: datetime) -> dict[str, Any]:
    """Say who may answer a proposal, and what the reader may do with it."""
    return {
        "judges": queries.deciders_of(waiting, at) if isinstance(actor, Officer) else None,
        "may_decide": policies.can_decide_move(actor, waiting),
        "may_withdraw": policies.can_withdraw_move(actor, waiting),
    }
