"""Addresses of the catalogue for those who harvest it."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
