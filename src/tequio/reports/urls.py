"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.reports.lists import REPORTS
from tequio.reports.partnership import urls as partnership
from tequio.reports.proofs import urls as proofs
from tequio.reports.views import beginning, issuing, reading, returning, writing
from tequio.reports.workshops import urls as workshops
from tequio.reports.yearbook import urls as yearbook
from tequio.web.views.lists import addresses_of

app_name = "reports"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/informes/(?P<public_id>{PUBLIC_ID})"
_VERSION = rf"{_ONE}/version/(?P<number>[1-9][0-9]{{0,3}})"

urlpatterns = [
    *addresses_of(REPORTS),
    path("<slug:jurisdiction>/informes/nuevo/", beginning.choose_kind, name="choose"),
    path("<slug:jurisdiction>/informes/nuevo/<slug:kind>/", beginning.begin_report, name="begin"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", reading.show_report, name="report"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", reading.download_text, name="text"),
    re_path(rf"{_VERSION}/$", reading.show_version, name="version"),
    re_path(rf"{_VERSION}\.(?P<shape>pdf|docx|odt|json)$", reading.download_version, name="version_file"),
    re_path(rf"{_ONE}/borrador/$", writing.show_draft, name="draft"),
    re_path(rf"{_ONE}/borrador\.(?P<shape>pdf|docx|odt)$", writing.download_draft, name="draft_file"),
    re_path(rf"{_ONE}/datos/$", writing.renew_data, name="renew"),
    re_path(rf"{_ONE}/texto/(?P<key>[^/]+)/$", writing.write_passage, name="passage"),
    re_path(rf"{_ONE}/portada/$", beginning.describe_report, name="describe"),
    re_path(rf"{_ONE}/capitulos/$", beginning.arrange_chapters, name="chapters"),
    re_path(rf"{_ONE}/fotografias/$", beginning.lay_out_report, name="layout"),
    re_path(rf"{_ONE}/traer/$", returning.bring_file, name="bring"),
    re_path(rf"{_ONE}/traer/guardar/$", returning.take_passages, name="take"),
    re_path(rf"{_ONE}/publicar/$", issuing.publish_report, name="publish"),
    re_path(rf"{_ONE}/retirar/$", issuing.PAGES.withdraw, name="withdraw"),
    re_path(rf"{_ONE}/eliminar/$", issuing.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/evidencia/$", issuing.offer_report, name="offer"),
    *partnership.urlpatterns,
    *proofs.urlpatterns,
    *workshops.urlpatterns,
    *yearbook.urlpatterns,
]
