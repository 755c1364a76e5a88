"""The catalogue for harvesters: always in the site's language, and never with an error that is a page."""

from __future__ import annotations

import hashlib
import re
from functools import partial
from urllib.parse import urlencode

from django.conf import settings
from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.harvest.answering import answer_verb
from tequio.catalogue.harvest.exports.atom import write_feed
from tequio.catalogue.harvest.exports.dcat import write_catalogue, write_dataset
from tequio.catalogue.harvest.exports.linked import write_graph
from tequio.catalogue.harvest.forms import FILTERS, read_paging
from tequio.catalogue.harvest.queries.choosing import choose_dataset
from tequio.catalogue.harvest.queries.describing import describe_datasets
from tequio.catalogue.harvest.queries.listing import Catalogue, Page, list_new_versions, read_page
from tequio.catalogue.harvest.vocab import PER_PAGE, SYNTAXES
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.datasets import datasets
from tequio.catalogue.queries.places import keeps_catalogue
from tequio.catalogue.vocab import State
from tequio.kit.clock import now
from tequio.people.queries import Request, jurisdiction_by_slug
from tequio.web.conditions import tag_answer
from tequio.web.cors import READING, open_to_programs
from tequio.web.problems import Gone, answer_problem

_ATOM = "application/atom+xml"
_DATED = re.compile(rb"<responseDate>[^<]*")


@open_to_programs
def download_catalogue(request: Request, ending: str) -> HttpResponseBase:
    """Describe a page of the catalogue of a place, or of the site, in DCAT-AP."""
    catalogue = _find_catalogue(request)
    with translation.override(settings.LANGUAGE_CODE):
        try:
            asked = read_paging(request.GET)
            page = read_page(catalogue.place, **asked)
        except ValueError as error:
            return answer_problem(400, _("This request cannot be read"), str(error))
        links = _link_pages(request, catalogue.locate("catalog", ending), page, asked["page"])
        body = write_graph(write_catalogue(catalogue, page, links), SYNTAXES[ending])
    return _answer_openly(request, body, SYNTAXES[ending])


@open_to_programs
def download_dcat(request: Request, public_id: str, ending: str = "jsonld") -> HttpResponseBase:
    """Describe a dataset in DCAT-AP."""
    found = choose_dataset(request.jurisdiction, public_id)
    with translation.override(settings.LANGUAGE_CODE):
        for told in describe_datasets(found):
            _refuse_withdrawn(told.dataset)
            return _answer_openly(request, write_graph(write_dataset(told), SYNTAXES[ending]), SYNTAXES[ending])
    raise Http404


@open_to_programs
def follow_catalogue(request: Request) -> HttpResponseBase:
    """Tell the newest versions of a place, or of the site."""
    catalogue = _find_catalogue(request)
    with translation.override(settings.LANGUAGE_CODE):
        versions = list_new_versions(catalogue.place)
        body = write_feed(versions, title=catalogue.title, page=catalogue.url, url=catalogue.locate("atom"))
    return _answer_openly(request, body, _ATOM)


@open_to_programs
def follow_dataset(request: Request, public_id: str) -> HttpResponseBase:
    """Tell the newest versions of a dataset."""
    catalogue = _find_catalogue(request)
    dataset = get_object_or_404(
        datasets().exclude(state=State.DRAFT), jurisdiction=catalogue.place, public_id=public_id
    )
    _refuse_withdrawn(dataset)
    page, url = settings.BASE_URL + dataset.get_absolute_url(), catalogue.locate("dataset_atom", public_id)
    with translation.override(settings.LANGUAGE_CODE):
        body = write_feed(list_new_versions(catalogue.place, dataset), title=dataset.title, page=page, url=url)
    return _answer_openly(request, body, _ATOM)


@partial(open_to_programs, methods=(*READING, "POST"))
def answer_harvester(request: Request) -> HttpResponseBase:
    """Answer in OAI-PMH. A place that was called `oai` before that word was taken is still found without its slash."""
    if request.get_full_path() == "/oai" and request.method in READING and jurisdiction_by_slug("oai"):
        return redirect("/oai/")
    catalogue = _find_catalogue(request)
    with translation.override(settings.LANGUAGE_CODE):
        body = answer_verb(catalogue, request.POST if request.method == "POST" else request.GET, now())
    return _answer_openly(request, body, "text/xml")


def _find_catalogue(request: Request) -> Catalogue:
    if request.jurisdiction and not keeps_catalogue(request.jurisdiction):
        raise Http404
    return Catalogue(request.jurisdiction)


def _refuse_withdrawn(dataset: Dataset) -> None:
    if dataset.state == State.WITHDRAWN:
        raise Gone("catalogue/gone.html", _("This dataset was withdrawn"), dataset.reason)


def _link_pages(request: Request, url: str, page: Page, number: int) -> dict[str, str]:
    """Return the addresses of a page and of those around it, each with the filters."""
    last = max(1, -(-page.total // PER_PAGE))
    places = {"own": (number, request.GET.get("after")), "first": (1, ""), "last": (last, "")}
    if number > 1:
        places["previous"] = (min(number - 1, last), "")
    if page.last:
        places["next"] = (number + 1, page.last)
    kept = {name: request.GET.get(name) for name in FILTERS}
    return {
        word: f"{url}?{urlencode({name: one for name, one in (kept | {'page': at, 'after': after}).items() if one})}"
        for word, (at, after) in places.items()
    }


def _answer_openly(request: Request, body: bytes, media_type: str) -> HttpResponseBase:
    """Answer under a weak tag: the hour at which OAI-PMH answered is no change."""
    tag = hashlib.sha256(_DATED.sub(b"", body, count=1)).hexdigest()[:32]
    headers = {"Cache-Control": "public, no-cache", "Content-Language": settings.LANGUAGE_CODE}
    return tag_answer(request, HttpResponse(body, f"{media_type}; charset=utf-8", headers=headers), f'W/"{tag}"')
