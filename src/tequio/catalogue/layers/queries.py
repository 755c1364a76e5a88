"""The layers that a service offers: the public datasets whose version in force says where."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass

from django.db.models import F, Q, QuerySet

from tequio.catalogue.layers.vocab import MOST_LAYERS
from tequio.catalogue.maps.queries import Box, Layer, make_layer, says_where
from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries.datasets import public_versions
from tequio.catalogue.queries.places import choose_places, keeps_catalogue
from tequio.catalogue.vocab import ALL_PLACES, MAP_ROLES, Role, State
from tequio.people.models import Jurisdiction
from tequio.people.queries import jurisdiction_by_slug

_IN_FORCE = Q(dataset__current=F("pk"))


@dataclass(frozen=True)
class Service:
    """The layers of one place, or without one those of all; `slug` is the first word of its addresses."""

    slug: str
    place: Jurisdiction | None


@dataclass(frozen=True)
class Offered:
    """A layer, and the box of its places if the summaries of its columns tell it."""

    layer: Layer
    box: Box | None


def find_service(slug: str) -> Service | None:
    """Return the service at a name; None where there is no such place, or it does without the catalogue."""
    if slug == ALL_PLACES:
        return Service(slug, None)
    place = jurisdiction_by_slug(slug)
    return Service(slug, place) if place and keeps_catalogue(place) else None


def _served_versions(service: Service) -> QuerySet[Version]:
    found = public_versions().defer("quality", "changes")
    if service.place:
        return found.filter(dataset__jurisdiction=service.place)
    return found.filter(dataset__jurisdiction__in=choose_places(None))


def find_served(service: Service, public_id: str, number: int | None) -> Version | None:
    """Return a version of a dataset, without a number the one in force. It may have been taken back: ask `has_rows`."""
    which = Q(number=number) if number else _IN_FORCE
    return _served_versions(service).filter(which, dataset__public_id=public_id).first()


def list_layers(service: Service, start: str) -> tuple[list[Offered], str]:
    """Return a page of layers from an id on, and the id that begins the next.

    They hold only the columns that say where and when, so no index may be made of them.
    """
    found = _served_versions(service).filter(_IN_FORCE, says_where(), dataset__state=State.PUBLISHED)
    versions = list(found.filter(dataset__public_id__gte=start).order_by("dataset__public_id")[: MOST_LAYERS + 1])
    following = versions.pop().dataset.public_id if len(versions) > MOST_LAYERS else ""
    telling = Q(role__in=set().union(*MAP_ROLES)) | Q(kind__in=("date", "datetime"))
    columns = defaultdict(list)
    for column in Column.objects.filter(telling, version__in=versions):
        columns[column.version_id].append(column)
    layers = [make_layer(one, columns[one.pk], 0) for one in versions]
    return [offer_layer(one, columns[one.version.pk]) for one in layers if one], following


def offer_layer(layer: Layer, columns: list[Column]) -> Offered:
    """Return a layer with what the summaries of its version's columns tell."""
    return Offered(layer, _read_ends(layer, columns))


def _read_ends(layer: Layer, columns: list[Column]) -> Box | None:
    """The ends of two columns of numbers hold every point; one beyond the Earth says nothing of the others."""
    if layer.where.keys() == {Role.GEOMETRY}:
        ends = next(one.summary.get("box") for one in columns if one.name == layer.where[Role.GEOMETRY])
    elif Role.GEOMETRY in layer.where:  # each row has a shape, or else a point
        return None
    else:
        summaries = {one.name: one.summary for one in columns if one.kind in ("integer", "number")}
        across, up = (summaries.get(layer.where[role], {}) for role in (Role.LONGITUDE, Role.LATITUDE))
        ends = [one.get(end) for end in ("least", "most") for one in (across, up)]
    if not ends or None in ends:
        return None
    west, south, east, north = map(float, ends)
    return (west, south, east, north) if max(-west, east) <= 180 and max(-south, north) <= 90 else None
