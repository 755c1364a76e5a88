"""The pages of a launch, one for each step."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, cast

from django.conf import settings
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.actions import set_ogp_membership
from tequio.people.policies import can_change_jurisdiction
from tequio.people.queries import InstitutionNames, Officer, Request
from tequio.plans import queries as plans
from tequio.plans.models import ActionPlan, Commitment
from tequio.portal.launch import actions, forms, policies, queries
from tequio.portal.launch.vocab import PER_PAGE, Step
from tequio.portal.models import Launch
from tequio.tracking.queries import score_verdicts
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def resume_launch(request: Request, public_id: str) -> HttpResponse:
    """Go to the first step that was not saved; without drafts, to where they are added."""
    launch = _get_launch_or_404(request, public_id)
    if not queries.list_drafts(launch.plan).exists():
        return redirect("plans:edit_plan", request.jurisdiction.slug, public_id)
    step = next(one for one in queries.list_steps(launch.plan, now()) if one not in launch.saved_steps)
    return redirect(_step_url(launch.plan, step))


def review_institutions(request: Request, public_id: str) -> HttpResponse:
    """Show whom the plan names; merge look-alikes, and name who answers where nobody does."""
    launch, place = _get_launch_or_404(request, public_id), request.jurisdiction
    named = queries.list_institutions(launch.plan)
    duplicates = queries.find_duplicates(place, named)
    form = forms.InstitutionsForm(posted(request), duplicates=duplicates, drafts=queries.list_unassigned(launch.plan))
    if is_saved := Step.INSTITUTIONS in launch.saved_steps:  # what was left apart once is not ticked again
        form.initial = {one.name: False for one in form.pairs}
    context: dict[str, Any] = {"named": named, "names": InstitutionNames(place).titles, "is_saved": is_saved}
    return _answer_step(request, launch, Step.INSTITUTIONS, form, actions.save_institutions, **context)


def note_progress(request: Request, public_id: str) -> HttpResponse:
    """Ask what was done before the plan came to this site."""
    launch = _get_launch_or_404(request, public_id)
    if "reset" in request.POST:
        actions.reset_progress(plan=launch.plan, actor=request.actor, at=now())
        return redirect(request.path)
    shown = Paginator(queries.list_milestones(launch.plan), PER_PAGE).get_page(request.GET.get("page"))
    form = forms.ProgressForm(posted(request), launch=launch, milestones=shown, at=now())
    then = f"{request.path}?page={shown.next_page_number()}" if shown.has_next() else ""
    context = {"shown": shown, "is_prefilled": any(one.stated for one in shown), "is_noted": bool(launch.progress)}
    return _answer_step(request, launch, Step.PROGRESS, form, actions.save_progress, then=then, **context)


def choose_rules(request: Request, public_id: str) -> HttpResponse:
    """Ask for the periods, and about the Partnership."""
    launch = _get_launch_or_404(request, public_id)
    if launch.plan.is_published:
        return redirect("tracking:periods", request.jurisdiction.slug, public_id, launch.plan.slug)
    form = forms.RulesForm(posted(request), launch=launch, at=now())
    return _answer_step(request, launch, Step.RULES, form, actions.save_rules)


def invite_team(request: Request, public_id: str) -> HttpResponse:
    """Ask who will report and who will verify, saying why."""
    launch, place = _get_launch_or_404(request, public_id), request.jurisdiction
    gaps = plans.gaps_of(place, queries.list_drafts(launch.plan), now())
    form = forms.PeopleForm(posted(request), gaps=gaps, officer=cast(Officer, request.actor))
    context: dict[str, Any] = {
        "other_gaps": {one.sentence: one for one in gaps if not one.invites}.values(),
        "verifiers": queries.list_verifiers(place, now()),
        "names": InstitutionNames(place).titles,
        "prints_mail": settings.MAILERS["default"]["BACKEND"].endswith("console.EmailBackend"),
    }
    return _answer_step(request, launch, Step.PEOPLE, form, actions.invite_people, **context)


def preview_and_publish(request: Request, public_id: str) -> HttpResponse:
    """Show the public headline, and publish only the one that was shown."""
    launch = _get_launch_or_404(request, public_id)
    drafts = plans.readiness_of(launch.plan)
    if launch.plan.is_published and not drafts:
        return redirect(launch.plan)
    form = forms.PublishForm(posted(request), ready=[one.commitment for one in drafts if one.is_ready])
    context = _build_preview(launch, drafts, form.chosen)
    is_seen = request.POST.get("headline") == context["score"].sentence
    if form.is_valid() and is_seen:
        with form.showing_refusals():
            actions.launch_plan(plan=launch.plan, commitments=form.chosen, actor=request.actor, at=now())
            return _answer_published(request, launch.plan)
    return _render_step(request, launch, Step.PUBLISH, form=form, has_changed=form.is_valid(), **context)


def change_membership(request: Request) -> HttpResponse:
    """Answer the question about the Partnership again."""
    place = request.jurisdiction
    require(can_change_jurisdiction(request.actor, place))
    return answer_form(
        request,
        forms.MembershipForm(posted(request), initial={"is_member": place.is_ogp_member}),
        partial(set_ogp_membership, jurisdiction=place),
        title=_("Open Government Partnership"),
        back=Link(_("This government's rules"), reverse("people:rules", args=[place.slug])),
        done=_("It was saved."),
    )


def _answer_published(request: Request, plan: ActionPlan) -> HttpResponse:
    messages.success(request, _("The plan is public now."))
    if plan.original and plan.original.is_private:
        messages.warning(request, _("Its original PDF is not public yet: see why in “Edit the plan”."))
    return redirect(plan)


def _build_preview(launch: Launch, drafts: Sequence[plans.Readiness], chosen: Sequence[Commitment]) -> dict[str, Any]:
    plan, at = launch.plan, now()
    reports = queries.list_prior_reports(launch, chosen)
    verdicts = queries.preview_plan(plan, chosen, reports, at)
    return {
        "score": score_verdicts(verdicts),
        "verdicts": verdicts,
        "reports": reports,
        "periods": [] if plan.is_published else queries.list_periods(plan, launch.period_months, at),
        "verifiers": queries.list_verifiers(plan.jurisdiction, at),
        "uninvited": [one.invites.name for one in plans.gaps_of(plan.jurisdiction, chosen, at) if one.invites],
        "lacking": [one for one in drafts if not one.is_ready],
        "warned": [one for one in drafts if one.is_ready and one.warnings],
        "is_empty": not drafts,
    }


def _get_launch_or_404(request: Request, public_id: str) -> Launch:
    plan = get_object_or_404(plans.plans_of(request.jurisdiction, request.actor), public_id=public_id)
    require(policies.can_launch_plan(request.actor, plan))
    return queries.get_launch(plan)


def _answer_step(
    request: Request,
    launch: Launch,
    step: Step,
    form: RefusableForm,
    action: Callable[..., None],
    *,
    then: str = "",
    **context: Any,
) -> HttpResponse:
    """Save a step and go on to the next, or show it."""
    if form.is_valid():
        with form.showing_refusals():
            action(plan=launch.plan, **form.arguments, actor=request.actor, at=now())
            later = list(Step)[list(Step).index(step) + 1 :]
            following = next(one for one in queries.list_steps(launch.plan, now()) if one in later)
            return redirect(then or _step_url(launch.plan, following))
    return _render_step(request, launch, step, form=form, **context)


def _render_step(request: Request, launch: Launch, step: Step, **context: Any) -> HttpResponse:
    plan = launch.plan
    steps = [(one, _step_url(plan, one), one in launch.saved_steps) for one in queries.list_steps(plan, now())]
    return page(request, f"portal/launch/{step.value}.html", plan=plan, step=step, steps=steps, **context)


def _step_url(plan: ActionPlan, step: Step) -> str:
    return reverse(f"portal:launch_{step.value}", args=[plan.jurisdiction.slug, plan.public_id])
