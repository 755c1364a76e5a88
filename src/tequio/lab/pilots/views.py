"""The forms that move a pilot on, and its report as a file."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.db.models import Exists
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.lab.models import Work
from tequio.lab.pilots import actions, exports, forms, policies
from tequio.lab.pilots.answering import link_work
from tequio.lab.pilots.checks import check_evaluations_used
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, Prototype
from tequio.lab.pilots.queries.telling import commitments_to_grow, describe_proof, milestones_to_join
from tequio.lab.queries import find_work
from tequio.lab.vocab import State
from tequio.people.queries import Request
from tequio.tracking.actions import submit_evidence
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, WithdrawalForm, posted, read_obstacle
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_PLANNINGS: dict[str, tuple[Any, Any, Any]] = {
    "compromiso": (_("Make it a new commitment"), forms.NewCommitmentForm, actions.adopt_as_commitment),
    "hito": (_("Make it a new milestone"), forms.NewMilestoneForm, actions.adopt_as_milestone),
    "existente": (_("Link it to an existing milestone"), forms.JoiningForm, actions.adopt_in_milestone),
}
_LACKING = {
    "hito": _("It cannot become a new milestone here: no commitment is in draft."),
    "existente": _("It cannot be linked to a milestone: its institution has none that is unfinished."),
}


@require_safe
def download_results(request: Request, public_id: str) -> HttpResponse:
    """Hand over a report as PDF."""
    report = find_work(request, PilotReport, public_id)
    if report.state == State.WITHDRAWN:
        raise Http404
    return answer_file("pdf", f"informe-{public_id}", exports.write_results_pdf(report, now()), is_open=report.stands)


@login_required
def stop_pilot(request: Request, public_id: str) -> HttpResponse:
    """Stop a pilot, with its reason."""
    pilot = find_work(request, Pilot, public_id)
    require(policies.can_stop_pilot(request.actor, pilot))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.stop_pilot, pilot=pilot),
        title=_("Stop the pilot"),
        lede=_("Its page stays, with your reason. The team can still write what it learned, and you can resume it."),
        button=_("Stop the pilot"),
        is_danger=True,
        back=link_work(pilot),
    )


@login_required
def resume_pilot(request: Request, public_id: str) -> HttpResponse:
    """Let a pilot go on, after asking."""
    pilot, words = find_work(request, Pilot, public_id), _("Resume the pilot")
    require(policies.can_resume_pilot(request.actor, pilot))
    form, resume = RefusableForm(posted(request)), partial(actions.resume_pilot, pilot=pilot)
    lede = _("It continues with the same deadlines: correct them afterwards if needed.")
    return answer_form(request, form, resume, title=words, lede=lede, button=words, back=link_work(pilot))


@login_required
def evaluate_pilot(request: Request, public_id: str) -> HttpResponse:
    """Open the evaluation of a pilot, and go to it."""
    pilot = find_work(request, Pilot, public_id)
    require(policies.can_evaluate_pilot(request.actor, pilot))
    return answer_form(
        request,
        forms.EvaluatingForm(posted(request), pilot=pilot),
        partial(actions.evaluate_pilot, pilot=pilot),
        title=_("Open its evaluation"),
        obstacle=read_obstacle(request, lambda: check_evaluations_used(pilot)),
        lede=_("Three sectors or more must score it before it is handed over. Once open, its criteria do not change."),
        button=_("Open the evaluation"),
        back=link_work(pilot),
        then=lambda made: redirect(made.evaluation),
    )


@login_required
def answer_handover(request: Request, public_id: str) -> HttpResponse:
    """Adopt a pilot, or decline it."""
    offer = find_work(request, Handover, public_id)
    require(policies.can_answer_handover(request.actor, offer))
    said = {"answer": offer.answer, "reason": offer.reply, "revision": offer.revision}
    return answer_form(
        request,
        forms.ReplyForm(posted(request), initial=said),
        partial(actions.answer_handover, handover=offer),
        title=_("Answer the offer"),
        lede=offer.summary,
        button=_("Publish the answer"),
        back=link_work(offer),
    )


@login_required
def plan_handover(request: Request, public_id: str) -> HttpResponse:
    """Take an adopted pilot into a plan, in one of three ways."""
    offer, way = find_work(request, Handover, public_id), request.GET.get("como", "compromiso")
    require(policies.can_plan_handover(request.actor, offer))
    if way not in _PLANNINGS:
        raise Http404
    title, form, action = _PLANNINGS[way]
    others = {name: one for name, one in _PLANNINGS.items() if name != way}
    barred = [name for name in _list_barred(request, offer) if name != way]
    return answer_form(
        request,
        form(posted(request), handover=offer, actor=request.actor),
        partial(action, handover=offer),
        title=title,
        lede=_("Once it is public in a plan, the pilot's page shows whether it is being delivered. Other options:"),
        links=[Link(one[0], f"{request.path}?como={name}") for name, one in others.items() if name not in barred],
        warnings=[Link(_LACKING[name], "") for name in barred],
        back=link_work(offer),
    )


def _list_barred(request: Request, offer: Handover) -> list[str]:
    """Return the ways into a plan that have nothing to choose from; one query."""
    if request.method == "POST":
        return []
    choices = {"hito": commitments_to_grow(offer, request.actor), "existente": milestones_to_join(offer)}
    found = Work.objects.filter(pk=offer.pk).values(**{name: Exists(rows) for name, rows in choices.items()})
    return [name for row in found for name, has_some in row.items() if not has_some]


@login_required
def offer_proof(request: Request, public_id: str) -> HttpResponse:
    """Hand in a prototype or a report as evidence of a milestone."""
    work = find_work(request, Work, public_id)
    if not isinstance(work, Prototype | PilotReport):
        raise Http404
    require(policies.can_offer_proof(request.actor, work))
    piece = describe_proof(work)
    form = forms.ProofForm(posted(request), actor=request.actor, kind=piece["kind"])
    return answer_form(
        request,
        form,
        partial(submit_evidence, **piece),
        title=_("Hand it in as evidence"),
        lede=work,
        obstacle=form.obstacle,
        button=_("Hand it in as evidence"),
        back=link_work(work),
        done=_("The evidence was handed in. Somebody of another institution will review it."),
        then=lambda made: redirect(made.milestone),
    )
