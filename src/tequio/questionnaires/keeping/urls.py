"""Addresses of what was received, and of its duplicates."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.questionnaires.keeping import views

_ALL = rf"^(?P<jurisdiction>[-\w]+)/cuestionarios/(?P<public_id>{PUBLIC_ID})/recibidas/"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_ALL}$", views.received, name="received"),
    re_path(rf"{_ALL}duplicadas/$", views.duplicates, name="duplicates"),
    re_path(rf"{_ALL}fusionar/$", views.settle_duplicates, name="settle_duplicates"),
    re_path(rf"{_ALL}deshacer/$", views.undo_merge, name="undo_merge"),
]
