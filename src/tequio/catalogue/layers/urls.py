"""Addresses of OGC API Features. They find their place by themselves: it may be the whole site, and its 404 is JSON."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.layers import views
from tequio.catalogue.layers.vocab import PARAMETERS
from tequio.kit.ids import PUBLIC_ID

_ONE = rf"collections/(?P<public_id>{PUBLIC_ID})"


def _route_layers(view: views.View, name: str, tail: str) -> URLPattern:
    return re_path(rf"^(?P<place>[-\w]+)/capas/{tail}$", views.serve_layers(view, PARAMETERS[name]), name=name)


urlpatterns: list[URLPattern] = [
    _route_layers(views.show_service, "layers", ""),
    _route_layers(views.show_conformance, "layers_conformance", "conformance/?"),
    _route_layers(views.show_openapi, "layers_openapi", "api/?"),
    _route_layers(views.list_collections, "layers_list", "collections/?"),
    _route_layers(views.show_collection, "layer", f"{_ONE}/?"),
    _route_layers(views.show_schema, "layer_schema", f"{_ONE}/schema/?"),
    _route_layers(views.list_features, "layer_items", f"{_ONE}/items/?"),
    _route_layers(views.show_feature, "layer_item", rf"{_ONE}/items/(?P<row>[1-9][0-9]{{0,8}})/?"),
    _route_layers(views.refuse_address, "layers_unknown", r"(?P<rest>[\s\S]+)"),
]
