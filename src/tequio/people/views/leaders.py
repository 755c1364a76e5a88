"""The restricted directory of neighbourhood leaders. Whoever may not open it finds nothing here."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit.clock import now
from tequio.people import actions, policies
from tequio.people.forms import LeaderForm, PurposeForm
from tequio.people.lists import LEADERS, WITH_CONTACTS
from tequio.people.models import Jurisdiction, Leader
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import hand_over_rows, show_list


def leaders(request: Request) -> HttpResponse:
    """List the neighbourhoods, without names or contacts."""
    _check_access(request)
    return show_list(request, LEADERS)


def add_leader(request: Request) -> HttpResponse:
    """Note somebody of a neighbourhood, with their consent."""
    save, form = partial(actions.note_leader, jurisdiction=_check_access(request)), LeaderForm(posted(request))
    title, done = _("Somebody of a neighbourhood"), _("Noted with their consent.")
    return answer_form(request, form, save, title=title, back=LEADERS.link(request), done=done)


def leader(request: Request, public_id: str) -> HttpResponse:
    """Show the consent of somebody; their name and contact only after saying what for."""
    found = _find_leader(request, public_id)
    form, is_open = PurposeForm(posted(request)), False
    if form.is_valid():
        with form.showing_refusals():
            actions.read_leader(leader=found, **form.cleaned_data, actor=request.actor, at=now())
            is_open = True
    return page(
        request,
        "people/leader.html",
        leader=found,
        form=form,
        is_open=is_open,
        is_usable=found.is_usable(on=request.jurisdiction.day_of(now())),
    )


@require_POST
def erase_leader(request: Request, public_id: str) -> HttpResponse:
    """Erase somebody who withdrew their consent."""
    actions.erase_leader(leader=_find_leader(request, public_id), actor=request.actor, at=now())
    messages.success(request, _("Erased: nothing of that person is kept."))
    return redirect("people:leaders", request.jurisdiction.slug)


def export_leaders(request: Request) -> HttpResponse:
    """Download the leaders whose consent holds, after saying what for."""
    place = _check_access(request)
    return answer_form(
        request,
        PurposeForm(posted(request)),
        partial(actions.export_leaders, jurisdiction=place),
        title=_("Download the neighbourhood leaders"),
        button=_("Download"),
        back=LEADERS.link(request),
        then=lambda rows: hand_over_rows("csv", f"{place.slug}-{LEADERS.route}", WITH_CONTACTS, rows, is_open=False),
    )


def _check_access(request: Request) -> Jurisdiction:
    if not policies.can_open_leaders(request.actor, request.jurisdiction):
        raise Http404
    return request.jurisdiction


def _find_leader(request: Request, public_id: str) -> Leader:
    place = _check_access(request)
    return get_object_or_404(Leader.objects.select_related("jurisdiction"), public_id=public_id, jurisdiction=place)
