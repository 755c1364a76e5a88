"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.clarity import urls as clarity
from tequio.consultations.cocreation import urls as cocreation
from tequio.consultations.deliveries import urls as deliveries
from tequio.consultations.lists import CONSULTATIONS, TURNOUT, UNANSWERED
from tequio.consultations.priorities import urls as priorities
from tequio.consultations.proposals import urls as proposals
from tequio.consultations.selection import urls as selection
from tequio.consultations.views import calls, reading, results
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "consultations"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/consultas/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    path("<slug:jurisdiction>/consultas/", reading.list_calls, name="consultations"),
    *addresses_of(CONSULTATIONS)[1:],
    *addresses_of(TURNOUT),
    *addresses_of(UNANSWERED),
    path("<slug:jurisdiction>/consultas/nueva/", calls.draft_call, name="draft"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", reading.show_call, name="consultation"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", reading.download_text, name="text"),
    re_path(rf"{_ONE}/corregir/$", calls.change_call, name="change"),
    re_path(rf"{_ONE}/eliminar/$", calls.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/publicar/$", calls.PAGES.publish, name="publish"),
    re_path(rf"{_ONE}/retirar/$", calls.PAGES.withdraw, name="withdraw"),
    re_path(rf"{_ONE}/ampliar/$", calls.extend_call, name="extend"),
    re_path(rf"{_ONE}/primer-dia/$", calls.correct_first_day, name="first_day"),
    re_path(rf"{_ONE}/cerrar/$", calls.close_call, name="close"),
    re_path(rf"{_ONE}/informe/$", reading.show_report, name="report"),
    re_path(rf"{_ONE}/necesidades\.csv$", reading.download_needs, name="needs_csv"),
    re_path(rf"{_ONE}/citas\.csv$", reading.download_quotations, name="quotations_csv"),
    re_path(rf"{_ONE}/resultados/$", results.show_workbench, name="workbench"),
    re_path(rf"{_ONE}/resultados/conclusiones/$", results.write_conclusions, name="conclusions"),
    re_path(rf"{_ONE}/resultados/publicar/$", results.publish_results, name="publish_results"),
    re_path(rf"{_ONE}/clasificar/$", results.code_answers, name="code"),
    re_path(rf"{_ONE}/necesidades/nueva/$", results.edit_need, name="add_need"),
    re_path(rf"{_ONE}/necesidades/contar/$", results.count_options, name="count_options"),
    re_path(rf"{_ONE}/necesidades/(?P<need_id>{PUBLIC_ID})/$", results.edit_need, name="edit_need"),
    re_path(rf"{_ONE}/necesidades/(?P<need_id>{PUBLIC_ID})/quitar/$", results.remove_need, name="remove_need"),
    re_path(rf"{_ONE}/citas/(?P<key>\d{{1,18}})/$", results.quote_answer, name="quote"),
    re_path(rf"{_ONE}/citas/(?P<key>\d{{1,18}})/quitar/$", results.remove_quotation, name="remove_quotation"),
    *cocreation.urlpatterns,
    *priorities.urlpatterns,
    *selection.urlpatterns,
    *proposals.urlpatterns,
    *clarity.urlpatterns,
    *deliveries.urlpatterns,
]
