"""Addresses of this room: where documents are written, and those of its subjects."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.drafting.exchange import urls as exchange
from tequio.drafting.exercises import urls as exercises
from tequio.drafting.groups import urls as groups
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.margins import urls as margins
from tequio.drafting.views import clarity, consolidating, documents, issuing, writing
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "drafting"
_ALL = r"^(?P<jurisdiction>[-\w]+)/documentos"
_ONE = rf"{_ALL}/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(DOCUMENTS),
    path("<slug:jurisdiction>/documentos/nuevo/", documents.begin_document, name="begin"),
    re_path(rf"{_ALL}/desde-mesas/(?P<public_id>{PUBLIC_ID})/$", consolidating.begin_from_tables, name="from_tables"),
    re_path(rf"{_ONE}\.json$", documents.download_details, name="details_json"),
    re_path(rf"{_ONE}/mesa/$", documents.show_workbench, name="workbench"),
    re_path(rf"{_ONE}/datos/$", documents.change_details, name="details"),
    re_path(rf"{_ONE}/eliminar/$", documents.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/editar/$", writing.edit_text, name="edit"),
    re_path(rf"{_ONE}/editar/parrafos/$", writing.show_working_copy, name="working_copy"),
    re_path(rf"{_ONE}/editar/parrafos/(?P<anchor>{PUBLIC_ID})/$", writing.edit_paragraph, name="edit_paragraph"),
    re_path(rf"{_ONE}/descartar/$", writing.discard_changes, name="discard"),
    re_path(rf"{_ONE}/emitir/$", issuing.issue_draft, name="issue"),
    re_path(rf"{_ONE}/version-final/$", issuing.issue_final, name="issue_final"),
    re_path(rf"{_ONE}/fase/revision/$", issuing.open_phase, {"phase": "review"}, name="open_review"),
    re_path(rf"{_ONE}/fase/grupos/$", issuing.open_phase, {"phase": "focus-group"}, name="open_focus"),
    re_path(rf"{_ONE}/fase/acortar/$", issuing.shorten_phase, name="shorten"),
    re_path(rf"{_ONE}/fase/cerrar/$", issuing.close_comments, name="close"),
    re_path(rf"{_ONE}/borradores/$", issuing.list_drafts, name="drafts"),
    re_path(rf"{_ONE}/borradores/(?P<number>\d{{1,4}})\.json$", issuing.download_draft, name="draft_json"),
    re_path(rf"{_ONE}/borradores/(?P<number>\d{{1,4}})/retirar/$", issuing.PAGES.withdraw, name="withdraw"),
    re_path(rf"{_ONE}/borradores/(?P<number>\d{{1,4}})/lenguaje-claro/$", clarity.report_clarity, name="draft_clarity"),
    *margins.urlpatterns,
    *groups.urlpatterns,
    *exercises.urlpatterns,
    *exchange.urlpatterns,
]
