"""Addresses at which datasets are found."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.catalogue.finding import views
from tequio.catalogue.finding.lists import OVERDUE
from tequio.catalogue.views.asked import PLACE
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

urlpatterns: list[URLPattern] = [
    path("datos/catalogo/", views.search_site, name="all_datasets"),
    re_path(rf"{PLACE}/$", views.search_place, name="datasets"),
    path("datos/conectar/", views.show_connections, name="connect_all"),
    re_path(rf"{PLACE}/conectar/$", views.show_connections, name="connect"),
    re_path(rf"{PLACE}/series/(?P<public_id>{PUBLIC_ID})/$", views.show_series, name="series"),
    *addresses_of(OVERDUE),
]
