"""A document that begins with what the tables of a gathering came to (R055)."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from tequio.consultations.cocreation.policies import can_consolidate_tables
from tequio.drafting import actions, forms, policies
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.vocab import LONGEST_TITLE, Genre
from tequio.gatherings.queries import find_gathering
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form


@login_required
def begin_from_tables(request: Request, public_id: str) -> HttpResponse:
    """Begin a document with the public tables of a gathering."""
    gathering = find_gathering(request, public_id)
    require(policies.can_keep_documents(request.actor, request.jurisdiction))
    require(can_consolidate_tables(request.actor, gathering))
    form = forms.DetailsForm(posted(request), jurisdiction=request.jurisdiction)
    form.initial = {"title": gathering.title[:LONGEST_TITLE], "kind": Genre.OTHER, "authors": [gathering.convener_id]}
    return answer_form(
        request,
        form,
        partial(actions.begin_from_tables, gathering=gathering),
        title=_("Begin a document with the tables"),
        lede=_(
            "Its text begins with all that the public tables say today. Only its authors see it until it is issued."
        ),
        back=DOCUMENTS.link(request),
        then=lambda made: redirect(made.address("workbench")),
    )
