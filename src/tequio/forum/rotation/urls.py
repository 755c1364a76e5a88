"""Addresses of coordination in turns, and contact points."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
