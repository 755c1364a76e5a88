"""Addresses of registration, the waiting list and check-in."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.gatherings.registration.views import door, visitors
from tequio.kit.ids import PUBLIC_ID

_ONE = rf"^(?P<jurisdiction>[-\w]+)/encuentros/(?P<public_id>{PUBLIC_ID})"
_PERSON = rf"{_ONE}/llegada/(?P<person_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    path("<slug:jurisdiction>/encuentros/mi-inscripcion/<str:token>/", visitors.show_ticket, name="ticket"),
    path(
        "<slug:jurisdiction>/encuentros/mi-inscripcion/<str:token>/corregir/", visitors.correct_own, name="correct_own"
    ),
    re_path(rf"{_ONE}/inscripcion/$", visitors.register, name="register"),
    re_path(rf"{_ONE}/inscripcion/(?P<token>[-.\w]+)/$", visitors.register_invited, name="register_invited"),
    re_path(rf"{_ONE}/calendario\.ics$", visitors.download_calendar, name="calendar"),
    re_path(rf"{_ONE}/lugares/$", door.offer_registration, name="seating"),
    re_path(rf"{_ONE}/llegada/$", door.show_door, name="door"),
    re_path(rf"{_ONE}/llegada/telefono/$", door.show_telephone, name="door_telephone"),
    re_path(rf"{_ONE}/llegada/notas/$", door.exchange_notes, name="door_notes"),
    re_path(rf"{_ONE}/llegada/sin-inscripcion/$", door.admit_walk_in, name="walk_in"),
    re_path(rf"{_ONE}/lista/$", door.print_list, name="door_list"),
    re_path(rf"{_ONE}/lista\.csv$", door.download_list, name="door_csv"),
    re_path(rf"{_ONE}/lista/borrar/$", door.erase_names, name="erase_names"),
    re_path(rf"{_PERSON}/$", door.check_in, name="check_in"),
    re_path(rf"{_PERSON}/deshacer/$", door.undo_check_in, name="undo_check_in"),
    re_path(rf"{_PERSON}/quitar/$", door.remove_person, name="remove_person"),
    re_path(rf"{_PERSON}/corregir/$", door.correct_person, name="correct_person"),
    re_path(rf"{_PERSON}/unir/(?P<other_id>{PUBLIC_ID})/$", door.judge_doubles, name="judge_doubles"),
]
