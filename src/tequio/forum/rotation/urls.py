"""Addresses of coordination in turns, and contact points."""

from __future__ import annotations

from django.urls import re_path

from tequio.forum.rotation import views
from tequio.forum.rotation.lists import ROTATIONS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_BODY = rf"^(?P<jurisdiction>[-\w]+)/organos/(?P<public_id>{PUBLIC_ID})"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/turnos/(?P<public_id>{PUBLIC_ID})"
_SEAT = rf"{_BODY}/contactos/(?P<seat_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(ROTATIONS),
    re_path(rf"{_BODY}/turnos/$", views.plan_rotation, name="plan_rotation"),
    re_path(rf"{_ONE}/$", views.show_rotation, name="rotation"),
    re_path(rf"{_ONE}\.(?P<shape>json|ics)$", views.download_rotation, name="rotation_file"),
    re_path(rf"{_ONE}/entregar/$", views.hand_over, name="hand_over"),
    re_path(rf"{_BODY}/contactos/$", views.show_contacts, name="contact_points"),
    re_path(rf"{_BODY}/contactos\.csv$", views.download_contacts, name="contact_points_csv"),
    re_path(rf"{_SEAT}/$", views.save_contact, name="name_contact_point"),
    re_path(rf"{_SEAT}/(?P<point_id>{PUBLIC_ID})/$", views.save_contact, name="change_contact_point"),
    re_path(rf"{_SEAT}/(?P<point_id>{PUBLIC_ID})/borrar/$", views.erase_contact, name="erase_contact_point"),
]
