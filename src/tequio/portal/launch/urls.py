"""Addresses of the guided launch."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.portal.launch import views

_PLAN = rf"^(?P<jurisdiction>[-\w]+)/planes/(?P<public_id>{PUBLIC_ID})/puesta-en-marcha/"

urlpatterns = [
    re_path(f"{_PLAN}$", views.resume_launch, name="launch"),
    re_path(f"{_PLAN}instituciones/$", views.review_institutions, name="launch_institutions"),
    re_path(f"{_PLAN}avance/$", views.note_progress, name="launch_progress"),
    re_path(f"{_PLAN}seguimiento/$", views.choose_rules, name="launch_rules"),
    re_path(f"{_PLAN}personas/$", views.invite_team, name="launch_people"),
    re_path(f"{_PLAN}publicar/$", views.preview_and_publish, name="launch_publish"),
    path("<slug:jurisdiction>/ajustes/alianza/", views.change_membership, name="membership"),
]
