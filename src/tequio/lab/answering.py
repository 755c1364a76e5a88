"""The page that saves a work, for the room and for each kind that has a form of its own."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.lab import actions, policies
from tequio.lab.forms import WorkForm
from tequio.lab.models import Work
from tequio.lab.vocab import NAME
from tequio.people.queries import Request
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def answer_work_form(request: Request, form: WorkForm, **more: Any) -> HttpResponse:
    """Show the form of a new work, or of one that is there, and save it. `more` is as in `answer_form`."""
    work, place = form.item, request.jurisdiction
    told: dict[str, Any]
    if not work.pk:
        save = partial(actions.WORKFLOW.draft, kind=type(work), jurisdiction=place, origin=work.origin)
        told = {"title": work.LABEL, "back": Link(NAME, reverse("lab:front", args=[place.slug]))}
        told |= {"lede": _("It is saved as a private draft."), "done": _("The draft was saved.")}
    else:
        save = partial(actions.WORKFLOW.change, item=work)
        told = {"title": _("Correct"), "lede": work, "back": link_work(work), "done": _("The change was saved.")}
        if work.is_public and not policies.can_run_lab(request.actor, place):
            told |= {"button": _("Send for review"), "done": ""}
        if not policies.is_author(request.actor, work):
            form.fields.pop("credit", None)
    told |= {"links": form.list_missing(), "then": redirect}
    return answer_form(request, form, save, **told | more)


def link_work(work: Work) -> Link:
    """Return the way to a work."""
    return Link(work, work.get_absolute_url())
