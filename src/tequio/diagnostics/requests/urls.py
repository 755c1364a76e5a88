"""Addresses of requests for information."""

from __future__ import annotations

from django.urls import re_path

from tequio.diagnostics.requests.lists import REPORTS
from tequio.diagnostics.requests.views import reports, working
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ALL, _ID = r"^(?P<jurisdiction>[-\w]+)/solicitudes/", rf"(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(REPORTS),
    re_path(rf"{_ALL}preparar/$", working.show_workbench, name="request_workbench"),
    re_path(rf"{_ALL}importar/$", working.import_export, name="import_requests"),
    re_path(rf"{_ALL}importaciones/{_ID}/$", working.show_import, name="request_import"),
    re_path(rf"{_ALL}importaciones/{_ID}/columnas/$", working.match_columns, name="request_columns"),
    re_path(rf"{_ALL}importaciones/{_ID}/deshacer/$", working.undo_import, name="undo_requests"),
    re_path(rf"{_ALL}instituciones/$", working.decide_addressees, name="request_addressees"),
    re_path(rf"{_ALL}vocabulario/$", working.extend_vocabulary, name="request_vocabulary"),
    re_path(rf"{_ALL}sugerencias/$", working.dismiss_suggestion, name="request_suggestion"),
    re_path(rf"{_ALL}temas/nuevo/$", working.save_topic, name="add_request_topic"),
    re_path(rf"{_ALL}temas/{_ID}/$", working.save_topic, name="request_topic"),
    re_path(rf"{_ALL}temas/{_ID}/quitar/$", working.remove_topic, name="remove_request_topic"),
    re_path(rf"{_ALL}nuevo/$", reports.save_report, name="draft_request_report"),
    re_path(rf"{_ALL}{_ID}-(?P<slug>[-\w]*)/$", reports.show_report, name="request_report"),
    re_path(rf"{_ALL}{_ID}-(?P<slug>[-\w]*)\.json$", reports.download_text, name="request_text"),
    re_path(rf"{_ALL}{_ID}/(?P<table>temas|carga)\.(?P<shape>csv|json)$", reports.download_table, name="request_table"),
    re_path(rf"{_ALL}{_ID}/corregir/$", reports.save_report, name="change_request_report"),
    re_path(rf"{_ALL}{_ID}/personal/$", reports.set_staff, name="request_staff"),
    re_path(rf"{_ALL}{_ID}/publicar/$", reports.PAGES.publish, name="publish_request_report"),
    re_path(rf"{_ALL}{_ID}/retirar/$", reports.PAGES.withdraw, name="withdraw_request_report"),
    re_path(rf"{_ALL}{_ID}/eliminar/$", reports.PAGES.delete, name="delete_request_report"),
]
