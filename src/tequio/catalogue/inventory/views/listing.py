"""The lists of a place's lines, as each reader may see them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from django.db.models import Count, Q
from django.http import HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from tequio.catalogue.inventory import policies, queries
from tequio.catalogue.inventory.lists import LISTS, SUMS, list_terms
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Phase, Strategy
from tequio.catalogue.inventory.views.lines import PAGES
from tequio.catalogue.inventory.vocab import DEFAULT_ATTRIBUTES
from tequio.catalogue.views.asked import find_dataset
from tequio.catalogue.vocab import State
from tequio.people.models import Institution
from tequio.people.queries import Request
from tequio.web.lists import PublicList
from tequio.web.page import page
from tequio.web.views.lists import download_list, show_list


def show_lines(request: Request, kind: type[Line]) -> HttpResponse:
    """Show the public lines of a kind, and among them the drafts and withdrawn ones of whoever reads."""
    seen = queries.listed_lines(request.actor, request.jurisdiction, kind)
    listing = replace(_fit_list(request, kind), every=seen.all)
    counts = seen.aggregate(
        drafts=Count("pk", filter=Q(state=State.DRAFT)), kept=Count("pk", filter=~Q(state=State.WITHDRAWN))
    )
    more: dict[str, Any] = {"noun": kind.NOUN, **counts}
    if kind is Attribute:
        return show_list(request, listing, "catalogue/inventory/attributes.html", defaults=DEFAULT_ATTRIBUTES, **more)
    if kind is Phase:
        more |= _describe_strategy(request)
        more["orphans"] = seen.filter(institution=None).exclude(state=State.WITHDRAWN).order_by("starts_on")
        return show_list(request, listing, "catalogue/inventory/strategy.html", **more)
    return show_list(request, listing, "catalogue/inventory/lines.html", **more)


def show_sums(request: Request) -> HttpResponse:
    """Show the inventory of each institution in numbers."""
    return show_list(request, SUMS, "catalogue/inventory/lines.html")


def download_lines(request: Request, kind: type[Line], form: str) -> HttpResponseBase:
    """Hand over the public lines that the page finds."""
    return download_list(request, _fit_list(request, kind), form)


@require_safe
def show_reviews(request: Request, public_id: str) -> HttpResponse:
    """Show what reviewers found in each version of a dataset."""
    dataset = find_dataset(request, public_id)
    found = queries.lines_for(request.actor, request.jurisdiction, Appraisal).filter(version__dataset=dataset)
    version = dataset.current
    if version:
        version.dataset = dataset
    return page(
        request,
        "catalogue/inventory/reviews.html",
        dataset=dataset,
        version=version,
        appraisals=found.exclude(state=State.WITHDRAWN).order_by("-version__number", "-pk"),
        may_review=version and policies.can_review_version(request.actor, version),
    )


def _describe_strategy(request: Request) -> dict[str, Any]:
    """Return the strategy that stands; without one, those that its reader could bring back."""
    if strategy := queries.strategy_for(request.actor, request.jurisdiction):
        return {"strategy": strategy, "terms": list_terms(strategy), "steps": PAGES.offer(request, strategy)}
    return {"withdrawn": queries.listed_lines(request.actor, request.jurisdiction, Strategy).order_by("-pk")}


def _fit_list(request: Request, kind: type[Line]) -> PublicList:
    """Return the list of a kind; the inventory is narrowed by the institutions of this place."""
    listing = LISTS[kind]
    if kind is not Holding:
        return listing
    bodies = Institution.objects.listed().filter(jurisdiction=request.jurisdiction, merged_into=None)
    by_institution, *others = listing.filters
    return replace(
        listing, filters=(replace(by_institution, choices=list(bodies.values_list("public_id", "name"))), *others)
    )
