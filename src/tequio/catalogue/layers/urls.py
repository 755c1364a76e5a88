"""Addresses of OGC API Features."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
