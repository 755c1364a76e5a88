"""Addresses of seating."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training.seating import views
from tequio.training.vocab import WORKSHOP_ROUTE

urlpatterns: list[URLPattern] = [
    re_path(rf"{WORKSHOP_ROUTE}/mesas/$", views.show_seats, name="seats"),
    re_path(rf"{WORKSHOP_ROUTE}/mesas\.csv$", views.download_seats, name="seats_csv"),
    re_path(rf"{WORKSHOP_ROUTE}/mesas/formar/$", views.arrange_tables, name="arrange_tables"),
    re_path(rf"{WORKSHOP_ROUTE}/mesas/completar/$", views.seat_latecomers, name="seat_latecomers"),
    re_path(rf"{WORKSHOP_ROUTE}/mesas/(?P<person_id>{PUBLIC_ID})/$", views.move_person, name="move_person"),
]
