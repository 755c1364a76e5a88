"""Addresses of what is signed."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.formalities.signing import views
from tequio.formalities.signing.lists import INSTRUMENTS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/firmas/(?P<public_id>{PUBLIC_ID})"
_LINE = rf"{_ONE}/(?P<number>[0-9]{{1,3}})"

urlpatterns: list[URLPattern] = [
    *addresses_of(INSTRUMENTS),
    re_path(rf"{_ONE}/$", views.show_instrument, name="instrument"),
    re_path(rf"{_ONE}\.json$", views.download_text, name="instrument_text"),
    re_path(rf"{_ONE}/original\.pdf$", views.download_pdf, name="instrument_pdf"),
    re_path(rf"{_ONE}/firmado\.pdf$", views.download_pdf, {"is_signed": True}, name="instrument_signed"),
    re_path(rf"{_ONE}/comprobar/$", views.check_copy, name="instrument_check"),
    re_path(rf"{_ONE}/en-papel/$", views.add_scan, name="instrument_scan"),
    re_path(rf"{_ONE}/en-papel/revisar/$", views.review_scan, name="instrument_review"),
    re_path(rf"{_ONE}/en-papel/descartar/$", views.discard_scan, name="instrument_discard"),
    re_path(rf"{_ONE}/corregir/$", views.correct_sheet, name="instrument_correct"),
    re_path(rf"{_ONE}/anular/$", views.void_instrument, name="instrument_void"),
    re_path(rf"{_LINE}/$", views.sign_here, name="sign"),
    re_path(rf"{_LINE}/efirma/$", views.sign_with_key, name="sign_key"),
    re_path(rf"{_LINE}/pdf-firmado/$", views.bring_signed, name="sign_elsewhere"),
    re_path(rf"{_LINE}/sin-firma/$", views.note_unsigned, name="sign_not"),
]
