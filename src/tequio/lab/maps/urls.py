"""The addresses that a map has beyond those of every work."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.lab.maps import views
from tequio.lab.vocab import WORK_ROUTE

urlpatterns = [
    re_path(rf"{WORK_ROUTE}/servidor/$", views.bring_layer, name="map_server"),
    re_path(rf"{WORK_ROUTE}/mapa\.svg$", views.download_drawing, name="map_drawing"),
    re_path(
        rf"{WORK_ROUTE}/capas/(?P<key>{PUBLIC_ID})\.(?P<shape>geojson|csv|png)$", views.download_copy, name="map_copy"
    ),
]
