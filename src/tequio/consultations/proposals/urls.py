"""Addresses of proposals and their support."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
