"""Addresses of pilots, below those of a work."""

from __future__ import annotations

from django.urls import re_path

from tequio.lab.pilots import views
from tequio.lab.vocab import WORK_ROUTE

urlpatterns = [
    re_path(rf"{WORK_ROUTE}/detener/$", views.stop_pilot, name="stop_pilot"),
    re_path(rf"{WORK_ROUTE}/reanudar/$", views.resume_pilot, name="resume_pilot"),
    re_path(rf"{WORK_ROUTE}/evaluar/$", views.evaluate_pilot, name="evaluate_pilot"),
    re_path(rf"{WORK_ROUTE}/evidencia/$", views.offer_proof, name="pilot_proof"),
    re_path(rf"{WORK_ROUTE}/informe\.pdf$", views.download_results, name="pilot_results"),
    re_path(rf"{WORK_ROUTE}/adoptar/$", views.answer_handover, name="answer_handover"),
    re_path(rf"{WORK_ROUTE}/al-plan/$", views.plan_handover, name="plan_handover"),
]
