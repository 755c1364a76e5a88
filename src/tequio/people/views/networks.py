"""Networks of agents of change: the strategy that everybody reads, and whom they approached."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.db.models import Exists, QuerySet
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people import actions, policies, queries
from tequio.people.events import ApproachRemoved
from tequio.people.forms import ApproachForm, NetworkForm
from tequio.people.lists import APPROACHES
from tequio.people.models import AgentNetwork, Approach
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import download_list, show_list
from tequio.web.ways import Link


def networks(request: Request) -> HttpResponse:
    """List the networks of a place."""
    place = request.jurisdiction
    may = policies.can_keep_networks(request.actor, place)
    return page(request, "people/networks.html", networks=queries.networks_of(place), may_keep=may)


def network(request: Request, public_id: str, form: str = "") -> HttpResponseBase:
    """Show a strategy and its outreach; organisations are named only if they joined, except to coordination."""
    removals = record.feed(tenant=request.jurisdiction.urn, type=ApproachRemoved.name)
    found: Any = _find_network(request, public_id, has_removals=Exists(removals))  # most places ask no second time
    if form:
        return download_list(request, APPROACHES, form, {"network": found})
    told = {"results": queries.results_of(found), "mark": record.about(request.jurisdiction.urn)}
    removed = found.has_removals and sum(one.stated.data["network"] == found.urn for one in removals if one.stated)
    return show_list(request, APPROACHES, "people/network.html", {"network": found}, removed=removed, **told)


def add_network(request: Request) -> HttpResponse:
    """Publish a network with its strategy."""
    return _answer_network_form(request, None)


def edit_network(request: Request, public_id: str) -> HttpResponse:
    """Say a strategy otherwise."""
    require(policies.can_keep_networks(request.actor, request.jurisdiction))
    return _answer_network_form(request, _find_network(request, public_id))


def _answer_network_form(request: Request, known: AgentNetwork | None) -> HttpResponse:
    place = request.jurisdiction
    require(policies.can_keep_networks(request.actor, place))
    form = NetworkForm(posted(request), initial=NetworkForm.initial_of(known) if known else {})
    save, done = partial(actions.publish_network, jurisdiction=place, network=known), _("The strategy is public.")
    title, button = _("Network of agents of change"), _("Publish")
    back = Link(_("Agents of change"), reverse("people:networks", args=[place.slug]))
    return answer_form(request, form, save, title=title, back=back, button=button, done=done, then=redirect)


def add_approach(request: Request, public_id: str) -> HttpResponse:
    """Note an organisation that was approached."""
    require(policies.can_keep_networks(request.actor, request.jurisdiction))
    return _answer_approach_form(request, _find_network(request, public_id), None)


def edit_approach(request: Request, public_id: str, approach: str) -> HttpResponse:
    """Note what came of an approach since."""
    require(policies.can_keep_networks(request.actor, request.jurisdiction))
    found = _find_network(request, public_id)
    known = get_object_or_404(Approach, public_id=approach, network=found)
    return _answer_approach_form(request, found, known)


def _answer_approach_form(request: Request, found: AgentNetwork, known: Approach | None) -> HttpResponse:
    form = ApproachForm(posted(request), initial=ApproachForm.initial_of(known) if known else {})
    save, back = partial(actions.note_approach, network=found, approach=known), Link(found, found.get_absolute_url())
    return answer_form(request, form, save, title=_("Organisation approached"), back=back, done=_("Noted."))


def _find_network(request: Request, public_id: str, **also: Any) -> AgentNetwork:
    rows: QuerySet[AgentNetwork] = AgentNetwork.objects.select_related("jurisdiction").annotate(**also)
    return get_object_or_404(rows, public_id=public_id, jurisdiction=request.jurisdiction)
