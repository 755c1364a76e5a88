"""The map of a version, and its GeoJSON."""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.explorer.queries import Field, make_fields
from tequio.catalogue.maps import exports
from tequio.catalogue.maps.queries import Layer, ask_layer, find_layer
from tequio.catalogue.maps.vocab import LISTED, MOST_MOVING_BYTES, MOST_PLACES, MOST_SHAPE_BYTES, NO_AMOUNT
from tequio.catalogue.views.asked import find_rows
from tequio.catalogue.views.sending import open_to_programs, send_copy
from tequio.catalogue.vocab import Role
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.tables.query.question import Question, Sort
from tequio.web.page import page

_BESIDE = 3  # columns of the table, beside the name of a place and its amount


@require_safe
def show_map(request: Request, public_id: str, number: str) -> HttpResponse:
    """Draw where the rows of a version are, in tones by the column that `color` names, and list the first."""
    version = find_rows(request, public_id, number)
    told: dict[str, Any] = {"dataset": version.dataset, "version": version, "mark": record.about(version.dataset.urn)}
    layer = find_layer(version)
    if layer is None:
        return page(request, "catalogue/maps/map.html", **told)
    fields = make_fields(layer.told)
    amounts = [one for one in fields if one.is_amount]
    asked = request.GET.get("color")
    amount = next((one for one in amounts if one.key == asked or asked is None), None)
    if _is_drawn(layer):
        told["drawing"] = exports.provide_drawing(layer, amount.name if amount else "")
        told["legend"] = [_say_tone(one, amount) for one in told["drawing"].get("legend", ()) if amount]
    told |= {"amounts": amounts, "amount": amount, "no_amount": NO_AMOUNT, "may_move": layer.size <= MOST_MOVING_BYTES}
    return page(request, "catalogue/maps/map.html", layer=layer, **told, **_list_places(layer, fields, amount))


def _is_drawn(layer: Layer) -> bool:
    return layer.version.rows <= MOST_PLACES and (Role.GEOMETRY not in layer.where or layer.size <= MOST_SHAPE_BYTES)


def _say_tone(tone: dict[str, Any], amount: Field) -> dict[str, Any]:
    least, most = (amount.show(int(one) if one.is_integer() else one) for one in (tone["least"], tone["most"]))
    text = least if least == most else _("%(least)s to %(most)s") % {"least": least, "most": most}
    return tone | {"text": text, "most": repr(tone["most"])}


def _list_places(layer: Layer, fields: list[Field], amount: Field | None) -> dict[str, Any]:
    """Return the table that says in words what the map shows: the greatest amounts first."""
    first = [one for one in fields if layer.label and one.name == layer.label.name] + ([amount] if amount else [])
    shown = first + [one for one in fields if one not in first][:_BESIDE]
    if not shown:
        return {}
    order = (Sort(amount.name, is_descending=True),) if amount else ()
    found = ask_layer(layer, Question(columns=tuple(one.name for one in shown), sort=order, size=LISTED))
    rows = [[(one, one.show(cell)) for one, cell in zip(shown, row, strict=True)] for row in found.rows]
    return {"shown": shown, "rows": rows}


@open_to_programs
def download_geojson(request: Request, public_id: str, number: str) -> HttpResponseBase:
    """Hand over the rows of a version with their places."""
    version = find_rows(request, public_id, number)
    layer = find_layer(version)
    if layer is None:
        raise Http404
    name = f"{version.dataset.slug}-v{number}.geojson"
    return send_copy(request, exports.provide_geojson(layer), name=name, media_type="application/geo+json")
