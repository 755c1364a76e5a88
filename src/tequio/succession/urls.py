"""Addresses of this room."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.succession.lists import SUCCESSIONS
from tequio.succession.views import guiding, reading
from tequio.web.views.lists import addresses_of

app_name = "succession"
_ALL, _ID = r"^(?P<jurisdiction>[-\w]+)/sucesiones", rf"(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(SUCCESSIONS),
    re_path(rf"{_ALL}/nueva/$", guiding.choose_institution, name="choose_institution"),
    re_path(rf"{_ALL}/nueva/{_ID}/$", guiding.write_decree, name="draft"),
    re_path(rf"{_ALL}/{_ID}/$", reading.show_succession, name="succession"),
    re_path(rf"{_ALL}/{_ID}\.json$", reading.download_text, name="text"),
    re_path(rf"{_ALL}/{_ID}/traspasos\.csv$", reading.download_passed, name="passed_csv"),
    re_path(rf"{_ALL}/{_ID}/reparto/$", guiding.allot_holdings, name="allot"),
    re_path(rf"{_ALL}/{_ID}/revisar/$", guiding.review_succession, name="review"),
    re_path(rf"{_ALL}/{_ID}/corregir/$", guiding.correct_citation, name="correct"),
    re_path(rf"{_ALL}/{_ID}/cancelar/$", guiding.call_off, name="call_off"),
    re_path(rf"{_ALL}/{_ID}/eliminar/$", guiding.PAGES.delete, name="delete"),
]
