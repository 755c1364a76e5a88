"""The map of a version, its picture, its GeoJSON and its tiles."""

from __future__ import annotations

import gzip
import json
import re
from collections.abc import Callable
from functools import partial
from io import BytesIO
from typing import Any

from django.http import Http404, HttpResponse, HttpResponseBase, JsonResponse
from django.urls import reverse
from django.utils.cache import patch_vary_headers
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.maps import exports
from tequio.catalogue.maps.picture import write_picture
from tequio.catalogue.maps.queries import Layer, ask_layer, find_layer
from tequio.catalogue.maps.queries.drawing import say_range
from tequio.catalogue.maps.queries.layer import layer_uses
from tequio.catalogue.maps.queries.shapefiles import explain_too_large, name_shapefile, provide_shapefile
from tequio.catalogue.maps.queries.tiles.clipping import Tile
from tequio.catalogue.maps.queries.tiles.mvt import MEDIA_TYPE
from tequio.catalogue.maps.queries.tiles.pyramid import bound_places, make_tile, name_tiles
from tequio.catalogue.maps.queries.tiles.tilejson import describe_tiles, frame_tiles
from tequio.catalogue.maps.vocab import AT_ONCE, DEEPEST, LISTED, NO_AMOUNT
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import copies_folder
from tequio.catalogue.reading.queries.quantities import choose_quantity
from tequio.catalogue.views.asked import find_rows
from tequio.catalogue.views.sending import check_conditions, mark_open, send_copy, send_file, watch_copy
from tequio.kit.canonical import hash_text
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.tables.query.question import Question, Sort
from tequio.web import large
from tequio.web.cors import open_to_all, open_to_programs
from tequio.web.page import page
from tequio.web.problems import answer_problem

_BESIDE = 3  # columns of the table, beside the name of a place and its amount
_GZIP = re.compile(r"\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))")


@require_safe
def show_map(request: Request, public_id: str, number: str) -> HttpResponse:
    """Draw where the rows of a version are, in tones by the column that `color` names, and list the first."""
    version = find_rows(request, public_id, number)
    told: dict[str, Any] = {"dataset": version.dataset, "version": version, "mark": record.about(version.dataset.urn)}
    layer = find_layer(version)
    if layer is None:
        return page(request, "catalogue/maps/map.html", **told)
    fields = make_fields(layer.told)
    told |= _draw_asked(request, layer, fields)
    told |= _list_places(layer, fields, told["amount"]) | {"uses": layer_uses.ask(version)}
    return page(request, "catalogue/maps/map.html", layer=layer, ways=_list_ways(request, version), **told)


def _draw_asked(request: Request, layer: Layer, fields: list[Field]) -> dict[str, Any]:
    amounts = [one for one in fields if one.is_amount]
    asked = request.GET.get("color")
    if asked is None and (main := choose_quantity(layer.told, layer.version.dataset.title)):
        asked = main.field.key
    amount = next((one for one in amounts if one.key == asked), None)
    drawing = exports.provide_drawing(layer, amount.name if amount else "")
    legend = [_say_tone(one, amount) for one in drawing.get("legend", ()) if amount]
    return {"drawing": drawing, "legend": legend, "amounts": amounts, "amount": amount, "no_amount": NO_AMOUNT}


def _list_ways(request: Request, version: Version) -> list[tuple[str, str]]:
    """Return the addresses by which a GIS opens a layer. The collection is always of the version in force."""

    def locate(name: str, *address: Any) -> str:
        return request.build_absolute_uri(reverse(f"catalogue:{name}", args=address))

    in_force = [
        ("OGC API - Features (QGIS)", locate("layers", version.address[0])),
        (_("Its collection in OGC API - Features"), locate("layer", *version.address[:2])),
    ]
    return [
        *(in_force if version.dataset.current_id == version.pk else []),
        (_("Vector tiles (XYZ)"), _locate_tiles(request, version)),
        ("TileJSON", locate("tilejson", *version.address)),
        ("GeoJSON", locate("geojson", *version.address)),
        ("Shapefile", locate("shapefile", *version.address)),
    ]


def _locate_tiles(request: Request, version: Version) -> str:
    first = request.build_absolute_uri(reverse("catalogue:tile", args=[*version.address, 0, 0, 0]))
    return first.removesuffix("0/0/0.mvt") + "{z}/{x}/{y}.mvt"


def _say_tone(tone: dict[str, Any], amount: Field) -> dict[str, Any]:
    return tone | {"text": say_range(tone, amount), "most": repr(tone["most"])}


def _list_places(layer: Layer, fields: list[Field], amount: Field | None) -> dict[str, Any]:
    """Return the table that says in words what the map shows: the greatest amounts first."""
    first = [one for one in fields if layer.label and one.name == layer.label.name] + ([amount] if amount else [])
    shown = first + [one for one in fields if one not in first][:_BESIDE]
    if not shown:
        return {}
    order = (Sort(amount.name, is_descending=True),) if amount else ()
    found = ask_layer(
        layer, Question(columns=tuple(one.name for one in shown), filters=layer.parts, sort=order, size=LISTED)
    )
    rows = [[(one, one.show(cell)) for one, cell in zip(shown, row, strict=True)] for row in found.rows]
    return {"shown": shown, "rows": rows}


