"""Addresses of data agreements."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.agreements.pacts.lists import PACTS, TEMPLATES
from tequio.agreements.pacts.views import course, proposing, wording
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_TEMPLATE = rf"^(?P<jurisdiction>[-\w]+)/formatos-de-convenio/(?P<public_id>{PUBLIC_ID})"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/convenios/(?P<public_id>{PUBLIC_ID})"
_PART, _KEY = rf"{_ONE}/(?P<kind>partes|conjuntos)", rf"(?P<key>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(TEMPLATES),
    path("<slug:jurisdiction>/formatos-de-convenio/redactar/", wording.word_template, name="word_template"),
    re_path(rf"{_TEMPLATE}/$", wording.show_template, name="pact_template"),
    re_path(rf"{_TEMPLATE}\.(?P<shape>json|pdf)$", wording.download_template, name="template_file"),
    re_path(rf"{_TEMPLATE}/aprobar/$", wording.approve_template, name="approve_template"),
    re_path(rf"{_TEMPLATE}/eliminar/$", wording.PAGES.delete, name="delete_template"),
    *addresses_of(PACTS),
    path("<slug:jurisdiction>/convenios/nuevo/", proposing.write_pact, name="propose_pact"),
    re_path(rf"{_ONE}/corregir/$", proposing.write_pact, name="change_pact"),
    re_path(rf"{_ONE}/modificar/$", proposing.amend_pact, name="amend_pact"),
    re_path(rf"{_ONE}/eliminar/$", course.PAGES.delete, name="delete_pact"),
    re_path(rf"{_PART}/agregar/$", proposing.write_part, name="add_part"),
    re_path(rf"{_PART}/{_KEY}/$", proposing.write_part, name="change_part"),
    re_path(rf"{_PART}/{_KEY}/quitar/$", proposing.remove_part, name="remove_part"),
    re_path(rf"{_ONE}/$", course.show_pact, name="pact"),
    re_path(rf"{_ONE}\.json$", course.download_pact_text, name="pact_text"),
    re_path(rf"{_ONE}/propuesta\.pdf$", course.download_proposal, name="proposal_pdf"),
    re_path(rf"{_ONE}/a-firma/$", course.send_pact, name="send_pact"),
    re_path(rf"{_ONE}/retirar-de-firma/$", course.recall_pact, name="recall_pact"),
    re_path(rf"{_ONE}/en-vigor/$", course.PAGES.publish, name="enact_pact"),
    re_path(rf"{_ONE}/terminar/$", course.end_pact, name="end_pact"),
    re_path(rf"{_ONE}/reanudar/$", course.resume_pact, name="resume_pact"),
    re_path(rf"{_ONE}/evidencia/$", course.offer_pact, name="offer_pact"),
    re_path(rf"{_ONE}/conjuntos/{_KEY}/vincular/$", course.link_promise, name="link_promise"),
]
