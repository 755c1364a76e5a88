"""Pages of cycles, and those on which a workshop is written. Its own page is its gathering's."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.gatherings.policies import can_edit_gathering, can_manage_gatherings
from tequio.gatherings.queries import find_gathering, warn_of_mails
from tequio.gatherings.vocab import Kind
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.training import actions, forms, policies, queries
from tequio.training.lists import CYCLES, TO_WORKSHOPS
from tequio.training.models import Cycle, Workshop
from tequio.training.queries.cycles import find_cycle, list_stages, write_cycle
from tequio.training.vocab import MOST_SEGMENTS
from tequio.web.downloads import answer_file
from tequio.web.forms import add_blank_rows, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import COPIED, Link, link_last_copy


@require_safe
def show_workshop(request: Request, public_id: str) -> HttpResponse:
    """Lead whoever shortens an address to the one page of a workshop."""
    return redirect(queries.find_workshop(request, public_id))


@login_required
def create_workshop(request: Request) -> HttpResponse:
    """Write down a workshop, to come or past; or the copy of another."""
    place, actor = request.jurisdiction, request.actor
    require(can_manage_gatherings(actor, place))
    like = queries.find_workshop(request, copied) if (copied := request.GET.get(COPIED)) else None
    start = {
        "stage": request.GET.get("etapa"),
        "convener": actor.institution_id if isinstance(actor, Officer) else None,
    }
    return answer_form(
        request,
        forms.WorkshopForm(posted(request), place=place, like=like, initial=start),
        partial(actions.draft_workshop, jurisdiction=place, like=like),
        **_word_beginning(place, like),
        back=TO_WORKSHOPS.link(place),
        done=_("It was written down."),
        then=redirect,
    )


def _word_beginning(place: Jurisdiction, like: Workshop | None) -> dict[str, Any]:
    if like:
        lede = _(
            "Give it its day. Its programme, public materials and data cards come along; people, answers and "
            "photographs do not. It is a draft until you announce or report it."
        )
        return {"title": _("Copy “%(title)s”") % {"title": like}, "lede": lede}
    return {
        "title": _("Add a workshop"),
        "lede": _("One that is to come, or one that took place. It is a draft until you announce or report it."),
        "shortcut": link_last_copy(queries.find_last_workshop(place)),
    }


@login_required
def edit_workshop(request: Request, public_id: str) -> HttpResponse:
    """Change a workshop, or complete a gathering that was written down as one."""
    met = find_gathering(request, public_id)
    if met.kind != Kind.WORKSHOP:
        raise Http404
    require(can_edit_gathering(request.actor, met))
    form = forms.WorkshopForm(posted(request), place=request.jurisdiction, gathering=met)
    save, back = partial(actions.change_workshop, gathering=met), Link(met, met.get_absolute_url())
    told = [] if form.asks_of_move() else warn_of_mails(met, clock.now())
    return answer_form(
        request, form, save, title=met.title, warnings=told, back=back, done=_("It was saved."), then=redirect
    )


@login_required
def edit_programme(request: Request, public_id: str) -> HttpResponse:
    """Write the programme, and who speaks in it."""
    found, wants_more = queries.find_workshop(request, public_id), "more" in request.POST
    require(policies.can_edit_workshop(request.actor, found))
    data = posted(request)
    if wants_more:
        data = add_blank_rows(request.POST, "partes", more=forms.MORE_ROWS, most=MOST_SEGMENTS)
    form = forms.ProgrammeForm(data, workshop=found)
    if not wants_more and form.is_valid() and form.rows.is_valid():
        with form.showing_refusals():
            actions.save_programme(workshop=found, **form.arguments, actor=request.actor, at=clock.now())
            messages.success(request, _("It was saved."))
            return redirect(found)
    told = warn_of_mails(found.gathering, clock.now())
    return page(request, "training/programme.html", gathering=found.gathering, form=form, warnings=told)


@require_safe
def show_cycle(request: Request, public_id: str) -> HttpResponse:
    """Show a cycle: its stages in order, and the workshops of each."""
    found = find_cycle(request, public_id)
    return page(
        request,
        "training/cycle.html",
        cycle=found,
        stages=list_stages(found, request.actor),
        buttons=CYCLE_PAGES.offer(request, found),
        mark=record.about(found.urn) if found.is_public else None,
    )


@require_safe
def download_cycle(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    return answer_file("json", f"ciclo-{public_id}", write_cycle(find_cycle(request, public_id))[0])


@login_required
def edit_cycle(request: Request, public_id: str = "") -> HttpResponse:
    """Write down a cycle, or change one."""
    found = find_cycle(request, public_id) if public_id else None
    require(actions.CYCLE_WORKFLOW.can_change(request.actor, found or Cycle(jurisdiction=request.jurisdiction)))
    return answer_form(
        request,
        forms.CycleForm(posted(request), cycle=found),
        partial(actions.save_cycle, jurisdiction=request.jurisdiction, cycle=found),
        title=found.title if found else _("Add a cycle"),
        back=CYCLES.link(request),
        done=_("It was saved."),
        then=redirect,
    )


CYCLE_PAGES = WorkflowPages(actions.CYCLE_WORKFLOW, find_cycle, lambda request, public_id: CYCLES.link(request).url)
