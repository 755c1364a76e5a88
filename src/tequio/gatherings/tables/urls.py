"""Addresses of the tables of a gathering."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.gatherings.tables import views
from tequio.gatherings.tables.lists import TABLES
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_GATHERING = rf"^(?P<jurisdiction>[-\w]+)/encuentros/(?P<public_id>{PUBLIC_ID})"
_TABLE = rf"^(?P<jurisdiction>[-\w]+)/encuentros/mesas/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(TABLES),
    re_path(rf"{_GATHERING}/mesas/$", views.consolidate_tables, name="consolidated"),
    re_path(rf"{_GATHERING}/mesas/nueva/$", views.add_table, name="add_table"),
    re_path(rf"{_TABLE}/$", views.show_table, name="table"),
    re_path(rf"{_TABLE}\.json$", views.download_table, name="table_text"),
    re_path(rf"{_TABLE}/editar/$", views.edit_table, name="edit_table"),
    re_path(rf"{_TABLE}/publicar/$", views.publish_table, name="publish_table"),
    re_path(rf"{_TABLE}/quitar/$", views.remove_table, name="remove_table"),
]
