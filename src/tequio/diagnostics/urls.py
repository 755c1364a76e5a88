"""Addresses of this room."""

from __future__ import annotations

from django.urls import re_path

from tequio.diagnostics.indices import urls as indices
from tequio.diagnostics.lists import DIAGNOSES, RECOMMENDATIONS
from tequio.diagnostics.needs import urls as needs
from tequio.diagnostics.requests import urls as requests
from tequio.diagnostics.views import answering, asking, briefs, reading, writing
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "diagnostics"
_ALL = r"^(?P<jurisdiction>[-\w]+)/diagnosticos/"
_ID = rf"(?P<public_id>{PUBLIC_ID})"
_ONE, _AREA, _ASKED = f"{_ALL}{_ID}", f"{_ALL}jurisdicciones/{_ID}", f"{_ALL}instituciones/{_ID}"
_BRIEF = rf"^(?P<jurisdiction>[-\w]+)/(?P<noun>indices|panorama|practicas-candidatas)/{_ID}"
_SHAPE = r"\.(?P<shape>csv|json|xlsx)$"

urlpatterns = [
    *requests.urlpatterns,
    *addresses_of(DIAGNOSES),
    *addresses_of(RECOMMENDATIONS),
    re_path(rf"{_ALL}nuevo/$", writing.draft_diagnosis, name="draft"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", reading.show_diagnosis, name="diagnosis"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", reading.download_text, name="text"),
    re_path(rf"{_ONE}/diagnostico\.pdf$", reading.download_report, name="report"),
    re_path(rf"{_ONE}/cifras{_SHAPE}", reading.download_figures, name="figures"),
    re_path(rf"{_ONE}/participacion{_SHAPE}", reading.download_recipients, name="participation"),
    re_path(rf"{_ONE}/preparar/$", writing.show_workbench, name="workbench"),
    re_path(rf"{_ONE}/corregir/$", writing.change_diagnosis, name="change"),
    re_path(rf"{_ONE}/eliminar/$", reading.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/retirar/$", reading.PAGES.withdraw, name="withdraw"),
    re_path(rf"{_ONE}/abrir/$", writing.open_diagnosis, name="open"),
    re_path(rf"{_ONE}/publicar/$", writing.publish_diagnosis, name="publish"),
    re_path(rf"{_ONE}/reabrir/$", writing.reopen_diagnosis, name="reopen"),
    re_path(rf"{_ONE}/temas/$", writing.name_topics, name="topics"),
    re_path(rf"{_ONE}/(?P<kind>jurisdicciones|notas|recomendaciones)/nueva/$", writing.add_part, name="add_part"),
    re_path(
        rf"{_ALL}(?P<kind>jurisdicciones|notas|recomendaciones)/{_ID}/corregir/$", writing.change_part, name="part"
    ),
    re_path(
        rf"{_ALL}(?P<kind>jurisdicciones|notas|recomendaciones)/{_ID}/quitar/$", writing.remove_part, name="remove"
    ),
    re_path(rf"{_AREA}/$", asking.show_area, name="area"),
    re_path(rf"{_AREA}/enlaces{_SHAPE}", asking.download_links, name="links"),
    re_path(rf"{_AREA}/agregar/$", asking.add_recipients, name="add_recipients"),
    re_path(rf"{_AREA}/activar/$", asking.activate_area, name="activate"),
    re_path(rf"{_AREA}/recordar/$", asking.remind_recipients, name="remind"),
    re_path(rf"{_ASKED}/corregir/$", asking.change_recipient, name="change_recipient"),
    re_path(rf"{_ASKED}/unir/$", asking.join_recipients, name="join_recipients"),
    re_path(rf"{_ASKED}/quitar/$", asking.remove_recipient, name="remove_recipient"),
    re_path(rf"{_ASKED}/responder/$", answering.answer_as_office, name="answer"),
    re_path(rf"{_ASKED}/papel/$", answering.type_paper, name="paper"),
    re_path(rf"{_ALL}enlace/(?P<token>[-.\w]{{1,80}})/$", answering.answer_by_link, name="answer_by_link"),
    re_path(rf"{_BRIEF}\.json$", briefs.download_brief_text, name="brief_text"),
    re_path(rf"{_BRIEF}/publicar/$", briefs.PAGES.publish, name="publish_brief"),
    re_path(rf"{_BRIEF}/retirar/$", briefs.PAGES.withdraw, name="withdraw_brief"),
    re_path(rf"{_BRIEF}/eliminar/$", briefs.PAGES.delete, name="delete_brief"),
    re_path(rf"{_BRIEF}/quitar/$", briefs.remove_brief, name="remove_brief"),
    *indices.urlpatterns,
    *needs.urlpatterns,
]
