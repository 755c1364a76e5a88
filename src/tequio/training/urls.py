"""Addresses of this room, and the sum of its subjects'."""

from __future__ import annotations

from django.urls import URLPattern

app_name = "training"

urlpatterns: list[URLPattern] = [
]
