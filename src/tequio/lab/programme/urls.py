"""Addresses of this subject; those that every work has are the room's."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.lab.programme.views import bookings, teams
from tequio.lab.vocab import ROUTE, WORK_ROUTE

_LAB = f"<slug:jurisdiction>/{ROUTE}"

urlpatterns = [
    path(f"{_LAB}/agenda/", bookings.show_agenda, name="agenda"),
    path(f"{_LAB}/reservaciones/", bookings.list_bookings, name="bookings"),
    path(f"{_LAB}/reservaciones/<slug:public_id>/cancelar/", bookings.cancel_booking, name="cancel_booking"),
    re_path(rf"{WORK_ROUTE}/reservar/$", bookings.book_space, name="book_space"),
    re_path(rf"{WORK_ROUTE}/enlace/$", bookings.set_link, name="space_link"),
    re_path(rf"{WORK_ROUTE}/integrantes/$", teams.show_roster, name="roster"),
    re_path(rf"{WORK_ROUTE}/unirme/$", teams.join_team, name="join_team"),
]
