"""Addresses of what was found in texts."""

from __future__ import annotations

from django.urls import URLPattern, path

from tequio.contributions.finds import views

_ALL = "<slug:jurisdiction>/preguntas/datos-personales"

urlpatterns: list[URLPattern] = [
    path(f"{_ALL}/", views.list_finds, name="finds"),
    path(f"{_ALL}/<slug:public_id>/dejar/", views.decide_find, name="decide_find"),
    path(f"{_ALL}/<slug:public_id>/tapar/", views.mask, name="mask"),
]
