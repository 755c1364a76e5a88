"""The documents of OGC API Features that say what there is: the landing page, collections, and their schemas."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, time
from decimal import Decimal
from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.layers.queries import Offered, Service
from tequio.catalogue.layers.vocab import CRS84, GEOJSON, HTML, JSON, OPENAPI, SCHEMA
from tequio.catalogue.maps.queries import Box, Layer, recall_bounds
from tequio.catalogue.models import Column
from tequio.catalogue.vocab import MEDIA_TYPES, Shape
from tequio.web.page import demo_notice

_FORMATS = {"date": "date", "datetime": "date-time"}


def locate_address(name: str, *arguments: Any) -> str:
    """Return a whole address of this room."""
    return settings.BASE_URL + reverse(f"catalogue:{name}", args=arguments)


def write_link(rel: str, media_type: str, href: str, title: str = "") -> dict[str, str]:
    """Return a link (RFC 8288) as the standard writes it."""
    return {"href": href, "rel": rel, "type": media_type} | ({"title": title} if title else {})


def locate_maps(service: Service) -> str:
    """Return the page on which people find the layers of a service."""
    return f"{locate_address('datasets', service.slug) if service.place else locate_address('all_datasets')}?map=yes"


def name_service(service: Service) -> str:
    """Return the title of a service."""
    return _("Map layers of %(place)s") % {"place": service.place.name if service.place else settings.SITE_TITLE}


def describe_service(service: Service) -> dict[str, Any]:
    """Return the landing page."""
    says = _("The open data that have a place on the map. Give this address to QGIS or any other map program.")
    return {
        "title": name_service(service),
        "description": f"{says} {demo_notice()}".strip(),
        "links": [
            write_link("self", JSON, locate_address("layers", service.slug)),
            write_link("alternate", HTML, locate_maps(service)),
            write_link("service-desc", OPENAPI, locate_address("layers_openapi", service.slug)),
            write_link("conformance", JSON, locate_address("layers_conformance", service.slug)),
            write_link("data", JSON, locate_address("layers_list", service.slug)),
        ],
    }


def describe_collections(service: Service, offered: Sequence[Offered], start: str, following: str) -> dict[str, Any]:
    """Return a page of collections. It makes no index: a box that no summary tells is there once a layer was opened."""
    here = locate_address("layers_list", service.slug)
    links = [write_link("self", JSON, f"{here}?start={start}" if start else here)]
    links += [write_link("alternate", HTML, locate_maps(service))]
    links += [write_link("next", JSON, f"{here}?start={following}")] if following else []
    collections = [describe_collection(service, one.layer, one.box or recall_bounds(one.layer)) for one in offered]
    return {"links": links, "collections": collections}


def describe_collection(service: Service, layer: Layer, box: Box | None) -> dict[str, Any]:
    """Return what is said of a layer."""
    dataset = layer.version.dataset
    extent = {"spatial": {"bbox": [box], "crs": CRS84}} if box else {}
    if layer.dated and "least" in layer.dated.summary:
        extent["temporal"] = {"interval": [_write_interval(layer.dated)]}
    return {
        "id": dataset.public_id,
        "title": dataset.title,
        "description": "\n\n".join(filter(None, (dataset.description, dataset.source, demo_notice()))),
        "keywords": dataset.keywords,
        "attribution": f"{layer.version.author.name}, {dataset.jurisdiction.name}",
        "itemType": "feature",
        "crs": [CRS84],
        **({"extent": extent} if extent else {}),
        "links": _link_collection(service, layer),
    }


def _write_interval(dated: Column) -> list[str]:
    first, last = (datetime.fromisoformat(dated.summary[end]) for end in ("least", "most"))
    last = datetime.combine(last, time(23, 59, 59)) if dated.kind == "date" else last
    return [f"{one.isoformat()}Z" for one in (first, last)]


def _link_collection(service: Service, layer: Layer) -> list[dict[str, str]]:
    dataset, address = layer.version.dataset, layer.version.address
    here = locate_address("layer", service.slug, dataset.public_id)
    licence = [write_link("license", HTML, dataset.licence_url, dataset.get_licence_display())]
    return [
        write_link("self", JSON, here),
        write_link("items", GEOJSON, f"{here}/items"),
        # The case of a relation means nothing (RFC 8288), but GDAL 3.6 knows only this one.
        write_link("describedBy", SCHEMA, f"{here}/schema"),
        write_link("alternate", HTML, locate_address("map", *address)),
        write_link("about", HTML, settings.BASE_URL + dataset.get_absolute_url(), dataset.title),
        *(licence if dataset.licence_url else ()),
        write_link("related", JSON, locate_address("tilejson", *address), "TileJSON"),
        write_link("enclosure", GEOJSON, locate_address("geojson", *address), "GeoJSON"),
        *(
            write_link("enclosure", MEDIA_TYPES[one], locate_address("download", *address, one.value), str(one.label))
            for one in (Shape.CSV, Shape.PARQUET)
        ),
    ]


def describe_feature(layer: Layer) -> dict[str, Any]:
    """Return the schema of a feature as GDAL reads it, with one type for each property; `nullable` is OpenAPI 3.0's.

    Without it, GDAL guesses from the first page. It adds a first property called `id` by itself, so that is not named.
    """
    told = layer.told[1:] if layer.told and layer.told[0].name == "id" else layer.told
    return {
        "title": layer.version.dataset.title,
        "type": "object",
        "required": ["type", "id", "geometry", "properties"],
        "properties": {
            "type": {"type": "string", "enum": ["Feature"]},
            "id": {"type": "integer"},
            "geometry": {"type": "object", "nullable": True},
            "properties": {"type": "object", "properties": {one.name: _describe_property(one) for one in told}},
        },
    }


def _describe_property(column: Column) -> dict[str, Any]:
    words = {"title": column.title, "description": column.description, "x-ogc-unit": column.unit}
    return {**_choose_type(column), "nullable": True, **{name: one for name, one in words.items() if one}}


def _choose_type(column: Column) -> dict[str, Any]:
    if column.kind in _FORMATS:
        return {"type": "string", "format": _FORMATS[column.kind]}
    if column.kind != "integer":
        return {"type": "string" if column.type == "VARCHAR" else column.kind}
    # GDAL gives an integer 32 bits and a number 53. What has no type it keeps as text.
    largest = max(abs(Decimal(column.summary.get(end, 0))) for end in ("least", "most"))
    if largest < 2**31:
        return {"type": "integer"}
    return {"type": "number", "multipleOf": 1} if largest <= 2**53 else {"multipleOf": 1}
