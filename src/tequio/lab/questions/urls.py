"""Addresses of questions in SQL, below a version."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.lab.questions import views
from tequio.lab.vocab import ROUTE

_ASK = rf"^(?P<jurisdiction>[-\w]+)/{ROUTE}/preguntar/(?P<public_id>{PUBLIC_ID})/v(?P<number>[1-9][0-9]{{0,8}})"

urlpatterns = [
    re_path(rf"{_ASK}/$", views.ask_question, name="ask"),
    re_path(rf"{_ASK}/respuesta\.(?P<ending>csv|xlsx|json)$", views.take_sql_answer, name="take_answer"),
]
