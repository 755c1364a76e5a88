"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.questionnaires.exchange import urls as exchange
from tequio.questionnaires.keeping import urls as keeping
from tequio.questionnaires.lists import QUESTIONNAIRES
from tequio.questionnaires.results import urls as results
from tequio.questionnaires.views import answering, blank, conditions, editing, paper, settings, translating
from tequio.web.views.lists import addresses_of

app_name = "questionnaires"
_ALL = r"^(?P<jurisdiction>[-\w]+)/cuestionarios/"
_ONE = rf"{_ALL}(?P<public_id>{PUBLIC_ID})/"
_PART = r"(?P<kind>seccion|pregunta)/(?P<key>\d{1,18})/"
_LANGUAGE = r"traducir/(?P<code>[-A-Za-z0-9]{2,20})/"
_STATES = "publicar|nueva-version|cerrar|reabrir"  # the first, as it was released: `publish` answers it

urlpatterns = [
    *addresses_of(QUESTIONNAIRES),
    path("<slug:jurisdiction>/cuestionarios/nuevo/", editing.create, name="create"),
    path("<slug:jurisdiction>/cuestionarios/enlace/<slug:token>/", answering.answer_by_link, name="answer_by_link"),
    re_path(rf"{_ALL}respuestas/(?P<public_id>{PUBLIC_ID})/$", answering.answer, name="answer"),
    re_path(rf"{_ALL}respuestas/(?P<public_id>{PUBLIC_ID})/corregir/$", answering.correct, name="correct"),
    re_path(rf"{_ONE}$", answering.questionnaire, name="questionnaire"),
    re_path(rf"{_ONE}formulario/$", blank.blank, name="blank"),
    re_path(rf"{_ONE}responder/$", answering.start, name="start"),
    re_path(rf"{_ONE}papel/$", paper.type_in, name="paper"),
    re_path(rf"{_ALL}respuestas/(?P<public_id>{PUBLIC_ID})/deshacer/$", paper.take_back, name="take_back_sheet"),
    re_path(rf"{_ONE}ajustes/$", settings.change_settings, name="settings"),
    path("<slug:jurisdiction>/cuestionarios/reglas/", settings.change_rules, name="rules"),
    re_path(rf"{_ONE}editar/$", editing.edit, name="edit"),
    re_path(rf"{_ONE}eliminar/$", editing.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}publicar/$", editing.PAGES.publish, name="publish"),
    re_path(rf"{_ONE}vista-previa/$", blank.preview, name="preview"),
    re_path(rf"{_ONE}(?P<to>{_STATES})/$", editing.change_state, name="change_state"),
    re_path(rf"{_ONE}secciones/nueva/$", editing.section, name="add_section"),
    re_path(rf"{_ONE}secciones/(?P<section_id>\d{{1,18}})/$", editing.section, name="edit_section"),
    re_path(rf"{_ONE}secciones/(?P<section_id>\d{{1,18}})/nueva/$", editing.question, name="add_question"),
    re_path(rf"{_ONE}preguntas/(?P<question_id>\d{{1,18}})/$", editing.question, name="edit_question"),
    re_path(rf"{_ONE}preguntas/(?P<question_id>\d{{1,18}})/errata/$", editing.reword, name="reword"),
    re_path(rf"{_ONE}{_PART}quitar/$", editing.remove, name="remove"),
    re_path(rf"{_ONE}{_PART}mover/$", editing.move, name="move"),
    re_path(rf"{_ONE}{_PART}condicion/$", conditions.condition, name="condition"),
    re_path(rf"{_ONE}idiomas/nuevo/$", translating.add_language, name="add_language"),
    re_path(rf"{_ONE}{_LANGUAGE}$", translating.translate, name="translate"),
    re_path(rf"{_ONE}{_LANGUAGE}quitar/$", translating.remove_language, name="remove_language"),
    *keeping.urlpatterns,
    *results.urlpatterns,
    *exchange.urlpatterns,
]
