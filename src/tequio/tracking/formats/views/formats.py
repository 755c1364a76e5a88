"""The indicator formats of a plan: write, propose, observe, approve, ask."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST

from tequio.contributions import actions as contributions
from tequio.contributions.policies import can_close
from tequio.contributions.queries import thread_about
from tequio.contributions.vocab import Kind, Purpose
from tequio.kit import clock
from tequio.kit.approval import find_approval
from tequio.kit.days import write_day
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import queries as plans
from tequio.plans.models import Commitment
from tequio.questionnaires import queries as questionnaires
from tequio.record import queries as record
from tequio.tracking.formats import actions, exports, policies, queries
from tequio.tracking.formats.forms import AdoptForm, ApprovalForm, AskForm, ObservationForm, ProposalForm, WordingForm
from tequio.tracking.formats.models import IndicatorFormat, ObservationWindow
from tequio.tracking.views.asked import plan_of
from tequio.tracking.views.downloads import hand_over_records
from tequio.web.forms import posted, question_long_period
from tequio.web.page import page
from tequio.web.views.workflow import WorkflowPages


def formats(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List the formats of a plan, and what waits for the next session."""
    plan = plan_of(request, public_id)
    waiting = queries.windows_to_decide(request.jurisdiction, at=clock.now())
    may_manage = policies.can_manage_formats(request.actor, request.jurisdiction)
    return page(
        request,
        "tracking/formats.html",
        plan=plan,
        formats=list(queries.formats_visible_to(request.actor).filter(plan=plan)),
        waiting=[(one, one.is_over(on=request.jurisdiction.day_of(clock.now()))) for one in waiting],
        may_manage=may_manage,
        brought=plans.imported_formats(plan) if may_manage else [],
        mark=record.about(plan.urn),
    )


