"""Pages of the library."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.files import queries as files
from tequio.gatherings.policies import can_manage_gatherings
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.training.library import actions, forms, queries
from tequio.training.library.lists import MATERIALS
from tequio.training.policies import can_edit_workshop
from tequio.training.queries import find_workshop, workshops_of
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(actions.WORKFLOW, queries.find_material, lambda request, public_id: MATERIALS.link(request).url)


@require_safe
def show_material(request: Request, public_id: str) -> HttpResponse:
    """Show a material: whose it is, what may be done with it, and where it was used."""
    found = queries.find_material(request, public_id)
    buttons, file = PAGES.offer(request, found), found.file_id
    return page(
        request,
        "training/library/material.html",
        material=found,
        workshops=workshops_of(request.jurisdiction, request.actor).filter(materials=found).order_by("-gathering__on"),
        screening=files.screenings_for(request.actor, [file]).get(file) if file and buttons else None,
        buttons=buttons,
        mark=record.about(found.urn) if found.is_public else None,
    )


@require_safe
def download_material(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    found = queries.find_material(request, public_id)
    if found.is_withdrawn:
        raise Http404
    return answer_file("json", f"material-{public_id}", queries.write_material(found)[0])


@login_required
def create_material(request: Request, public_id: str = "") -> HttpResponse:
    """Add a material to the library, and to the workshop that the address names."""
    place, workshop = request.jurisdiction, find_workshop(request, public_id) if public_id else None
    require(can_edit_workshop(request.actor, workshop) if workshop else can_manage_gatherings(request.actor, place))
    return answer_form(
        request,
        forms.MaterialForm(posted(request), request.FILES or None),
        partial(actions.save_material, jurisdiction=place, workshop=workshop),
        title=_("Add a material"),
        back=Link(workshop, workshop.get_absolute_url()) if workshop else MATERIALS.link(request),
        done=_("It was saved."),
        then=redirect,
    )


@login_required
def edit_material(request: Request, public_id: str) -> HttpResponse:
    """Change a material, or publish it."""
    found = queries.find_material(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, found))
    return answer_form(
        request,
        forms.MaterialForm(posted(request), request.FILES or None, thing=found),
        partial(actions.save_material, jurisdiction=request.jurisdiction, material=found),
        title=found.title,
        lede=_("Its file stays, unless you choose another or give a link.") if found.file else "",
        back=Link(found, found.get_absolute_url()),
        done=_("It was saved."),
    )


@login_required
def choose_materials(request: Request, public_id: str) -> HttpResponse:
    """Say which materials of the library a workshop uses; while it is empty, add the first."""
    found = find_workshop(request, public_id)
    require(can_edit_workshop(request.actor, found))
    if not queries.kept_materials().filter(jurisdiction=request.jurisdiction).exists():
        return redirect(found.address("add_material"))
    return answer_form(
        request,
        forms.ChoiceForm(posted(request), workshop=found),
        partial(actions.choose_materials, workshop=found),
        title=_("Materials"),
        links=[Link(_("Add a material"), found.address("add_material"))],
        back=Link(found, found.get_absolute_url()),
        done=_("It was saved."),
    )
