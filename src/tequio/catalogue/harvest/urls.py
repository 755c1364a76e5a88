"""Addresses of the catalogue for those who harvest it; those of DCAT are the ones that ckanext-dcat uses."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.harvest import views
from tequio.catalogue.harvest.vocab import SYNTAXES
from tequio.catalogue.views.asked import route_dataset

_ENDING = rf"(?P<ending>{'|'.join(SYNTAXES)})"
_OF_SITE_AND_PLACE = ("^", r"^(?P<jurisdiction>[-\w]+)/")

urlpatterns: list[URLPattern] = [
    route_dataset(views.download_dcat, "dcat", r"dcat\.jsonld"),
    route_dataset(views.download_dcat, "dcat", rf"dcat\.{_ENDING}"),
    route_dataset(views.follow_dataset, "dataset_atom", r"versiones\.atom"),
    *(re_path(rf"{one}catalog\.{_ENDING}$", views.download_catalogue, name="catalog") for one in _OF_SITE_AND_PLACE),
    *(re_path(rf"{one}catalog\.atom$", views.follow_catalogue, name="atom") for one in _OF_SITE_AND_PLACE),
    *(re_path(rf"{one}oai$", views.answer_harvester, name="oai") for one in _OF_SITE_AND_PLACE),
]
