"""Addresses of this room: public texts, and the private pages where they are written."""

from __future__ import annotations

from typing import Any

from django.urls import URLPattern, path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.plans.views import (
    amendments,
    beside,
    deleting,
    documents,
    folder,
    originals,
    papers,
    plain,
    plans,
    pointing,
    reporting,
    reviews,
    roadmap,
    sections,
    shares,
    sheet,
    texts,
    tree,
    workshop,
)

app_name = "plans"
_PLACE = r"^(?P<jurisdiction>[-\w]+)"
_PIECE = r"editar/sin-lugar/(?P<pk>\d+)"
_NODE = r"(?P<kind>objetivo|grupo|accion|hito)"


def _public_path(kind: str, tail: str, view: Any, name: str) -> URLPattern:
    """Build a public address: the id is for ever, the slug may change."""
    pattern = re_path(rf"{_PLACE}/{kind}/(?P<public_id>{PUBLIC_ID})-(?P<slug>[-\w]*){tail}$", view, name=name)
    assert isinstance(pattern, URLPattern)  # noqa: S101 - a view makes a pattern, an include would make a resolver
    return pattern


def _private_path(kind: str, tail: str, view: Any, name: str) -> URLPattern:
    """Build the address of a page where something is written: its id is enough."""
    pattern = re_path(rf"{_PLACE}/{kind}/(?P<public_id>{PUBLIC_ID})/{tail}$", view, name=name)
    assert isinstance(pattern, URLPattern)  # noqa: S101
    return pattern


