"""Addresses of what happens in a session."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