@open_to_all
def download_geojson(request: Request, public_id: str, number: str) -> HttpResponseBase:
    """Hand over the rows of a version with their places."""
    layer = _require_layer(request, public_id, number)
    name = f"{layer.version.dataset.slug}-v{number}.geojson"

    def respond() -> HttpResponseBase:
        return send_copy(request, exports.provide_geojson(layer), name=name, media_type="application/geo+json")

    if _is_watched(request, layer, exports.name_geojson):
        return watch_copy(request, layer.version, "geojson", partial(exports.provide_geojson, layer), respond)
    return respond()


@open_to_all
def download_shapefile(request: Request, public_id: str, number: str) -> HttpResponseBase:
    """Hand over the same as Shapefiles in a ZIP."""
    layer = _require_layer(request, public_id, number)
    name = f"{layer.version.dataset.slug}-v{number}.shp.zip"

    def respond() -> HttpResponseBase:
        if not (path := provide_shapefile(layer)):
            return answer_problem(422, "Unprocessable Content", explain_too_large())
        return send_copy(request, path, name=name, media_type="application/zip")

    if _is_watched(request, layer, name_shapefile):
        return watch_copy(request, layer.version, "shp.zip", partial(provide_shapefile, layer), respond)
    return respond()


def _is_watched(request: Request, layer: Layer, name_file: Callable[[Layer], str]) -> bool:
    is_long = large.is_browser(request) and layer.size > AT_ONCE
    return is_long and (large.is_watching(request) or not (copies_folder(layer.version) / name_file(layer)).exists())


def _require_layer(request: Request, public_id: str, number: str) -> Layer:
    layer = find_layer(find_rows(request, public_id, number))
    if layer is None:
        raise Http404
    return layer


@open_to_all
def download_picture(request: Request, public_id: str, number: str) -> HttpResponseBase:
    """Hand over the drawing of the map's page as a file that stands alone."""
    layer = _require_layer(request, public_id, number)
    told = _draw_asked(request, layer, make_fields(layer.told))
    if not told["drawing"].get("placed"):
        raise Http404
    amount, address = told["amount"], request.build_absolute_uri(layer.version.get_absolute_url())
    heading = f"{amount} ({amount.unit})" if amount and amount.unit else str(amount or "")
    text = write_picture(layer.version, told["drawing"], heading=heading, legend=told["legend"], address=address)
    name = f"{layer.version.dataset.slug}-v{number}.svg"
    return _send_made(request, text.encode(), name=name, media_type="image/svg+xml", tag=hash_text(text))


def _send_made(request: Request, made: bytes, **told: str) -> HttpResponseBase:
    return send_file(request, lambda: BytesIO(made), size=len(made), **told)


@open_to_programs
def show_tilejson(request: Request, public_id: str, number: str) -> HttpResponseBase:
    """Say where the tiles of a version are, and what they hold."""
    layer = _require_layer(request, public_id, number)
    told = describe_tiles(layer, _locate_tiles(request, layer.version))
    tag = hash_text(json.dumps([told, layer.version.sha256, name_tiles(layer)]))[:32]
    return check_conditions(request, tag) or mark_open(JsonResponse(told | frame_tiles(bound_places(layer)[0])), tag)


@open_to_programs
def send_tile(request: Request, public_id: str, number: str, z: str, x: str, y: str) -> HttpResponseBase:
    """Answer with a tile, made for this request: none is kept."""
    layer, tile = _require_layer(request, public_id, number), Tile(int(z), int(x), int(y))
    if not tile.is_in_world:
        return answer_problem(404, "No such tile", f"z goes from 0 to {DEEPEST}; x and y from 0 to 2^z - 1.")
    is_packed = bool(_GZIP.search(request.headers.get("Accept-Encoding", "")))
    tag = f"{layer.version.sha256[:16]}-{name_tiles(layer)}{'-gzip' * is_packed}"
    answer = check_conditions(request, tag) or _answer_tile(request, make_tile(layer, tile), tag, is_packed)
    patch_vary_headers(answer, ["Accept-Encoding"])
    return answer


def _answer_tile(request: Request, made: bytes, tag: str, is_packed: bool) -> HttpResponseBase:
    if not made:
        return mark_open(HttpResponse(status=204, content_type=MEDIA_TYPE), tag)
    made = gzip.compress(made, compresslevel=1, mtime=0) if is_packed else made
    answer = _send_made(request, made, name=request.path.rpartition("/")[2], media_type=MEDIA_TYPE, tag=tag)
    if is_packed and answer.streaming:
        answer["Content-Encoding"] = "gzip"
    return answer
