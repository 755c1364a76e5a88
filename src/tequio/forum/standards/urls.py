"""Addresses of the minimum requirements."""

from __future__ import annotations

from django.urls import URLPattern, path

from tequio.forum.standards import views

urlpatterns: list[URLPattern] = [
    path("<slug:jurisdiction>/requisitos-minimos/", views.show_standards, name="standards"),
    path("<slug:jurisdiction>/requisitos-minimos.json", views.download_standards, name="standards_json"),
]
