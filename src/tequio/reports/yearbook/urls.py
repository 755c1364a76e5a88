"""Addresses of this subject."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.reports.yearbook import views

urlpatterns: list[URLPattern] = [
    path("<slug:jurisdiction>/anuario/", views.years, name="years"),
    re_path(r"^(?P<jurisdiction>[-\w]+)/anuario/(?P<number>[0-9]{4})/$", views.year, name="year"),
    re_path(r"^(?P<jurisdiction>[-\w]+)/anuario/(?P<number>[0-9]{4})\.csv$", views.download_year, name="year_csv"),
]