urlpatterns: list[URLPattern] = [
    _public_path("compromisos", "/ficha/", sheet.sheet, "sheet"),
    _public_path("compromisos", r"/ficha\.pdf", papers.form_pdf, "form_pdf"),
    _public_path("compromisos", r"/ficha\.docx", papers.form_docx, "form_docx"),
    _public_path("compromisos", r"/ficha-para-firma\.docx", papers.signing_docx, "signing_docx"),
    _public_path("compromisos", r"/resumen\.pdf", papers.summary_pdf, "summary_pdf"),
    _public_path("planes", r"/plan\.pdf", papers.plan_pdf, "plan_pdf"),
    _public_path("planes", r"/plan\.xlsx", papers.plan_xlsx, "plan_xlsx"),
    _public_path("compromisos", "/versiones/", sheet.versions, "versions"),
    _public_path("compromisos", r"/versiones/(?P<number>\d{1,6})/", sheet.version, "version"),
    _public_path("compromisos", "/modificaciones/", amendments.amendments, "amendments"),
    _public_path("compromisos", r"\.json", texts.commitment_json, "commitment_json"),
    _public_path("compromisos", "/borrador/", reviews.review, "review"),
    _public_path("planes", "/borrador/", reviews.plan_review, "plan_review"),
    _public_path("planes", r"\.json", texts.plan_json, "plan_json"),
    path("diccionario/", texts.dictionary, name="dictionary"),
    path("diccionario.csv", texts.dictionary_csv, name="dictionary_csv"),
    re_path(r"^textos/(?P<sha256>[0-9a-f]{64})\.json$", texts.text, name="text"),
    path("<slug:jurisdiction>/planes/nuevo/", plans.open_plan, name="open_plan"),
    path("<slug:jurisdiction>/planes/revision/", reviews.review_rules, name="review_rules"),
    path("<slug:jurisdiction>/planes/fichas/", plain.form_rules, name="form_rules"),
    path("<slug:jurisdiction>/planes/modificaciones/", amendments.amendment_rule, name="amendment_rule"),
    _private_path("planes", "revision/", reviews.open_plan_review, "open_plan_review"),
    _private_path("compromisos", "revision/", reviews.open_review, "open_review"),
    _private_path("revisiones", "prolongar/", reviews.extend_review, "extend_review"),
    _private_path("revisiones", "acortar/", reviews.shorten_review, "shorten_review"),
    _private_path("revisiones", "retirar/", reviews.withdraw_review, "withdraw_review"),
    _private_path("planes", "editar/", plans.edit_plan, "edit_plan"),
    _private_path("planes", "publicar/", plans.publish_plan, "publish_plan"),
    _private_path("planes", "retirar/", plans.withdraw_plan, "withdraw_plan"),
    _private_path("planes", "informacion-hasta/", reporting.close_reporting, "close_reporting"),
    _private_path("planes", "original/", originals.show_original, "original"),
    _private_path("planes", "original/quitar/", originals.detach_original, "detach_original"),
    _private_path("planes", "eliminar/", deleting.delete_plan, "delete_plan"),
    _private_path("planes", "compromiso-nuevo/", plans.draft_commitment, "draft_commitment"),
    _private_path("compromisos", "editar/", workshop.edit_commitment, "edit_commitment"),
    _private_path("compromisos", "publicar/", workshop.publish_commitment, "publish_commitment"),
    _private_path("compromisos", "retirar/", workshop.withdraw_commitment, "withdraw_commitment"),
    _private_path("compromisos", f"modificar/(?P<kind>{'|'.join(amendments.KINDS)})/", amendments.amend, "amend"),
    _private_path("compromisos/modificaciones", "aplicar/", amendments.enact_amendment, "enact_amendment"),
    _private_path("compromisos/modificaciones", "retirar/", amendments.withdraw_amendment, "withdraw_amendment"),
    _private_path("compromisos", "eliminar/", deleting.delete_draft, "delete_draft"),
    _private_path("compromisos", r"limite/(?P<key>[a-z_]+)/", workshop.accept_limit, "accept_limit"),
    _private_path("compromisos", "editar/autor/", plans.change_author, "change_author"),
    _private_path("compromisos", "editar/partes/", shares.edit_shares, "edit_shares"),
    _private_path("compromisos", "editar/hoja-de-ruta/", roadmap.edit_roadmap, "edit_roadmap"),
    _private_path("compromisos", "editar/entregables/", roadmap.edit_deliverables, "edit_deliverables"),
    _private_path("compromisos", "editar/hitos/metas/", shares.add_goals, "add_goals"),
    _private_path("compromisos", "editar/hitos/", tree.tree, "tree"),
    _private_path("compromisos", f"editar/hitos/{_NODE}/nuevo/", tree.add_node, "add_node"),
    _private_path("compromisos", f"editar/hitos/{_NODE}/orden/", tree.reorder_tree, "reorder_tree"),
    _private_path("compromisos", rf"editar/hitos/{_NODE}/(?P<pk>\d+)/", tree.edit_node, "edit_node"),
    _private_path("compromisos", rf"editar/hitos/{_NODE}/(?P<pk>\d+)/quitar/", tree.remove_node, "remove_node"),
    _private_path("compromisos", rf"{_PIECE}/colocar/", beside.place_leftover, "place_leftover"),
    _private_path("compromisos", rf"{_PIECE}/apartar/", beside.set_leftover_aside, "set_leftover_aside"),
    _private_path("compromisos", rf"{_PIECE}/volver/", beside.return_leftover, "return_leftover"),
    _private_path("compromisos", r"editar/(?P<key>[a-z_]+)/", sections.edit_section, "edit_section"),
    path("<slug:jurisdiction>/importar/", documents.documents, name="import"),
    path("<slug:jurisdiction>/importar/todos/", folder.import_all, name="import_all"),
    path("<slug:jurisdiction>/importar/plantilla.xlsx", documents.matrix_template, name="matrix_template"),
    _private_path("importar", "", documents.preview, "preview"),
    _private_path("importar", "senalar/", pointing.point, "point"),
    _private_path("importar", r"senalar/(?P<paragraph>[0-9]{1,7})/", pointing.retype, "retype"),
    _private_path("importar", r"pagina-(?P<number>[0-9]{1,5})\.png", pointing.page_picture, "page_picture"),
    _private_path("importar", "descartar/", documents.drop_document, "drop_document"),
    _private_path("importar", "deshacer/", documents.undo_import, "undo_import"),
]
