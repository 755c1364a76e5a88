"""Addresses of deliveries that beneficiaries confirm."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
