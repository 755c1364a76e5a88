"""The pages of publication plans."""

from __future__ import annotations

from functools import partial
from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.catalogue.planning import actions, forms, policies, queries
from tequio.catalogue.planning.lists import LINE_COLUMNS, PUBLICATION_PLANS
from tequio.catalogue.planning.models import PublicationPlan
from tequio.kit.clock import now
from tequio.kit.figures import write_part
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import hand_over_rows, show_list
from tequio.web.views.workflow import WorkflowPages, link_to


@require_safe
def show_plans(request: Request) -> HttpResponse:
    """Show the public plans; above them the drafts and the withdrawn plans of whoever asks."""
    place = request.jurisdiction
    own = queries.unlisted_plans(request.actor, place) if isinstance(request.actor, Officer) else ()
    return show_list(
        request,
        PUBLICATION_PLANS,
        "catalogue/planning/plans.html",
        drafts=[one for one in own if not one.is_public],
        withdrawn=[one for one in own if one.is_withdrawn],
        deadline=queries.deadline_of(place).day_in(place.day_of(now()).year),
    )


@require_safe
def show_plan(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what an institution committed to publish, and what became of each line."""
    plan = _find_plan(request, public_id)
    lines = queries.judge_lines(plan, plan.jurisdiction.day_of(now()))
    counted, buttons = queries.count_lines(lines), PAGES.offer(request, plan)
    return canonical(request, plan, slug) or page(
        request,
        "catalogue/planning/plan.html",
        plan=plan,
        lines=lines,
        counts=[(write_part(count, sum(counted.values())), one.label) for one, count in counted.items()],
        due_on=plan.due_on or queries.deadline_of(plan.jurisdiction).day_in(plan.year),
        headings=[_("Dataset"), _("Committed date"), _("Update period"), _("How it stands")],
        may_change=buttons.urls.pop("change", ""),
        kept_because=policies.find_removal_obstacle(plan),
        buttons=buttons,
        mark=record.about(plan.urn) if plan.is_public else None,
    )


@require_safe
def download_plan_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    plan = _find_plan(request, public_id)
    if not plan.is_public:
        raise Http404
    return answer_file("json", plan.slug, queries.write_plan_text(plan)[0])


@require_safe
def download_plan(request: Request, public_id: str) -> HttpResponse:
    """Hand over the lines of a plan as a table."""
    plan = _find_plan(request, public_id)
    lines = queries.judge_lines(plan, plan.jurisdiction.day_of(now()))
    return hand_over_rows("csv", f"plan-de-publicacion-{plan.slug}", LINE_COLUMNS, lines, is_open=plan.is_public)


@login_required
def draft_plan(request: Request) -> HttpResponse:
    """Begin a plan."""
    place = request.jurisdiction
    require(policies.can_draft_plans(request.actor, place))
    form = forms.PlanForm(posted(request), officer=cast("Officer", request.actor), year=place.day_of(now()).year)
    words = {"title": _("Begin a plan"), "lede": _("It is a draft until you publish it: you can change each line.")}
    return answer_form(request, form, actions.draft_plan, back=PUBLICATION_PLANS.link(request), then=redirect, **words)


@login_required
def save_line(request: Request, public_id: str, line_id: str = "") -> HttpResponse:
    """Add a dataset to a plan, or change one."""
    plan = _find_own_plan(request, public_id)
    line = get_object_or_404(plan.lines, public_id=line_id) if line_id else None
    form = forms.LineForm(posted(request), plan=plan, line=line)
    save, title = partial(actions.save_line, plan=plan, line=line), line or _("Add a dataset")
    return answer_form(request, form, save, title=title, lede=plan, back=link_to(plan), done=_("The plan was saved."))


@login_required
def remove_line(request: Request, public_id: str, line_id: str) -> HttpResponse:
    """Take a dataset out of a plan, after asking."""
    plan = _find_own_plan(request, public_id)
    line = get_object_or_404(plan.lines, public_id=line_id)
    form, title = forms.RemoveLineForm(posted(request), plan=plan), _("Remove from the plan")
    words: dict[str, Any] = {"title": title, "lede": line, "button": title, "done": _("The plan was saved.")}
    remove, words["obstacle"] = partial(actions.remove_line, plan=plan, line=line), policies.find_removal_obstacle(plan)
    return answer_form(request, form, remove, back=link_to(plan), is_danger=True, **words)


@login_required
@require_POST
def begin_dataset(request: Request, public_id: str, line_id: str) -> HttpResponse:
    """Describe a dataset that was only planned, and go to its route."""
    plan = _find_own_plan(request, public_id)
    line = get_object_or_404(plan.lines, public_id=line_id)
    dataset = actions.begin_dataset(plan=plan, line=line, actor=request.actor, at=now())
    messages.success(request, _("The dataset is a draft now. Its first version will complete that line of the plan."))
    return redirect("catalogue:route", request.jurisdiction.slug, dataset.public_id)


@login_required
def set_deadline(request: Request) -> HttpResponse:
    """Say by when plans are due."""
    place = request.jurisdiction
    require(policies.can_set_deadline(request.actor, place))
    rule = queries.deadline_of(place)
    return answer_form(
        request,
        forms.DeadlineForm(posted(request), initial={"day": rule.day, "month": rule.month}),
        partial(actions.set_deadline, jurisdiction=place),
        title=_("Change the deadline"),
        lede=_("The yearly deadline for publishing plans here. The federal guidelines say 31 January."),
        back=PUBLICATION_PLANS.link(request),
        done=_("It was saved."),
    )


def _find_plan(request: Request, public_id: str) -> PublicationPlan:
    return get_object_or_404(queries.plans_for(request.actor, request.jurisdiction), public_id=public_id)


def _find_bare_plan(request: Request, public_id: str) -> PublicationPlan:
    found = queries.plans_for(request.actor, request.jurisdiction).prefetch_related(None)
    return get_object_or_404(found, public_id=public_id)


def _find_own_plan(request: Request, public_id: str) -> PublicationPlan:
    require(actions.WORKFLOW.can_change(request.actor, plan := _find_bare_plan(request, public_id)))
    return plan


PAGES = WorkflowPages(actions.WORKFLOW, _find_bare_plan, lambda request, public_id: PUBLICATION_PLANS.link(request).url)
