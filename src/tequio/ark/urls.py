"""Addresses of this room."""

from __future__ import annotations

from django.urls import path

from tequio.ark import views
from tequio.ark.heritage import urls as heritage

app_name = "ark"
urlpatterns = [
    path("<slug:jurisdiction>/arca/", views.show_ark, name="ark"),
    path("<slug:jurisdiction>/arca.zip", views.download_ark, name="download"),
    *heritage.urlpatterns,
]
