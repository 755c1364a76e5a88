"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.formalities.correspondence import urls as correspondence
from tequio.formalities.signing import urls as signing

app_name = "formalities"

urlpatterns: list[URLPattern] = [
    *correspondence.urlpatterns,
    *signing.urlpatterns,
]
