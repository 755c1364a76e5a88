"""The front page of the catalogue, of a place and of the whole site; the pages of a series and for programs."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from django.conf import settings
from django.core.paginator import Paginator
from django.db.models import F, Q
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.decorators.http import require_safe

from tequio.catalogue.finding.queries.facets import describe_facets, name_values
from tequio.catalogue.finding.queries.lists import NAMED
from tequio.catalogue.finding.queries.searching import Search, provide_index
from tequio.catalogue.finding.vocab import BEST, INSTITUTION, NEWEST, NO, ORDERS, PER_PAGE, PLACE, WAYS
from tequio.catalogue.models import Dataset, Series
from tequio.catalogue.policies.datasets import can_draft_datasets, can_set_rules
from tequio.catalogue.queries.datasets import datasets_for, kept_datasets
from tequio.catalogue.queries.places import keeps_catalogue
from tequio.catalogue.vocab import ALL_PLACES, State
from tequio.kit import words
from tequio.kit.clock import now
from tequio.kit.text import tidy
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import Request
from tequio.web.page import page

LONGEST_SEARCH = 200
NEWEST_DRAFTS = 5
SYNTAXES = (("Turtle", "ttl"), ("RDF/XML", "xml"), ("JSON-LD", "jsonld"))
LATEST_PERIOD = (F("covers_from").desc(nulls_last=True), "-title", "-pk")


@require_safe
def search_place(request: Request) -> HttpResponse:
    """Search the datasets of a place, and lead to the other pages of its catalogue."""
    place = request.jurisdiction
    bodies = Institution.objects.listed().filter(jurisdiction=place).values_list("public_id", "name")
    may_draft = can_draft_datasets(request.actor, place)
    own = kept_datasets(request.actor, place).order_by("-pk")
    newest = own.filter(state=State.DRAFT).values("pk")[:NEWEST_DRAFTS]
    unlisted = own.filter(Q(pk__in=newest) | Q(state=State.WITHDRAWN)) if may_draft else ()
    return page(
        request,
        "catalogue/finding/datasets.html",
        **_answer_search(request, [place.slug], {INSTITUTION: dict(bodies)}),
        ways=WAYS,
        may_draft=may_draft,
        may_set_rules=can_set_rules(request.actor, place),
        drafts=[one for one in unlisted if not one.is_public],
        withdrawn=[one for one in unlisted if one.is_withdrawn],
    )


@require_safe
def search_site(request: Request) -> HttpResponse:
    """Search the datasets of all places that keep a catalogue."""
    known = Jurisdiction.objects.filter(slug__in=list(provide_index(now()).facets.get(PLACE, ())))
    places = {one.slug: one.name for one in known if keeps_catalogue(one)}
    return page(request, "catalogue/finding/datasets.html", **_answer_search(request, places, {PLACE: places}))


@require_safe
def show_connections(request: HttpRequest) -> HttpResponse:
    """Give the addresses at which programs read the catalogue of a place, or of the whole site."""
    place = getattr(request, "jurisdiction", None)
    here = [place.slug] if place else []

    def locate(name: str, *more: str) -> str:
        return settings.BASE_URL + reverse(f"catalogue:{name}", args=[*here, *more])

    home = "/".join([settings.BASE_URL, *here])
    return page(
        request,
        "catalogue/finding/connect.html",
        home=home,
        ckanapi=f"ckanapi action package_search rows=5 -r {home}",
        layers=locate("layers") if place else locate("layers", ALL_PLACES),
        dcat=[(name, locate("catalog", ending)) for name, ending in SYNTAXES],
        oai=locate("oai"),
        atom=locate("atom"),
    )


@require_safe
def show_series(request: Request, public_id: str) -> HttpResponse:
    """Show the datasets of a series, the latest period first. While none is public, neither is the series."""
    series = get_object_or_404(Series, jurisdiction=request.jurisdiction, public_id=public_id)
    found = datasets_for(request.actor, request.jurisdiction).filter(series=series).exclude(state=State.WITHDRAWN)
    shown = Paginator(found.select_related(*NAMED).order_by(*LATEST_PERIOD), PER_PAGE).get_page(request.GET.get("page"))
    if not shown.paginator.count and not series.datasets.filter(state=State.WITHDRAWN).exists():
        raise Http404
    return page(request, "catalogue/finding/series.html", series=series, page_obj=shown, cards=_make_cards(shown))


def _answer_search(
    request: Request, places: Collection[str], things: Mapping[str, Mapping[str, Any]]
) -> dict[str, Any]:
    """Return what a search finds. `things` are the values of the facets whose values are things of the site."""
    names = name_values(things)
    asked = _read_query(request.GET, names)
    text, order = asked.get("q", ""), asked.get("sort", BEST)
    search = Search(provide_index(now()), places, words.parse_search(text), {one: asked.getlist(one) for one in names})
    hits: Any = search.find_hits(order)
    shown = Paginator(hits, PER_PAGE).get_page(request.GET.get("page"))
    facets = describe_facets(search, names, asked)
    return {
        "text": text,
        "order": order if text else order or NEWEST,
        "orders": [(word, label) for word, label in ORDERS.items() if text or word != BEST],
        "kept": [(facet, value) for facet in names for value in asked.getlist(facet)],
        "facets": facets,
        "chosen": [one for facet in facets for one in facet.first if one.is_chosen],
        "page_obj": shown,
        "cards": _make_cards(shown, search.asked),
        "total": search.count_all(),
        "overdue": search.count_all("fresh", [NO]),
    }


def _read_query(sent: QueryDict, names: Mapping[str, Mapping[str, Any]]) -> QueryDict:
    """Return what a query asks for, without its page; a wrong value asks for nothing."""
    asked = QueryDict(mutable=True)
    if text := tidy(sent.get("q", "")[:LONGEST_SEARCH]):
        asked["q"] = text
    for word, values in {**names, "sort": ORDERS}.items():
        if known := sorted({one for one in sent.getlist(word) if one and one in values}):
            asked.setlist(word, known)
    return asked


def _make_cards(found: Iterable[Dataset], asked: words.Asked | None = None) -> list[dict[str, Any]]:
    """Return what catalogue/finding/_card.html says of each dataset, with the words that were looked for marked."""
    at, asked = now(), asked or words.Asked()
    return [
        {
            "dataset": one,
            "title": words.mark_words(one.title, asked),
            "summary": words.snippet(one.description, asked, length=180),
            "updated_on": one.updated_at and one.jurisdiction.day_of(one.updated_at),
            "is_overdue": bool(one.due_on and one.due_on < one.jurisdiction.day_of(at)),
        }
        for one in found
    ]
