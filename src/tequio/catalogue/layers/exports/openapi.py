"""What a service takes and answers, in OpenAPI 3.0: map programs and the standard's test suite read no later one."""

from __future__ import annotations

from typing import Any

from tequio.catalogue.layers import vocab
from tequio.catalogue.layers.exports.documents import locate_address, name_service
from tequio.catalogue.layers.queries import Service
from tequio.kit.ids import PUBLIC_ID
from tequio.web.problems import MEDIA_TYPE

_TEXT, _COUNT, _NUMBER = {"type": "string"}, {"type": "integer", "minimum": 0}, {"type": "number"}
_ID = {"type": "string", "pattern": f"^{PUBLIC_ID}$"}
_ORDINAL = {"type": "integer", "minimum": 1, "maximum": vocab.LARGEST}
_ONE = "/collections/{collectionId}"


def _refer_to(name: str, kind: str = "schemas") -> dict[str, str]:
    return {"$ref": f"#/components/{kind}/{name}"}


def _list_of(items: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"type": "array", "items": items, **more}


def _object_of(required: dict[str, Any], **optional: Any) -> dict[str, Any]:
    return {"type": "object", "properties": required | optional} | ({"required": list(required)} if required else {})


_LINKS = _list_of(_refer_to("link"))
_MOMENT = {"type": "string", "format": "date-time"}
_SCHEMAS = {
    "link": _object_of({"href": _TEXT, "rel": _TEXT, "type": _TEXT}, title=_TEXT),
    "landingPage": _object_of({"title": _TEXT, "description": _TEXT, "links": _LINKS}),
    "confClasses": _object_of({"conformsTo": _list_of(_TEXT)}),
    "collections": _object_of({"links": _LINKS, "collections": _list_of(_refer_to("collection"))}),
    "collection": _object_of(
        {"id": _ID, "title": _TEXT, "description": _TEXT, "crs": _list_of(_TEXT), "links": _LINKS},
        keywords=_list_of(_TEXT),
        attribution=_TEXT,
        itemType=_TEXT,
        extent=_object_of(
            {},
            spatial=_object_of({"bbox": _list_of(_list_of(_NUMBER, minItems=4, maxItems=4)), "crs": _TEXT}),
            temporal=_object_of({"interval": _list_of(_list_of(_MOMENT, minItems=2, maxItems=2))}),
        ),
    ),
    "featureGeoJSON": _object_of(
        {
            "type": {"type": "string", "enum": ["Feature"]},
            "id": _ORDINAL,
            "geometry": _object_of({"type": _TEXT}) | {"nullable": True, "description": "As RFC 7946 has it."},
            "properties": {"type": "object"},
        },
        links=_LINKS,
    ),
    "featureCollectionGeoJSON": _object_of(
        {
            "type": {"type": "string", "enum": ["FeatureCollection"]},
            "timeStamp": _MOMENT,
            "numberMatched": _COUNT,
            "numberReturned": _COUNT,
            "links": _LINKS,
            "features": _list_of(_refer_to("featureGeoJSON")),
        }
    ),
    "document": {"type": "object"},
    "exception": _object_of({"type": _TEXT, "title": _TEXT, "status": _COUNT, "detail": _TEXT}),
}
_IN_PATH = {
    "collectionId": (_ID, "The id of a dataset."),
    "featureId": (_ORDINAL, "The number of a row in its version, from 1."),
}
_IN_QUERY = {
    "f": ({"type": "string", "enum": list(vocab.FORMATS)}, "The same answer either way, also to a browser."),
    "start": (_ID, "The first id of the page. Follow the link `next`."),
    "limit": (
        {"type": "integer", "minimum": 1, "maximum": vocab.MOST_FEATURES, "default": vocab.FEATURES},
        "The most features of a page; above the maximum, the maximum. A page of large features ends earlier.",
    ),
    "bbox": (
        _list_of(_NUMBER, minItems=4, maxItems=6, oneOf=[{"maxItems": 4}, {"minItems": 6}]),
        "West, south, east, north, in degrees of WGS 84. West lies east of east across the antimeridian. Of six "
        "numbers the third and the sixth are heights, which select nothing. Features without a geometry always match.",
    ),
    "datetime": (
        _TEXT,
        "A moment (RFC 3339), a day, or an interval `a/b`, `../b`, `a/..`. It is held against the first column of "
        "dates, read as UTC. Features without a date always match.",
    ),
    "version": (_ORDINAL, "The number of a version of the dataset; without it, the one in force."),
    "after": (_ORDINAL, "The id of the last feature of the page before. Follow the link `next`."),
}
# Of each path: the name of its address, the standard's name for it, what it gives, its type and its schema.
_PATHS = {
    "/": ("layers", "getLandingPage", "The landing page", vocab.JSON, "landingPage"),
    "/conformance": (
        "layers_conformance",
        "getConformanceDeclaration",
        "What it conforms to",
        vocab.JSON,
        "confClasses",
    ),
    "/api": ("layers_openapi", "getApi", "This document", vocab.OPENAPI, "document"),
    "/collections": ("layers_list", "getCollections", "A page of layers", vocab.JSON, "collections"),
    _ONE: ("layer", "describeCollection", "A layer", vocab.JSON, "collection"),
    f"{_ONE}/schema": ("layer_schema", "getSchema", "The types of a layer's features", vocab.SCHEMA, "document"),
    f"{_ONE}/items": ("layer_items", "getFeatures", "A page of features", vocab.GEOJSON, "featureCollectionGeoJSON"),
    f"{_ONE}/items/{{featureId}}": ("layer_item", "getFeature", "A feature", vocab.GEOJSON, "featureGeoJSON"),
}
_PROBLEMS = {
    "400": "A parameter is unknown, or its value is not valid",
    "404": "There is nothing public here",
    "410": "That version was withdrawn or erased",
    "503": "The rows cannot be read now",
}


def describe_api(service: Service) -> dict[str, Any]:
    """Return the document of a service. QGIS looks for the size of a page in `components.parameters.limit`."""
    in_query = {"in": "query", "required": False, "style": "form", "explode": False}
    parameters = {
        name: {"name": name, **where, "description": says, "schema": schema}
        for where, known in (({"in": "path", "required": True}, _IN_PATH), (in_query, _IN_QUERY))
        for name, (schema, says) in known.items()
    }
    return {
        "openapi": "3.0.3",
        "info": {
            "title": name_service(service),
            "version": "1.0.0",
            "description": "OGC API - Features - Part 1: Core",
        },
        "servers": [{"url": locate_address("layers", service.slug).rstrip("/")}],
        "security": [],
        "paths": {path: {"get": _describe_operation(path, *told)} for path, told in _PATHS.items()},
        "components": {"parameters": parameters, "schemas": _SCHEMAS},
    }


def _describe_operation(path: str, name: str, called: str, gives: str, media_type: str, schema: str) -> dict[str, Any]:
    taken = [*(one for one in _IN_PATH if f"{{{one}}}" in path), *vocab.PARAMETERS[name]]
    problem = {MEDIA_TYPE: {"schema": _refer_to("exception")}}
    problems = _PROBLEMS if path.startswith(_ONE) else ("400", "404")
    return {
        "operationId": called,
        "summary": gives,
        "parameters": [_refer_to(one, "parameters") for one in taken],
        "responses": {
            "200": {"description": gives, "content": {media_type: {"schema": _refer_to(schema)}}},
            "304": {"description": "It is what `If-None-Match` names"},
            **{status: {"description": _PROBLEMS[status], "content": problem} for status in problems},
        },
    }
