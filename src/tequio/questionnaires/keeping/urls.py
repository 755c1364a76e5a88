"""Addresses of what was received, its duplicates and its purge."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
