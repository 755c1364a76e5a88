"""Addresses of maps."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.catalogue.maps import views
from tequio.catalogue.views.asked import route_version

_WHOLE = "-?[0-9]{1,40}"

urlpatterns: list[URLPattern] = [
    route_version(views.show_map, "map", "mapa/"),
    route_version(views.download_geojson, "geojson", r"datos\.geojson"),
    route_version(views.download_picture, "map_picture", r"mapa\.svg"),
    route_version(views.show_tilejson, "tilejson", r"teselas\.json"),
    route_version(views.send_tile, "tile", rf"teselas/(?P<z>{_WHOLE})/(?P<x>{_WHOLE})/(?P<y>{_WHOLE})\.mvt"),
    route_version(views.download_shapefile, "shapefile", r"datos\.shp\.zip"),
]
