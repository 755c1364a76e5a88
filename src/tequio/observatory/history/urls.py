"""Addresses of this subject."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.observatory.history import views

_ALL = r"^(?P<jurisdiction>[-\w]+)/observatorio/fuentes"
_ONE = rf"{_ALL}/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    re_path(rf"{_ALL}/$", views.list_sources, name="sources"),
    re_path(rf"{_ALL}/nueva/$", views.bring_workbook, name="add_source"),
    re_path(rf"{_ONE}/$", views.show_source, name="source"),
    re_path(rf"{_ONE}/archivo/$", views.bring_workbook, name="source_file"),
    re_path(rf"{_ONE}/hoja/$", views.walk_import, {"step": "sheet"}, name="source_sheet"),
    re_path(rf"{_ONE}/columnas/$", views.walk_import, {"step": "columns"}, name="source_columns"),
    re_path(rf"{_ONE}/palabras/$", views.walk_import, {"step": "words"}, name="source_words"),
    re_path(rf"{_ONE}/revisar/$", views.walk_import, {"step": "preview"}, name="source_preview"),
    re_path(rf"{_ONE}/descartar/$", views.discard_workbook, name="discard_source_file"),
    re_path(rf"{_ONE}/editar/$", views.edit_source, name="edit_source"),
    re_path(rf"{_ONE}/retirar/$", views.turn_source, {"is_public": False}, name="withdraw_source"),
    re_path(rf"{_ONE}/publicar/$", views.turn_source, {"is_public": True}, name="republish_source"),
    re_path(rf"{_ONE}/eliminar/$", views.delete_source, name="delete_source"),
]
