"""Addresses of agreements."""

from __future__ import annotations

from django.urls import re_path

from tequio.forum.followup import views
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/acuerdos/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(AGREEMENTS),
    *addresses_of(NOTES),
    *addresses_of(VOTES),
    re_path(
        rf"^(?P<jurisdiction>[-\w]+)/acuerdos/sugerencias/(?P<public_id>{PUBLIC_ID})/$",
        views.list_suggestions,
        name="suggestions",
    ),
    re_path(rf"{_ONE}/$", views.show_agreement, name="agreement"),
    re_path(rf"{_ONE}\.json$", views.download_agreement, name="agreement_text"),
    re_path(rf"{_ONE}/hito/$", views.set_milestone, name="agreement_milestone"),
    re_path(rf"{_ONE}/informar/$", views.report_agreement, name="report_agreement"),
    re_path(rf"{_ONE}/observar/$", views.observe_agreement, name="observe_agreement"),
    re_path(rf"{_ONE}/cerrar/$", views.settle_agreement, name="settle_agreement"),
    re_path(rf"{_ONE}/notas/(?P<note_id>{PUBLIC_ID})/corregir/$", views.correct_note, name="correct_note"),
]
