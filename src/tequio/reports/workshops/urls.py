"""Addresses of this subject."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.reports.workshops import views

_ONE = rf"^(?P<jurisdiction>[-\w]+)/informes/taller/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    re_path(rf"{_ONE}/$", views.write_report, name="workshop"),
    re_path(rf"{_ONE}/revisar/$", views.review_report, name="workshop_review"),
    re_path(rf"{_ONE}/borrador\.pdf$", views.download_preview, name="workshop_preview"),
    re_path(rf"{_ONE}/eliminar/$", views.discard_draft, name="workshop_discard"),
]
