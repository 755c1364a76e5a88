"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.consultations.clarity import urls as clarity
from tequio.consultations.cocreation import urls as cocreation
from tequio.consultations.deliveries import urls as deliveries
from tequio.consultations.priorities import urls as priorities
from tequio.consultations.proposals import urls as proposals
from tequio.consultations.selection import urls as selection

app_name = "consultations"

urlpatterns: list[URLPattern] = [
    *cocreation.urlpatterns,
    *priorities.urlpatterns,
    *selection.urlpatterns,
    *proposals.urlpatterns,
    *clarity.urlpatterns,
    *deliveries.urlpatterns,
]
