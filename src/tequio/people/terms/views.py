"""The page that explains the words of then and now, and its form."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.policy import require
from tequio.people import policies
from tequio.people.queries import Request
from tequio.people.terms import actions
from tequio.people.terms.forms import TermDayForm
from tequio.people.terms.lists import TERM_DAYS
from tequio.people.vocab import TERMS
from tequio.record import queries as record
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form


@require_safe
def show_terms(request: Request) -> HttpResponse:
    """Explain each word that changed, and since when in this place."""
    place, stated = request.jurisdiction, TERM_DAYS.rows()
    return page(
        request,
        "people/terms/terms.html",
        terms=[
            (one, place.find_term_day(one), stated.filter(jurisdiction=place.find_term_setter(one), term=code))
            for code, one in TERMS.items()
        ],
        may_change=policies.can_change_jurisdiction(request.actor, place),
        mark=record.about(place.urn),
    )


@login_required
def set_term_day(request: Request, term: str) -> HttpResponse:
    """Say on which day a word changed in this place."""
    place = request.jurisdiction
    require(policies.can_change_jurisdiction(request.actor, place))
    if term not in TERMS or not TERMS[term].is_local:
        raise Http404
    last = TERM_DAYS.rows().filter(jurisdiction=place, term=term).values(*TermDayForm.base_fields).first()
    return answer_form(
        request,
        TermDayForm(posted(request), initial=last),
        partial(actions.set_term_day, jurisdiction=place, term=term),
        title=_("Say when it changed here"),
        lede=TERMS[term].labels[0],
        button=_("Publish"),
        back=TERM_DAYS.link(request),
    )
