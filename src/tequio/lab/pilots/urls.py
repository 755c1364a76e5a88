"""Addresses of pilots, below those of a work."""

from __future__ import annotations

from django.urls import re_path

from tequio.lab.pilots.views import reading, steps
from tequio.lab.vocab import WORK_ROUTE

urlpatterns = [
    re_path(rf"{WORK_ROUTE}/detener/$", steps.stop_pilot, name="stop_pilot"),
    re_path(rf"{WORK_ROUTE}/reanudar/$", steps.resume_pilot, name="resume_pilot"),
    re_path(rf"{WORK_ROUTE}/evaluar/$", steps.evaluate_pilot, name="evaluate_pilot"),
    re_path(rf"{WORK_ROUTE}/evidencia/$", steps.offer_proof, name="pilot_proof"),
    re_path(rf"{WORK_ROUTE}/informe\.pdf$", reading.download_results, name="pilot_results"),
    re_path(rf"{WORK_ROUTE}/adoptar/$", steps.answer_handover, name="answer_handover"),
    re_path(rf"{WORK_ROUTE}/al-plan/$", steps.plan_handover, name="plan_handover"),
]
