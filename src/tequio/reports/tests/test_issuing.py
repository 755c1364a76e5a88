"""A published report…"""

from __future__ import annotations

import json
from datetime import datetime, timedelta
from hashlib import sha256
from io import BytesIO
from types import SimpleNamespace

import page
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from openpyxl import load_workbook

from tequio.files.models import File
from tequio.files.tests.makers import picture
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.plans.actions import withdraw_commitment
from tequio.plans.tests.worlds import milestone
from tequio.record import queries as record
from tequio.reports import actions
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.tests import worlds
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds as tracking
from tequio.web.excel import workbook_address
from tests.archival import find_faults

pytestmark = pytest.mark.slow


@pytest.fixture
def report(small: SimpleNamespace, at: datetime) -> Report:
    photo = SimpleUploadedFile("mesa.jpg", picture(size=(400, 300)))
    small.piece = tracking.hand_in(milestone(small.lab, "Inventario"), small.liaison, at, upload=photo)
    tracking.accept(small.piece, small.coordination, at)
    said = "Así fue: <b>#bien</b> {{ 7 }}.\n- Uno\n- Dos"
    return worlds.publish(small, worlds.write(small, worlds.begin(small, at, "small"), at, opening=said), at)


def version(report: Report, number: int, ending: str) -> str:
    return f"/nl/informes/{report.public_id}/version/{number}{ending}"


def test_is_the_text_that_the_record_cites_stamped_with_its_size(report: Report, client: Client) -> None:
    text = client.get(report.get_absolute_url().rstrip("/") + ".json").content
    fact = record.entries_of(report.urn).get().stated

    assert sha256(text).hexdigest() == fact.data["text"]
    size = record.feed().count() - 1
    assert (json.loads(text)["record_size"], json.loads(text)["data_on"]) == (size, "2023-06-12")
    stamp = f"Datos al 12 de junio de 2023, cuando el historial de cambios tenía {size} anotaciones."
    story, _summary, fold = client.get(report.get_absolute_url()).text.partition('class="explain verify"')
    assert ("Datos al 12 de junio de 2023." in story, stamp in story, stamp in fold) == (True, False, True)
    assert stamp in worlds.read_pdf(client.get(version(report, 1, ".pdf")).content)


@pytest.mark.postgres
def test_keeps_words_as_text_and_gaps_to_itself(report: Report, client: Client) -> None:
    shown, pdf = client.get(report.get_absolute_url()).text, client.get(version(report, 1, ".pdf")).content

    assert "&lt;b&gt;#bien&lt;/b&gt; {{ 7 }}." in shown
    assert '<a href="https://ejemplo.example/a?b=1&amp;c=2" rel="nofollow">' in shown
    assert '<a href="/nl/">' in shown
    assert "<b>#bien</b> {{ 7 }}." in worlds.read_pdf(pdf)
    assert "Falta la fotografía" not in shown + Edition.objects.get().text
    assert "Cierre" not in shown  # a chapter without words or data


def test_is_an_accessible_pdf_in_its_own_language_whoever_asks(report: Report, client: Client) -> None:
    pdf = client.get(version(report, 1, ".pdf")).content

    assert find_faults(pdf, page.ValidationProfile.PDF_UA_1) == []
    assert client.get(version(report, 1, ".pdf"), headers={"accept-language": "en"}).content == pdf


def test_loses_a_photograph_that_is_hidden_later(small: SimpleNamespace, report: Report, client: Client) -> None:
    address = small.piece.file.get_absolute_url()
    assert address in client.get(report.get_absolute_url()).text
    assert "Fuente: Unidad de Datos" in worlds.read_pdf(client.get(version(report, 1, ".pdf")).content)

    File.objects.update(is_private=True)

    assert address not in client.get(report.get_absolute_url()).text
    said = worlds.read_pdf(client.get(version(report, 1, ".pdf")).content)
    assert ("ya no es pública" in said, "Fuente:" in said) == (True, False)


