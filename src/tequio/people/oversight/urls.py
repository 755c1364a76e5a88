"""Addresses of who watches whom."""

from __future__ import annotations

from django.urls import path

from tequio.people.oversight import views
from tequio.people.oversight.lists import LINES
from tequio.web.views.lists import addresses_of

_HERE = f"<slug:jurisdiction>/{LINES.route}"

urlpatterns = [
    path(f"{_HERE}/", views.show_oversight, name=LINES.name),
    *addresses_of(LINES)[1:],
    path(f"{_HERE}/nueva/", views.state_line, name="state_line"),
    path(f"{_HERE}/regla/", views.set_judging_rule, name="set_judging_rule"),
    path(f"{_HERE}/<str:public_id>/corregir/", views.correct_line, name="correct_line"),
]
