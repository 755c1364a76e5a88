"""The original PDF of a plan: attach it, see who reads it, take it off."""

from __future__ import annotations

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.files.queries import screenings_for
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, policies
from tequio.plans.forms.fields import ReasonForm
from tequio.plans.forms.originals import OriginalForm
from tequio.plans.models import ActionPlan
from tequio.plans.views.asked import plan_of
from tequio.plans.views.refresh import show_waiting
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form, find_way_back
from tequio.web.ways import Link


def show_original(request: Request, public_id: str) -> HttpResponse:
    """Ask for the PDF; once it is there, say who reads it."""
    plan = _find_managed_plan(request, public_id)
    back = find_way_back(request, Link(plan.name, reverse("plans:edit_plan", args=[plan.jurisdiction.slug, public_id])))
    if file := plan.original:
        found = screenings_for(request.actor, [file.pk]).get(file.pk)
        shown = {"plan": plan, "file": file, "found": found, "back": back}
        return show_waiting(request, "plans/original.html", is_waiting=bool(found and found.is_waiting), **shown)
    return answer_form(
        request,
        OriginalForm(posted(request), request.FILES or None, plan=plan),
        partial(actions.attach_original, plan=plan),
        title=_("Attach the original PDF to the plan"),
        lede=_(
            "People download it from the plan's page, once that is public. It is searched for personal data, "
            "and you can black out what must not be public, such as the mails and telephones of contact persons."
        ),
        button=_("Attach it"),
        back=back,
        then=lambda _file: redirect(request.get_full_path()),
    )


def detach_original(request: Request, public_id: str) -> HttpResponse:
    """Take the PDF off, after asking."""
    plan = _find_managed_plan(request, public_id)
    return answer_form(
        request,
        ReasonForm(posted(request), is_needed=plan.is_published),
        partial(actions.detach_original, plan=plan),
        title=_("Take the PDF off the plan"),
        lede=_("Nobody can download it afterwards. The commitments stay as they are."),
        button=_("Take the PDF off the plan"),
        is_danger=True,
        back=Link(_("The original PDF"), reverse("plans:original", args=[plan.jurisdiction.slug, public_id])),
        done=_("The PDF was taken off the plan."),
    )


def _find_managed_plan(request: Request, public_id: str) -> ActionPlan:
    plan = plan_of(request, public_id)
    require(policies.can_manage_plans(request.actor, plan.jurisdiction))
    return plan
