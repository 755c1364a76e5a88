"""Addresses of acts that are brought."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.forum.importing import views
from tequio.kit.ids import PUBLIC_ID

_BELOW = r"^(?P<jurisdiction>[-\w]+)/importar-actas"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_BELOW}/organo/(?P<public_id>{PUBLIC_ID})/$", views.bring_act, name="import_acts"),
    re_path(rf"{_BELOW}/(?P<public_id>{PUBLIC_ID})/$", views.review_import, name="review_import"),
    re_path(rf"{_BELOW}/(?P<public_id>{PUBLIC_ID})/descartar/$", views.discard_import, name="discard_import"),
]
