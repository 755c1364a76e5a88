"""The directory of institutions: public to read, kept by coordination."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _

from tequio.kit.articles import fill_sentence
from tequio.kit.cache import cached_each
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.forms import LogoForm, NamedInstitutionForm
from tequio.people.lists import INSTITUTIONS
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form, find_way_back
from tequio.web.ways import Link

_PER_PAGE = 50


def institution(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show an institution: its word, as a room above tells it, its offices and posts, and the published contacts."""
    found = _find_institution(request, public_id)
    if found.merged_into is not None:
        return redirect(found.merged_into)
    if request.path != found.get_absolute_url():
        return redirect(found, permanent=True)
    day = request.jurisdiction.day_of(now())
    works_here = bool(policies.can_see_unlisted(request.actor, request.jurisdiction))
    words = queries.word_pages.ask(found, request.GET, now()) if found.is_listed else []
    template, told = words[0] if words else ("people/institution.html", {})
    return page(
        request,
        template,
        **told,
        institution=found,
        mark=record.about(request.jurisdiction.urn),
        sides=queries.find_aspects(found),
        fate=next(iter(cached_each(queries.fates, found, now())), None),
        offices=queries.offices_of(found),
        posts=queries.posts_of(found, public_only=True, on=day, is_internal=works_here),
        **_offer_buttons(request, found),
    )


def add_institution(request: Request) -> HttpResponse:
    """Add an institution to the directory."""
    require(policies.can_manage_institutions(request.actor, request.jurisdiction))
    form = NamedInstitutionForm(posted(request), place=request.jurisdiction)
    save = partial(actions.add_institution, jurisdiction=request.jurisdiction)
    title, done = _("Add an institution"), _("The institution is in the directory.")
    listed = INSTITUTIONS.link(request)
    back = find_way_back(request, listed)
    then = redirect if back == listed else None
    return answer_form(request, form, save, title=title, back=back, done=done, then=then)


def edit_institution(request: Request, public_id: str) -> HttpResponse:
    """Correct the data of an institution."""
    require(policies.can_manage_institutions(request.actor, request.jurisdiction))
    found = _find_institution(request, public_id)
    form = NamedInstitutionForm(posted(request), place=request.jurisdiction, institution=found)
    save, page_of_it = partial(actions.change_institution, institution=found), Link(found, found.get_absolute_url())
    back = find_way_back(request, page_of_it)
    title, done = fill_sentence(_("Correct the data of %(name)s"), {"name": found.name}), _("The data was corrected.")
    then = redirect if back == page_of_it else None
    return answer_form(request, form, save, title=title, back=back, done=done, then=then)


def change_logo(request: Request, public_id: str) -> HttpResponse:
    """Set the logo that heads the papers of an institution."""
    found = _find_institution(request, public_id)
    require(policies.can_act_for(request.actor, found))
    return answer_form(
        request,
        LogoForm(posted(request), request.FILES or None, has_logo=found.logo_id is not None),
        partial(actions.change_logo, institution=found),
        title=fill_sentence(_("Logo of %(name)s"), {"name": found.name}),
        lede=_("It heads its letters, certificates and other papers. What was put to signature does not change."),
        back=Link(found, found.get_absolute_url()),
        done=_("It was saved."),
    )


def _offer_buttons(request: Request, found: Institution) -> dict[str, Any]:
    return {
        "may_manage": policies.can_manage_institutions(request.actor, request.jurisdiction),
        "may_change_logo": policies.can_act_for(request.actor, found),
        "may_invite": not found.ended_on and policies.can_grant_office(request.actor, request.jurisdiction),
    }


def _find_institution(request: Request, public_id: str) -> Institution:
    works_here = policies.can_see_unlisted(request.actor, request.jurisdiction)
    known = Institution.objects.with_unlisted() if works_here else Institution.objects.listed()
    found = get_object_or_404(known, public_id=public_id, jurisdiction=request.jurisdiction)
    found.jurisdiction = request.jurisdiction
    return found
