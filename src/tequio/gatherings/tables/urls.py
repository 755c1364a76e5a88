"""Addresses of the tables of a gathering."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
