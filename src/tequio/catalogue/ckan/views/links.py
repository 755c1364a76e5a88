"""Clients write the addresses of CKAN's pages by themselves. Each leads to ours."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_safe

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.problems import Failure
from tequio.catalogue.ckan.queries import things
from tequio.people.queries import Request
from tequio.web.cors import open_to_programs


@contextmanager
def _finding() -> Iterator[None]:
    try:
        yield
    except Failure:
        raise Http404 from None


@require_safe
def lead_to_package(request: Request, name: str, **_resource: str) -> HttpResponse:
    """Lead to the page of a dataset, which also has its files."""
    with _finding():
        return redirect(things.find_public(names.read_name(names.DATASET, name), request.jurisdiction))


@open_to_programs
def lead_to_file(request: Request, resource: str, **_package: str) -> HttpResponse:
    """Lead to a file of the version in force."""
    with _finding():
        return redirect(things.find_resource(resource, request.jurisdiction)[1].url)


@open_to_programs
def lead_to_description(request: Request, name: str, ending: str) -> HttpResponse:
    """Lead to the DCAT of a dataset, from where ckanext-dcat has it."""
    with _finding():
        found = things.find_public(names.read_name(names.DATASET, name), request.jurisdiction)
    return redirect("catalogue:dcat", found.jurisdiction.slug, found.public_id, ending)


@require_safe
def lead_to_organisation(request: Request, name: str) -> HttpResponse:
    """Lead to the datasets of an institution."""
    with _finding():
        found = things.find_organisation(name, request.jurisdiction)
    return redirect(
        reverse("catalogue:datasets", args=[found.jurisdiction.slug], query={"institution": found.public_id})
    )


@require_safe
def lead_to_group(request: Request, name: str) -> HttpResponse:
    """Lead to the datasets of a theme."""
    if not (theme := names.read_group(name)):
        raise Http404
    place = request.jurisdiction
    page = reverse("catalogue:datasets", args=[place.slug]) if place else reverse("catalogue:all_datasets")
    return redirect(f"{page}?theme={theme}")
