"""Sheets of paper, typed in by staff one after another."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.questionnaires import actions, policies, queries
from tequio.questionnaires.forms import PageForm, ask_about, ask_of_sheet, ask_sensitive
from tequio.questionnaires.models import Response, Version
from tequio.questionnaires.views.asked import questionnaire_of
from tequio.questionnaires.views.paging import WHOLE, Pages
from tequio.questionnaires.vocab import Audience, Channel
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page

_NEWEST = 5


@login_required
def type_in(request: Request, public_id: str) -> HttpResponse:
    """Take one sheet, and come back empty for the next."""
    found = questionnaire_of(request, public_id)
    require(policies.can_type_in(request.actor, found, queries.owner_of(found)))
    version = queries.version_in_force(found)
    if version is None or found.audience == Audience.ASKED:  # whoever asks institutions takes their answers
        raise Http404
    pages = Pages(queries.sections_of(version))
    form = _build_sheet(request, version, pages)
    if form.is_valid():
        with form.showing_refusals():
            return (_enter_sheet if pages.fits_whole else _begin_sheet)(request, version, form)
    typed = Response.objects.filter(version__questionnaire=found, channel=Channel.PAPER).only_submitted()
    newest = typed.select_related("version__questionnaire").order_by("-pk")[:_NEWEST]
    sheets = [(one, policies.can_take_back_sheet(request.actor, one, clock.now())) for one in newest]
    told: dict[str, Any] = {"typed": typed.count(), "newest": sheets, "is_whole": pages.fits_whole}
    return page(request, "questionnaires/paper.html", questionnaire=found, form=form, **told)


@require_POST
@login_required
def take_back(request: Request, public_id: str) -> HttpResponse:
    """Delete a sheet that was just typed in."""
    here = Response.objects.filter(version__questionnaire__jurisdiction=request.jurisdiction, channel=Channel.PAPER)
    found = get_object_or_404(here.select_related("version__questionnaire"), public_id=public_id)
    with showing_refusals(request):
        actions.take_back_sheet(response=found, actor=request.actor, at=clock.now())
        messages.success(request, _("%(code)s was taken back: type that sheet in again.") % {"code": public_id})
    return redirect("questionnaires:paper", request.jurisdiction.slug, found.version.questionnaire.public_id)


def _build_sheet(request: Request, version: Version, pages: Pages) -> PageForm:
    questionnaire = version.questionnaire
    here = Institution.objects.listed().filter(jurisdiction=request.jurisdiction).order_by("name")
    about = ask_of_sheet(version, here)
    sheet, sensitive = Response(version=version, channel=Channel.PAPER), None
    if questionnaire.audience == Audience.ANYBODY and pages.fits_whole:
        about |= ask_about(questionnaire, sheet)
        sensitive = ask_sensitive(sheet, pages.sections)
    codes = pages.list_codes(WHOLE) if pages.fits_whole else []
    return PageForm(
        posted(request), codes=codes, about=about, sensitive=sensitive, sections=pages.sections, takes_files=False
    )


def _describe_sheet(request: Request, version: Version, form: PageForm) -> dict[str, Any]:
    return form.read_about() | {"version": version, "channel": Channel.PAPER, "actor": request.actor, "at": clock.now()}


def _enter_sheet(request: Request, version: Version, form: PageForm) -> HttpResponse:
    given, sensitive = form.valid_answers(), form.read_sensitive()
    made = actions.enter_response(given=given, sensitive=sensitive, **_describe_sheet(request, version, form))
    said = _("Saved as %(code)s: write that on the sheet, so that nobody types it in again.")
    messages.success(request, said % {"code": made.public_id})
    return redirect(request.path)


def _begin_sheet(request: Request, version: Version, form: PageForm) -> HttpResponse:
    """Go page by page through a form that no single request can carry."""
    _made, token = actions.start_response(**_describe_sheet(request, version, form))
    return redirect("questionnaires:answer_by_link", request.jurisdiction.slug, token)
