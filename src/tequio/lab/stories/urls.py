"""Addresses of stories, besides those of every work."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.lab.stories import views
from tequio.lab.vocab import ROUTE, WORK_ROUTE

_CLAIMS = rf"^(?P<jurisdiction>[-\w]+)/{ROUTE}/afirmaciones/(?P<public_id>{PUBLIC_ID})/$"

urlpatterns = [
    re_path(rf"{WORK_ROUTE}/recalcular/$", views.show_rerun, name="rerun_story"),
    re_path(rf"{WORK_ROUTE}/historia\.(?P<ending>html|pdf)$", views.download_story, name="story_file"),
    re_path(_CLAIMS, views.show_claims, name="claims"),
]
