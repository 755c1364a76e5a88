"""Addresses of the secretary's page, and of the page that follows a session."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.forum.console import views
from tequio.kit.ids import PUBLIC_ID

_SESSION = rf"^(?P<jurisdiction>[-\w]+)/sesiones/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_SESSION}/conducir/$", views.run_session, name="console"),
    re_path(rf"{_SESSION}/conducir/acuerdos/(?P<agreement>{PUBLIC_ID})/$", views.reword_agreement, name="reword"),
    re_path(rf"{_SESSION}/conducir/pase-de-lista/$", views.correct_roll, name="roll"),
    re_path(rf"{_SESSION}/conducir/votaciones/(?P<vote>{PUBLIC_ID})/$", views.correct_vote, name="correct_vote"),
    re_path(rf"{_SESSION}/conducir/invitados/(?P<key>[-\w]+)/$", views.correct_guest, name="correct_guest"),
    re_path(rf"{_SESSION}/en-vivo/$", views.follow_session, name="live"),
    re_path(rf"{_SESSION}/en-vivo\.json$", views.tell_followers, name="pulse"),
]
