"""Addresses of calls to civil society."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
