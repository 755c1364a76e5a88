"""Addresses of indicator formats."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.kit.ids import PUBLIC_ID
from tequio.tracking.formats.views import filled, formats
from tequio.tracking.views.asked import route_page

_FORMAT = rf"formatos/(?P<format_id>{PUBLIC_ID})/"
_FILLED = rf"formatos/(?P<filled_id>{PUBLIC_ID})/"
_PIECE = rf"{_FILLED}evidencia/(?P<piece_id>{PUBLIC_ID})/"
urlpatterns: list[URLPattern] = [
    route_page("planes", formats.formats, "formats", "formatos/"),
    route_page("planes", formats.create, "create_format", "formatos/nuevo/"),
    route_page("planes", formats.adopt, "adopt_formats", "formatos/de-documentos/"),
    route_page("planes", formats.format, "format", _FORMAT),
    route_page("planes", formats.PAGES.delete, "delete_format", f"{_FORMAT}eliminar/"),
    route_page("planes", formats.word, "word_format", rf"{_FORMAT}eje/(?P<axis_id>{PUBLIC_ID})/"),
    route_page("planes", formats.propose, "propose_format", f"{_FORMAT}proponer/"),
    route_page("planes", formats.observations, "observations", f"{_FORMAT}observaciones/"),
    route_page("planes", formats.observations_csv, "observations_csv", rf"{_FORMAT}observaciones\.csv"),
    route_page("planes", formats.approve, "approve_format", f"{_FORMAT}aprobar/"),
    route_page("planes", formats.ask, "ask_format", f"{_FORMAT}pedir/"),
    route_page("planes", filled.compare, "compare_formats", f"{_FORMAT}comparar/"),
    route_page("planes", filled.compare, "compare_formats_table", rf"{_FORMAT}comparar\.(?P<form>csv|json|xlsx)"),
    route_page("compromisos", filled.filled_formats, "filled_formats", "formatos/"),
    route_page("compromisos", filled.filled_format, "filled_format", _FILLED),
    route_page("compromisos", filled.fill, "fill_format", f"{_FILLED}llenar/"),
    route_page("compromisos", filled.prove, "prove_indicator", f"{_FILLED}evidencia/"),
    route_page("compromisos", filled.review, "review_indicator", f"{_PIECE}revisar/"),
    route_page("compromisos", filled.undo_review, "undo_indicator_review", f"{_PIECE}deshacer-revision/"),
    route_page("compromisos", filled.correct, "correct_format", f"{_FILLED}corregir/"),
    route_page("compromisos", filled.withdraw, "withdraw_proof", f"{_PIECE}retirar/"),
    route_page("compromisos", filled.resubmit, "resubmit_proof", f"{_PIECE}entregar-de-nuevo/"),
]
