"""Addresses of the rules of bodies."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
