"""Addresses of this subject."""

from __future__ import annotations

from django.urls import path

from tequio.observatory.country import views
from tequio.observatory.country.lists import TIES
from tequio.web.views.lists import addresses_of

_HERE = "<slug:jurisdiction>/observatorio"

urlpatterns = [
    path(f"{_HERE}/", views.show_country, name="country"),
    path(f"{_HERE}/pais.xlsx", views.download_country, name="country_xlsx"),
    path(f"{_HERE}/compromisos/", views.list_commitments, name="commitments"),
    path(f"{_HERE}/compromisos.csv", views.list_commitments, {"form": "csv"}, name="commitments_csv"),
    path(f"{_HERE}/compromisos.json", views.list_commitments, {"form": "json"}, name="commitments_json"),
    path(f"{_HERE}/compromisos/<slug:public_id>/", views.show_commitment, name="commitment"),
    path(f"{_HERE}/promesas-repetidas/", views.show_repeats, name="repeats"),
    path(f"{_HERE}/faltan/", views.show_absent, name="absent"),
    path(f"{_HERE}/faltan/<slug:key>/", views.show_invitation, name="absent_invitation"),
    *addresses_of(TIES),
]
