"""Writing the figures of a population; `lists.POPULATIONS` shows them."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people import actions, policies
from tequio.people.forms.heard import PopulationForm
from tequio.people.lists import POPULATIONS
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form


@login_required
def write_population(request: Request, public_id: str = "") -> HttpResponse:
    """Publish the figures of a population, or correct them."""
    place = request.jurisdiction
    require(policies.can_keep_populations(request.actor, place))
    known = get_object_or_404(place.populations, public_id=public_id) if public_id else None
    return answer_form(
        request,
        PopulationForm(posted(request), population=known),
        partial(actions.publish_population, jurisdiction=place, population=known),
        title=_("Figures of a population"),
        lede=_("Paste what you know from a census table. What you leave out is shown without a comparison."),
        back=POPULATIONS.link(request),
        button=_("Publish"),
        done=_("The figures are public."),
    )