def test_changes_only_by_a_version_with_its_reason(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    assert worlds.publish(small, report, at, "Otra vez.").version == 1
    actions.describe_report(report=report, details={"title": "Otro título"}, actor=small.coordination, at=at)
    worlds.write(small, report, at, opening="Corregido.")

    for address in ("/nl/informes/", report.get_absolute_url(), "/api/v1/reports"):
        shown = client.get(address).text
        assert (report.title in shown, "Otro título" in shown, "Corregido." in shown) == (True, False, False)
    with pytest.raises(Refused):
        worlds.publish(small, report, at)
    report = worlds.publish(small, report, at, "Había una errata.")

    assert "Había una errata." in client.get(report.get_absolute_url()).text
    earlier = client.get(version(report, 1, "/")).text
    assert ("Así fue" in earlier, "Hay una versión más nueva" in earlier) == (True, True)


def test_holds_nothing_that_the_site_tells_otherwise_by_then(
    small: SimpleNamespace, report: Report, at: datetime
) -> None:
    worlds.write(small, report, at, ending="Falta poco.")
    tracking.accept(tracking.hand_in(small.piece.milestone, small.liaison, at), small.coordination, at)

    with pytest.raises(Refused, match="Los datos cambiaron"):
        worlds.publish(small, report, at + timedelta(hours=1), "Más.")


@pytest.mark.postgres
def test_is_withdrawn_whole(small: SimpleNamespace, report: Report, client: Client, at: datetime) -> None:
    actions.WORKFLOW.withdraw(item=report, reason="Nombraba a una persona.", actor=small.coordination, at=at)

    shown = client.get(report.get_absolute_url()).text
    assert ("Nombraba a una persona." in shown, "Así fue" in shown) == (True, False)
    assert {client.get(version(report, 1, one)).status_code for one in (".pdf", ".json")} == {404}
    assert client.get(version(report, 1, "/")).url == report.get_absolute_url()
    assert (Edition.objects.count(), Draft.objects.count()) == (0, 0)


def test_leaves_the_public_with_its_commitment(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    withdraw_commitment(commitment=small.lab, reason="Error.", actor=small.coordination, at=at)

    assert {client.get(one).status_code for one in (report.get_absolute_url(), version(report, 1, ".pdf"))} == {404}
    assert report.title not in client.get("/nl/informes/").text + client.get("/api/v1/reports").text
    assert record.entries_of(report.urn).get().stated.data["under"] == small.lab.urn


@pytest.mark.postgres
def test_is_handed_in_as_evidence(small: SimpleNamespace, report: Report, client: Client, at: datetime) -> None:
    client.force_login(small.coordination.user)
    with clock.frozen(at):
        client.post(f"/nl/informes/{report.public_id}/evidencia/", {"milestone": small.piece.milestone.public_id})

    piece = Evidence.objects.latest("pk")
    assert (piece.title, piece.kind) == (report.title, "report")
    assert piece.file.original_id == sha256(client.get(version(report, 1, ".pdf")).content).hexdigest()


def test_is_reached_from_its_commitment(small: SimpleNamespace, report: Report, client: Client) -> None:
    assert report.get_absolute_url() in client.get(small.lab.get_absolute_url()).text


def test_is_listed_in_files_with_its_page_and_the_words_of_its_codes(
    small: SimpleNamespace, client: Client, at: datetime
) -> None:
    report = worlds.publish(small, worlds.begin(small, at), at)

    book = load_workbook(BytesIO(client.get(workbook_address("/nl/informes.csv")).content))
    row = dict(zip(*book.worksheets[0].values, strict=True))
    assert {"Informe final de un compromiso", "final", "Español", "es-mx"} <= set(row.values())
    assert row["Página"].endswith(report.get_absolute_url())


@pytest.mark.postgres
def test_says_why_in_place_of_a_link_that_leads_nowhere(small: SimpleNamespace, report: Report, client: Client) -> None:
    client.force_login(small.coordination.user)
    offer, begin = f"/nl/informes/{report.public_id}/evidencia/", "/nl/informes/nuevo/small/"
    pages = (report.get_absolute_url(), "/nl/informes/nuevo/")
    assert [link in client.get(page).text for link, page in zip((offer, begin), pages, strict=True)] == [True, True]

    small.plan.commitments.update(state="withdrawn")

    first, second = (client.get(one).text for one in pages)
    assert (offer in first, "No hay ningún paso" in first) == (False, True)
    assert (begin in second, "todavía no hay nada público" in second) == (False, True)