@require_POST
@login_required
def create(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Open the draft of the standard format."""
    plan = plan_of(request, public_id)
    return redirect(actions.open_format(plan=plan, actor=request.actor, at=clock.now()))


@login_required
def adopt(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what came with the imported documents of a plan, and open a draft with it once nothing names another."""
    plan = plan_of(request, public_id)
    require(policies.can_manage_formats(request.actor, request.jurisdiction))
    brought = queries.brought_questions(plan, queries.standard_format()["sections"])
    form = AdoptForm(posted(request), flagged=[one for one in brought if one.foreign])
    if form.is_valid():
        by: dict[str, Any] = {"actor": request.actor, "at": clock.now()}
        with form.showing_refusals():
            return redirect(actions.adopt_formats(plan=plan, mended=form.cleaned_data, **by))
    return page(
        request, "tracking/adopt_formats.html", plan=plan, brought=brought, form=form, mark=record.about(plan.urn)
    )


def format(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Show what a format asks of each axis, with the institution of the axis in its place."""
    found = format_of(request, public_id, format_id)
    axes = queries.axes_of(found.plan)
    own, worded = queries.institutions_of_axes(axes), queries.wording_of(found)
    axis, version = _find_shown_axis(request, axes), queries.visible_version(found)
    body, wording = (own.get(axis.pk), worded.get(axis.pk, {})) if axis else (None, {})
    return page(
        request,
        "tracking/format.html",
        format=found,
        version=version,
        axes=[(one, own.get(one.pk)) for one in axes],
        axis=axis,
        body=body,
        rows=queries.blank_rows(version, wording, queries.bindings_of(body)) if version else [],
        approval=find_approval(found.urn) if found.is_public else None,
        **_offer_steps(request, found),
        mark=record.about(found.plan.urn),
    )


def _offer_steps(request: Request, found: IndicatorFormat) -> dict[str, Any]:
    """Return who may do what with a format, and why it cannot be proposed or approved now."""
    window, may_word = queries.window_of(found), policies.can_word_format(request.actor, found)
    findings = queries.findings_of(found) if not found.is_approved else []
    obstacle = policies.find_wording_obstacle(found, findings) if may_word else ""
    return {
        "window": window,
        "findings": findings,
        "may_manage": policies.can_manage_formats(request.actor, request.jurisdiction),
        "may_delete": actions.FORMAT_WORKFLOW.can_delete(request.actor, found),
        "may_word": may_word,
        "obstacle": obstacle,
        "unripe": obstacle or (_find_approval_obstacle(request, found, window) if may_word else ""),
    }


def _find_shown_axis(request: Request, axes: Sequence[Commitment]) -> Commitment | None:
    """Return the axis that was asked for, or else the first."""
    return next((one for one in axes if one.public_id == request.GET.get("eje")), axes[0] if axes else None)


@login_required
def word(request: Request, public_id: str, slug: str, format_id: str, axis_id: str) -> HttpResponse:
    """Write the questions in the words of an axis."""
    found = format_of(request, public_id, format_id)
    require(policies.can_word_format(request.actor, found))
    axis = next((one for one in queries.axes_of(found.plan) if one.public_id == axis_id), None)
    version = queries.visible_version(found)
    if axis is None or version is None:
        return redirect(found)
    wording = queries.wording_of(found).get(axis.pk, {})
    form = WordingForm(posted(request), questions=questionnaires.questions_of(version), wording=wording)
    if form.is_valid():
        at = clock.now()
        with form.showing_refusals():
            actions.word_questions(format=found, commitment=axis, texts=form.cleaned_data, actor=request.actor, at=at)
            return redirect(f"{found.get_absolute_url()}?eje={axis.public_id}")
    return page(request, "tracking/format_change.html", format=found, form=form, title=axis.title, kind="word")


@login_required
def propose(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Send a format to the members, with the days in which they observe it."""
    found = format_of(request, public_id, format_id)
    require(policies.can_word_format(request.actor, found))
    today = request.jurisdiction.day_of(clock.now())
    form = ProposalForm(posted(request), plan=found.plan, initial={"opens_on": today})
    question_long_period(form, since=today)
    if form.is_valid():
        with form.showing_refusals():
            actions.propose_format(format=found, **form.cleaned_data, actor=request.actor, at=clock.now())
            return redirect(found.get_absolute_url() + "observaciones/")
    said: dict[str, Any] = {"title": _("Propose it to the members"), "send": _("Propose")}
    said["obstacle"] = policies.find_wording_obstacle(found, ())
    return page(request, "tracking/format_change.html", format=found, form=form, kind="propose", **said)


def observations(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Show the matrix of what was observed, and let members observe."""
    found = format_of(request, public_id, format_id)
    may_observe = policies.can_observe_format(request.actor, found)
    form = ObservationForm(posted(request))
    if form.is_valid():
        require(may_observe)
        if submit_observation(request, found, form):
            return redirect(request.path)
    rows, may_word = queries.observations_of(found), policies.can_word_format(request.actor, found)
    steps = _offer_steps(request, found) if may_word else {"window": queries.window_of(found)}
    window = steps["window"]
    return page(
        request,
        "tracking/format_observations.html",
        format=found,
        **steps,
        earlier=found.windows.exclude(pk=window.pk) if window else [],
        deadline=queries.deadline_of(window) if window else None,
        is_over=bool(window and window.is_over(on=request.jurisdiction.day_of(clock.now()))),
        rows=rows,
        silent=queries.silent_members(window, rows) if window else [],
        form=form,
        may_observe=may_observe,
        mark=record.about(found.plan.urn),
    )


def submit_observation(request: Request, found: IndicatorFormat, form: ObservationForm) -> bool:
    """Hand over an observation; tell whether it was taken."""
    with form.showing_refusals():
        made, _token = contributions.submit_contribution(
            thing=found.urn,
            jurisdiction=request.jurisdiction,
            kind=Kind.COMMENT,
            text=form.cleaned_data["text"],
            purpose=Purpose.REVIEW,
            actor=request.actor,
            at=clock.now(),
        )
        if made.is_late:
            messages.warning(request, _("It was saved, and marked late: the last day for observations has passed."))
        else:
            messages.success(request, _("Your observation was saved."))
        return True
    return False


def observations_csv(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Give the matrix of observations."""
    found = format_of(request, public_id, format_id)
    records = exports.observations(queries.observations_of(found))
    return hand_over_records("csv", f"observaciones-{found.public_id}", exports.OBSERVATION_FIELDS, records)


@login_required
def approve(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Record that a session approved a format."""
    found = format_of(request, public_id, format_id)
    require(policies.can_word_format(request.actor, found))
    window, approval = queries.window_of(found), find_approval(found.urn)
    session = approval.cite if approval else window.target_session if window else ""
    form = ApprovalForm(posted(request), initial={"session": session})
    if form.is_valid():
        with form.showing_refusals():
            actions.approve_format(format=found, **form.cleaned_data, actor=request.actor, at=clock.now())
            return redirect(found)
    said: dict[str, Any] = {"title": _("Record its approval")}
    said["obstacle"] = policies.find_wording_obstacle(found, ()) or _find_approval_obstacle(request, found, window)
    return page(request, "tracking/format_change.html", format=found, form=form, kind="approve", **said)


def _find_approval_obstacle(request: Request, found: IndicatorFormat, window: ObservationWindow | None) -> str:
    if window is None:
        return _("Propose it to the members first.")
    if window.is_over(on=found.plan.jurisdiction.day_of(clock.now())):
        thread = thread_about(found.urn, Purpose.REVIEW)
        return str(can_close(request.actor, thread).reason) if thread and thread.is_open else ""
    return _("Its members may still comment on it until %(day)s.") % {"day": write_day(window.closes_on)}


@login_required
def ask(request: Request, public_id: str, slug: str, format_id: str) -> HttpResponse:
    """Ask the axes to fill the format for a period."""
    found = format_of(request, public_id, format_id)
    require(policies.can_manage_formats(request.actor, request.jurisdiction))
    form = AskForm(posted(request), plan=found.plan)
    if form.is_valid():
        with form.showing_refusals():
            made = actions.ask_format(format=found, **form.cleaned_data, actor=request.actor, at=clock.now())
            n = len(made)
            messages.success(request, ngettext("%(n)s axis was asked.", "%(n)s axes were asked.", n) % {"n": n})
            return redirect(found)
    said: dict[str, Any] = {"title": _("Ask the axes to fill it"), "send": _("Request the format")}
    return page(request, "tracking/format_change.html", format=found, form=form, kind="ask", **said)


def format_of(request: Request, public_id: str, format_id: str) -> Any:
    """Return a format of a plan of this place; 404 for whom it does not exist."""
    plan = plans.plans_of(request.jurisdiction, request.actor).filter(public_id=public_id)
    return get_object_or_404(queries.formats_visible_to(request.actor).filter(plan__in=plan), public_id=format_id)


def _find_list(request: Request, public_id: str, slug: str, format_id: str) -> str:
    return reverse("tracking:formats", args=[request.jurisdiction.slug, public_id, slug])


PAGES = WorkflowPages(
    actions.FORMAT_WORKFLOW,
    lambda request, public_id, slug, format_id: format_of(request, public_id, format_id),
    _find_list,
)
