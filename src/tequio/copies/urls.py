"""Addresses of this room."""

from __future__ import annotations

from django.urls import path

from tequio.copies import views
from tequio.copies.lists import COPIES
from tequio.web.views.lists import addresses_of

_ONE = "<slug:jurisdiction>/copias/<slug:public_id>"

app_name = "copies"
urlpatterns = [
    *addresses_of(COPIES),
    path("<slug:jurisdiction>/copias/copias.warc.gz", views.download_place_warc, name="place_archive"),
    path(f"{_ONE}/", views.show_link_copy, name="copy"),
    path(f"{_ONE}/copia.warc.gz", views.download_warc, name="archive"),
    path(f"{_ONE}/copia.<slug:extension>", views.serve_content, name="content"),
    path(f"{_ONE}/decidir/", views.decide_copy, name="decide"),
    path(f"{_ONE}/reintentar/", views.retry_copy, name="retry"),
]
