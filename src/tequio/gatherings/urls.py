"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.registration import urls as registration
from tequio.gatherings.tables import urls as tables
from tequio.gatherings.views import gatherings, lessons
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of, download_list

app_name = "gatherings"
_PLACE = r"^(?P<jurisdiction>[-\w]+)"
_ONE = rf"{_PLACE}/encuentros/(?P<public_id>{PUBLIC_ID})"
_LESSON = rf"{_PLACE}/aprendizajes/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(GATHERINGS),
    *addresses_of(LESSONS),
    re_path(
        rf"{_PLACE}/encuentros\.(?P<form>csv|json)$", download_list, {"listing": GATHERINGS}, name="gatherings_data"
    ),
    re_path(rf"{_PLACE}/aprendizajes\.(?P<form>csv|json)$", download_list, {"listing": LESSONS}, name="lessons_data"),
    path("<slug:jurisdiction>/encuentros/nuevo/", gatherings.create, name="create"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", gatherings.gathering, name="gathering"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", gatherings.text, name="text"),
    re_path(rf"{_ONE}/editar/$", gatherings.edit, name="edit"),
    re_path(rf"{_ONE}/eliminar/$", gatherings.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/informe/$", gatherings.report, name="report"),
    re_path(rf"{_ONE}/informe/retirar/$", gatherings.withdraw_report, name="withdraw_report"),
    re_path(rf"{_ONE}/informe\.pdf$", gatherings.download_report, name="report_pdf"),
    re_path(rf"{_ONE}/anunciar/$", gatherings.PAGES.publish, name="announce"),
    re_path(rf"{_ONE}/cancelar/$", gatherings.PAGES.withdraw, name="cancel"),
    path("<slug:jurisdiction>/aprendizajes/nuevo/", lessons.add_lesson, name="add_lesson"),
    re_path(rf"{_LESSON}/corregir/$", lessons.correct_lesson, name="correct_lesson"),
    re_path(rf"{_LESSON}/encargar/$", lessons.assign, name="assign"),
    re_path(rf"{_LESSON}/atender/$", lessons.settle, name="settle"),
    *registration.urlpatterns,
    *tables.urlpatterns,
]
