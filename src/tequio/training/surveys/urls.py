"""Addresses of a workshop's survey."""

from __future__ import annotations

from django.urls import re_path

from tequio.training.surveys import views
from tequio.training.vocab import WORKSHOP_ROUTE

urlpatterns = [
    re_path(rf"{WORKSHOP_ROUTE}/encuesta/$", views.show_survey, name="survey"),
    re_path(rf"{WORKSHOP_ROUTE}/encuesta/abrir/$", views.offer_survey, name="offer_survey"),
    re_path(rf"{WORKSHOP_ROUTE}/encuesta/enviar/$", views.mail_survey, name="mail_survey"),
]
