"""Addresses of this room."""

from __future__ import annotations

from tequio.observatory.country import urls as country
from tequio.observatory.history import urls as history
from tequio.observatory.sites import urls as sites
from tequio.observatory.witnessing import urls as witnessing

app_name = "observatory"
urlpatterns = [*country.urlpatterns, *sites.urlpatterns, *history.urlpatterns, *witnessing.urlpatterns]
