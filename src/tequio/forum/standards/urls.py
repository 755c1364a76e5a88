"""Addresses of the minimum requirements."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
