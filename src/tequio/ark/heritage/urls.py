"""Addresses of this subject."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.ark.heritage import views
from tequio.kit.ids import PUBLIC_ID

urlpatterns = [
    path("<slug:jurisdiction>/continuidad/", views.show_continuation, name="continuation"),
    re_path(rf"^(?P<jurisdiction>[-\w]+)/continuidad/(?P<public_id>{PUBLIC_ID})/$", views.show_relic, name="relic"),
]
