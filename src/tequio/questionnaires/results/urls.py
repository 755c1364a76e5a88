"""Addresses of the results of a questionnaire."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.questionnaires.results.views import reading, taking

_ONE = rf"^(?P<jurisdiction>[-\w]+)/cuestionarios/(?P<public_id>{PUBLIC_ID})/"

urlpatterns = [
    re_path(rf"{_ONE}resultados/$", reading.show_results, name="results"),
    re_path(rf"{_ONE}resultados\.(?P<form>csv|json|xlsx)$", reading.take_results, name="results_file"),
    re_path(rf"{_ONE}respuestas\.(?P<form>csv|json|xlsx)$", taking.take_responses, name="responses"),
]
