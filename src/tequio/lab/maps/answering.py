"""The page of a map and its editor, which stand at the addresses that every work has."""

from __future__ import annotations

import json
from typing import Any

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.text import visible
from tequio.lab import actions, policies
from tequio.lab.maps import queries
from tequio.lab.maps.forms import MapForm
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries.layers import Opened, search_rows
from tequio.lab.maps.queries.painting import Painted
from tequio.lab.maps.queries.readings import readings_of
from tequio.lab.maps.vocab import Style
from tequio.people.queries import Request, account_of
from tequio.web.filters import make_search
from tequio.web.forms import posted
from tequio.web.page import page

_LISTED, _IN_POPUP, _LONGEST_SEARCH = 15, 6, 100


def read_map(request: Request, work: Map) -> dict[str, Any]:
    """Return what the page of a map shows."""
    (drawn,) = queries.draw_maps([work])
    tables = [one for one in drawn.layers if one.layer.fields and not one.problem]
    listed = next((one for one in tables if str(one.number) == request.GET.get("capa")), next(iter(tables), None))
    told = {"drawn": drawn, "moving": _describe_moving(work, drawn), "listed": listed}
    told["is_passing"] = drawn.is_passing
    if not listed:
        return told
    return told | {"search": _offer_layers(request, tables, listed)} | _list_features(request, listed.layer)


def _offer_layers(request: Request, tables: list[Any], listed: Any) -> forms.Form:
    """Return the search of a layer's rows; the first layer is the one that nobody has to ask for."""
    choices = [("" if one is tables[0] else one.number, one.title) for one in tables]
    asked = {"q": request.GET.get("q"), "capa": "" if listed is tables[0] else str(listed.number)}
    layer = forms.ChoiceField(label=_("Layer"), choices=choices, required=False)
    return make_search(asked, capa=layer) if len(tables) > 1 else make_search(asked)


def _list_features(request: Request, layer: Opened) -> dict[str, Any]:
    words = visible(request.GET.get("q", ""))[:_LONGEST_SEARCH].strip()
    total = search_rows(layer, words, 0, 1)[0] if words else layer.rows
    part, fields = Paginator(range(total), _LISTED).get_page(request.GET.get("page")), layer.leading
    _total, found = search_rows(layer, words, (part.number - 1) * _LISTED, _LISTED)
    rows = [[(one, one.show(cell)) for one, cell in zip(fields, row, strict=True)] for row in found]
    return {"page_obj": part, "rows": rows}


def _describe_moving(work: Map, drawn: queries.Drawn) -> str:
    """Tell map.js of the layers. Every address is of this site."""
    layers = [_describe_painted(work, one) for one in drawn.layers if not one.problem]
    return json.dumps({"bounds": drawn.frame.box, "layers": layers}) if drawn.frame else ""


def _describe_painted(work: Map, one: Painted) -> dict[str, Any]:
    layer = one.layer
    told = {
        "id": f"layer-{one.number}",
        "column": layer.told["column"],
        "isHollow": layer.told["style"] == Style.OUTLINE,
        "marks": one.drawing.get("marks"),
        "columns": [[field.name, field.label, field.is_amount] for field in layer.leading[:_IN_POPUP]],
    }
    if layer.own:
        return told | {"tiles": reverse("catalogue:tilejson", args=layer.own.version.address)}
    extent = layer.reading and layer.reading.extent
    named = [work.jurisdiction.slug, work.public_id, layer.told["reading"], "png" if extent else "geojson"]
    return told | {"picture" if extent else "geojson": reverse("lab:map_copy", args=named), "bounds": extent}


def draft_map(request: Request) -> HttpResponse:
    """Begin a map; `datos` may name the dataset of its first layer."""
    first = queries.offer_layers(request.jurisdiction).filter(dataset__public_id=request.GET.get("datos", ""))
    layers = [queries.pin_version(one) for one in first]
    return edit_map(
        request, Map(jurisdiction=request.jurisdiction, kind=Map.NOUN, author=account_of(request.actor), layers=layers)
    )


def edit_map(request: Request, work: Map) -> HttpResponse:
    """Try layers and styles, and save them; `lectura` brings the copy of a reading."""
    if work.pk and (asked := request.GET.get("lectura")):
        for reading in readings_of(work).usable().filter(public_id=asked):
            work.layers = queries.pin_reading(reading, work.layers)
    form = MapForm(posted(request), item=work)
    if form.is_valid() and form.is_tried:
        form = form.carry_on()
    elif form.is_valid():
        with form.showing_refusals():
            return _save_map(request, form)
    if not policies.is_author(request.actor, work):
        del form.fields["credit"]
    (drawn,) = queries.draw_maps([Map(layers=[one.told for one in form.layers])])
    is_reviewed = work.is_public and not policies.can_run_lab(request.actor, request.jurisdiction)
    return page(request, "lab/maps/edit.html", form=form, work=work, drawn=drawn, is_reviewed=is_reviewed)


def _save_map(request: Request, form: MapForm) -> HttpResponse:
    said: dict[str, Any] = form.arguments | {"actor": request.actor, "at": now()}
    if form.item.pk:
        work = actions.WORKFLOW.change(item=form.item, **said)
    else:
        work = actions.WORKFLOW.draft(kind=Map, jurisdiction=request.jurisdiction, **said)
    if not work.is_public:
        messages.success(request, _("The draft was saved."))
    return redirect(work.address("map_server" if request.POST.get("then") == "server" else "work"))
