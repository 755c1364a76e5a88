"""Addresses of acts."""

from __future__ import annotations

from django.urls import re_path

from tequio.forum.acts.lists import ACTS
from tequio.forum.acts.views import editing, reading, writing
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/actas/(?P<public_id>{PUBLIC_ID})"
_ADDENDUM = rf"{_ONE}/adendas/(?P<number>[1-9][0-9]?[0-9]?)"

urlpatterns = [
    *addresses_of(ACTS),
    re_path(rf"{_ONE}/$", reading.show_act, name="act"),
    re_path(rf"{_ONE}\.pdf$", reading.download_pdf, name="act_pdf"),
    re_path(rf"{_ONE}\.json$", reading.download_text, name="act_text"),
    re_path(rf"{_ONE}\.zip$", reading.download_package, name="act_package"),
    re_path(rf"{_ONE}/con-anexos\.pdf$", reading.download_bound, name="act_bound"),
    re_path(rf"{_ONE}/lectura/$", reading.show_aloud, name="act_reading"),
    re_path(rf"{_ONE}/redactar/$", writing.write_act, name="write_act"),
    re_path(rf"{_ONE}\.docx$", editing.download_docx, name="act_docx"),
    re_path(rf"{_ONE}/subir-texto/$", editing.bring_docx, name="bring_act"),
    re_path(rf"{_ONE}/subir-texto/tomar/$", editing.take_narrative, name="take_act"),
    re_path(rf"{_ONE}/imagen/$", editing.add_picture, name="act_picture"),
    re_path(rf"{_ONE}/fundamento/$", writing.write_grounds, name="act_grounds"),
    re_path(rf"{_ONE}/restaurar/$", writing.restore_act, name="restore_act"),
    re_path(rf"{_ONE}/hoja-de-firmas/$", writing.adjust_sheet, name="act_sheet"),
    re_path(rf"{_ONE}/publicar/$", writing.freeze_act, name="freeze_act"),
    re_path(rf"{_ONE}/en-papel/$", writing.keep_paper_act, name="paper_act"),
    re_path(rf"{_ONE}/en-papel/reemplazar/$", writing.replace_paper_act, name="replace_paper"),
    re_path(rf"{_ONE}/adendas/nueva/$", writing.add_addendum, name="add_addendum"),
    re_path(rf"{_ADDENDUM}\.pdf$", reading.download_pdf, name="addendum_pdf"),
    re_path(rf"{_ADDENDUM}\.json$", reading.download_text, name="addendum_text"),
]
