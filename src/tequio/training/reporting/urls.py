"""Addresses of the matrix and of reports."""

from __future__ import annotations

from django.urls import re_path

from tequio.training.reporting import views
from tequio.training.reporting.lists import WORKSHOPS
from tequio.training.vocab import WORKSHOP_ROUTE
from tequio.web.views.lists import addresses_of

urlpatterns = [
    *addresses_of(WORKSHOPS),
    re_path(rf"{WORKSHOP_ROUTE}/evidencia/$", views.offer_report, name="offer_report"),
]
