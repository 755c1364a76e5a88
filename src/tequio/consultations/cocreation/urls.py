"""Addresses of what gatherings lead to."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.consultations.cocreation import views
from tequio.kit.ids import PUBLIC_ID

_ALL = r"^(?P<jurisdiction>[-\w]+)/consultas/cocreacion"
_ID = rf"(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_ALL}/compromisos/{_ID}/$", views.show_origins, name="gathering_origins"),
    re_path(rf"{_ALL}/mesas/{_ID}/compromiso/$", views.draft_from_table, name="draft_from_table"),
    re_path(rf"{_ALL}/encuentros/{_ID}/vincular/$", views.link_origin, name="link_origin"),
    re_path(rf"{_ALL}/encuentros/{_ID}/consulta/$", views.attach_gathering, name="attach_gathering"),
    re_path(rf"{_ALL}/vinculos/{_ID}/quitar/$", views.unlink_origin, name="unlink_origin"),
]
