"""Addresses of this room, and the sum of its subjects'."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.training.invitations import urls as invitations
from tequio.training.seating import urls as seating

app_name = "training"

urlpatterns: list[URLPattern] = [
    *invitations.urlpatterns,
    *seating.urlpatterns,
]
