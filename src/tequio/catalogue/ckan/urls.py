"""Addresses of CKAN's Action API and of its pages, for the whole site and below each place.

A place may be called `dataset` or `group`: none of its addresses is an id, a name that ends in one, or a theme.
"""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.ckan.names import ID, NAME
from tequio.catalogue.ckan.views import calls, links
from tequio.catalogue.ckan.vocab import GROUP_NAMES
from tequio.catalogue.harvest.vocab import SYNTAXES

_ACTION = r"api/(?P<edition>(?:3/)?)action/(?P<action>[^/]*)/?$"
_PLACE = r"^(?:(?P<jurisdiction>[-\w]+)/)?"
_NAMED = rf"(?P<name>{ID}|{NAME})"
_SYNTAX = rf"(?P<ending>{'|'.join(SYNTAXES)})"
_RESOURCE = rf"resource/(?P<resource>{ID})"

urlpatterns: list[URLPattern] = [
    re_path(rf"^{_ACTION}", calls.call_action, name="ckan"),
    re_path(rf"^(?P<slug>[-\w]+)/{_ACTION}", calls.call_action, name="ckan_place"),
    re_path(rf"{_PLACE}dataset/{_NAMED}(?:/{_RESOURCE})?/?$", links.lead_to_package, name="ckan_package"),
    re_path(rf"{_PLACE}dataset/{_NAMED}/{_RESOURCE}/download(?:/[^/]*)?$", links.lead_to_file, name="ckan_file"),
    re_path(rf"{_PLACE}dataset/{_NAMED}\.{_SYNTAX}$", links.lead_to_description, name="ckan_dcat"),
    re_path(rf"{_PLACE}organization/{_NAMED}/?$", links.lead_to_organisation, name="ckan_organisation"),
    re_path(
        rf"{_PLACE}group/(?P<name>{ID}|{'|'.join(GROUP_NAMES.values())})/?$", links.lead_to_group, name="ckan_group"
    ),
]
