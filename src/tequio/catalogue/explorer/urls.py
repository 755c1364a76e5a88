"""Addresses of the explorer, below a version. All three take the same query (queries/reading.py)."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.catalogue.explorer.views import answers, pages
from tequio.catalogue.views.asked import route_version

urlpatterns: list[URLPattern] = [
    route_version(pages.explore_table, "explore", "tabla/"),
    route_version(answers.answer_question, "answer", r"tabla\.json"),
    route_version(answers.take_answer, "take_answer", r"respuesta\.(?P<ending>csv|xlsx|json)"),
]
