"""Addresses of XLSForm, in and out."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.questionnaires.exchange import views

_ONE = rf"^(?P<jurisdiction>[-\w]+)/cuestionarios/(?P<public_id>{PUBLIC_ID})/"

urlpatterns: list[URLPattern] = [
    path("<slug:jurisdiction>/cuestionarios/importar/", views.bring_xlsform, name="bring_xlsform"),
    re_path(rf"{_ONE}xlsform\.xlsx$", views.xlsform, name="xlsform"),
]
