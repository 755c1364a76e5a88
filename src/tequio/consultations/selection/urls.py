"""Addresses of selection committees and of dossiers."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.selection import views
from tequio.kit.ids import PUBLIC_ID

_PLACE, _ID = r"^(?P<jurisdiction>[-\w]+)", rf"(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    path(
        "<slug:jurisdiction>/propuestas/enlace/<str:token>/expediente/",
        views.write_own_dossier,
        name="write_own_dossier",
    ),
    re_path(rf"{_PLACE}/consultas/{_ID}/comite/$", views.seat_committee, name="seat_committee"),
    re_path(rf"{_PLACE}/comites/{_ID}/$", views.show_committee, name="committee"),
    re_path(rf"{_PLACE}/comites/{_ID}\.json$", views.download_committee, name="committee_text"),
    re_path(rf"{_PLACE}/comites/{_ID}/dictamen\.csv$", views.download_ranking, name="committee_csv"),
    re_path(rf"{_PLACE}/comites/{_ID}/dictaminar/$", views.publish_ruling, name="publish_ruling"),
    re_path(rf"{_PLACE}/propuestas/{_ID}/expediente/$", views.show_dossier, name="dossier"),
    re_path(rf"{_PLACE}/propuestas/{_ID}/documentar/$", views.write_dossier, name="write_dossier"),
]
