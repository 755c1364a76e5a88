"""Addresses of certificates. A code is a `token` too: it stays out of logs, and outlasts the part being used."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training.certificates.views import issuing, verifying
from tequio.training.vocab import PLACE_ROUTE, WORKSHOP_ROUTE

_ANY = rf"{PLACE_ROUTE}/constancias"
_ONE = rf"{WORKSHOP_ROUTE}/constancias/(?P<certificate>{PUBLIC_ID})"

urlpatterns = [
    re_path(rf"{_ANY}/$", verifying.ask_code, name="verify"),
    re_path(rf"{_ANY}/(?P<sha256>[0-9a-f]{{64}})\.json$", verifying.download_seals, name="seals"),
    re_path(rf"{_ANY}/(?P<token>[^/]+)/$", verifying.show_verdict, name="verdict"),
    re_path(rf"{_ANY}/mia/(?P<token>[^/]+)/$", verifying.show_own, name="own_certificate"),
    re_path(rf"{_ANY}/mia/(?P<token>[^/]+)/constancia\.pdf$", verifying.download_own, name="own_certificate_pdf"),
    re_path(rf"{WORKSHOP_ROUTE}/constancias/$", issuing.list_certificates, name="certificates"),
    re_path(rf"{WORKSHOP_ROUTE}/constancias\.zip$", issuing.download_sheets, name="certificates_zip"),
    re_path(rf"{_ONE}\.pdf$", issuing.download_sheet, name="certificate_pdf"),
    re_path(rf"{_ONE}/corregir/$", issuing.correct_name, name="correct_certificate"),
    re_path(rf"{_ONE}/revocar/$", issuing.revoke, name="revoke_certificate"),
]
