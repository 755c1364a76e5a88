"""What an address of the catalogue asks for."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import URLPattern, re_path
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.datasets import datasets_for, public_versions, require_rows
from tequio.kit.ids import PUBLIC_ID
from tequio.people.models import Institution
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Request
from tequio.web.ways import Link

PLACE = r"^(?P<jurisdiction>[-\w]+)/datos"
ONE = rf"{PLACE}/(?P<public_id>{PUBLIC_ID})"
VERSION = rf"{ONE}/v(?P<number>[1-9][0-9]{{0,8}})"


def route_dataset(view: Callable[..., Any], name: str, tail: str, **more: Any) -> URLPattern:
    """Return an address below that of a dataset; `tail` is a regular expression."""
    return re_path(rf"{ONE}/{tail}$", view, more, name=name)


def route_version(view: Callable[..., Any], name: str, tail: str = "", **more: Any) -> URLPattern:
    """Return an address below that of a version."""
    return re_path(rf"{VERSION}/{tail}$", view, more, name=name)


def find_dataset(request: Request, public_id: str) -> Dataset:
    """Return the dataset of an address, if whoever asks may see it."""
    return get_object_or_404(datasets_for(request.actor, request.jurisdiction), public_id=public_id)


def find_version(request: Request, public_id: str, number: str) -> Version:
    """Return the version of an address. It may have been withdrawn or erased: ask `has_rows`."""
    found = public_versions().filter(dataset__jurisdiction=request.jurisdiction, dataset__public_id=public_id)
    return get_object_or_404(found, number=number)


def find_rows(request: Request, public_id: str, number: str) -> Version:
    """Return the version of an address that serves its rows; of one that was taken back, the answer is 410."""
    return require_rows(find_version(request, public_id, number))


def link_catalogue(request: Request) -> Link:
    """Return the way to the catalogue of the place."""
    return Link(_("Open data"), f"/{request.jurisdiction.slug}/datos/")


def link_thing(thing: Dataset | Version) -> Link:
    """Return the way back to a dataset or a version."""
    return Link(thing, thing.get_absolute_url())


def find_own(request: Request) -> Institution | None:
    """Return the one institution for which whoever asks describes datasets; the coordination chooses."""
    if isinstance(request.actor, Officer) and not coordinates(request.actor, request.jurisdiction):
        return request.actor.office.institution
    return None
