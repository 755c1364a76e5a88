"""Addresses of the survey of plain language."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
