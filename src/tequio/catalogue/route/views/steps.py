"""The steps of a place: everybody reads them, and its coordination changes them."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.route import actions, forms, policies
from tequio.catalogue.route.checks import check_room
from tequio.catalogue.route.models import RouteStep
from tequio.catalogue.route.queries.routes import steps_of
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted, read_obstacle
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_steps(request: Request) -> HttpResponse:
    """Show what a dataset goes through here before it is public."""
    place = request.jurisdiction
    steps = steps_of(place)
    return page(
        request,
        "catalogue/route/steps.html",
        steps=steps,
        full=read_obstacle(request, lambda: check_room(len(steps))),
        may_shape=policies.can_shape_route(request.actor, place),
        may_see_board=policies.can_see_board(request.actor, place),
    )


@login_required
def save_step(request: Request, code: str = "") -> HttpResponse:
    """Add a step, or change one."""
    require(policies.can_shape_route(request.actor, request.jurisdiction))
    step = _find_step(request, code) if code else None
    full = "" if step else read_obstacle(request, lambda: check_room(len(steps_of(request.jurisdiction))))
    return answer_form(
        request,
        forms.StepForm(posted(request), step=step),
        partial(actions.save_step, jurisdiction=request.jurisdiction, code=code),
        title=step or _("Add a step"),
        obstacle=full,
        lede=_("It applies to all this government's datasets from now on, and everybody can read it."),
        back=_back_to_steps(request),
        done=_("The route was saved."),
    )


@login_required
def remove_step(request: Request, code: str) -> HttpResponse:
    """Remove a step of the place, or bring another back to its default, after asking."""
    require(policies.can_shape_route(request.actor, request.jurisdiction))
    step = _find_step(request, code)
    if step.is_own:
        button, lede = _("Remove the step"), _("The notes on this step in each dataset are deleted too.")
    else:
        button, lede = _("Go back to the default"), _("The changes made to this step will be lost.")
    remove = partial(actions.remove_step, jurisdiction=request.jurisdiction, code=code)
    words: dict[str, Any] = {"title": step, "lede": lede, "button": button, "done": _("The route was saved.")}
    return answer_form(
        request, RefusableForm(posted(request)), remove, back=_back_to_steps(request), is_danger=True, **words
    )


def _find_step(request: Request, code: str) -> RouteStep:
    for one in steps_of(request.jurisdiction):
        if one.code == code:
            return one
    raise Http404


def _back_to_steps(request: Request) -> Link:
    return Link(_("Steps of the opening route"), reverse("catalogue:route_steps", args=[request.jurisdiction.slug]))
