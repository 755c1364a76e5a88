"""Addresses of rankings of topics."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
