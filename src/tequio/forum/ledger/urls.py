"""Addresses of attendance and Popolo."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.forum.ledger import views
from tequio.forum.ledger.lists import ATTENDANCE
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_BODY, _SEAT = (rf"^(?P<jurisdiction>[-\w]+)/{word}/(?P<public_id>{PUBLIC_ID})" for word in ("organos", "asientos"))

urlpatterns: list[URLPattern] = [
    *addresses_of(ATTENDANCE),
    re_path(rf"{_BODY}/asistencia/$", views.show_attendance, name="attendance"),
    re_path(rf"{_BODY}/popolo\.json$", views.download_popolo, name="popolo"),
    re_path(rf"{_SEAT}/faltas/(?P<session_id>{PUBLIC_ID})/$", views.justify_absence, name="justify_absence"),
]
