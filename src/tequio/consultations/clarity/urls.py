"""Addresses of the survey of plain language."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.clarity import views
from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/encuestas-de-lenguaje/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(CLARITY_SURVEYS),
    path("<slug:jurisdiction>/encuestas-de-lenguaje/nueva/", views.write_survey, name="add_clarity"),
    re_path(rf"{_ONE}/$", views.show_survey, name="clarity"),
    re_path(rf"{_ONE}/editar/$", views.write_survey, name="edit_clarity"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="withdraw_clarity"),
    re_path(rf"{_ONE}/responder/$", views.rate_text, name="rate_clarity"),
]
