"""Addresses of the results of a questionnaire."""

from __future__ import annotations

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
