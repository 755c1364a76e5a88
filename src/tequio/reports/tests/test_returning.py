"""A report that comes back as a file…"""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from lxml import html

from tequio.paper.word import write_docx
from tequio.paper.writing import Paper
from tequio.reports.models import Draft, Report
from tequio.reports.tests import worlds


@pytest.fixture
def report(small: SimpleNamespace, client: Client, at: datetime) -> Report:
    client.force_login(small.coordination.user)
    return worlds.write(small, worlds.begin(small, at, "small"), at, opening="Así empezó.", ending="Así acabó.")


def retype(file: bytes, changes: dict[str, str]) -> bytes:
    document = docx.Document(BytesIO(file))
    for paragraph in document.element.body.xpath(".//w:p"):
        runs = paragraph.xpath(".//w:t")
        if typed := changes.get("".join(one.text for one in runs)):
            for one in runs:
                one.text = typed if one is runs[-1] else ""
    document.save(held := BytesIO())
    return held.getvalue()


def bring(client: Client, report: Report, file: bytes) -> Any:
    sent = {"file": SimpleUploadedFile("informe.docx", file)}
    return client.post(f"/nl/informes/{report.public_id}/traer/", sent, follow=True)


def confirm(client: Client, shown: Any) -> Any:
    form = html.fromstring(shown.text).xpath("//main//form")[0]
    return client.post(form.action, dict(form.form_values()), follow=True)


def words_of(report: Report) -> dict[str, str]:
    return {key: one["text"] for key, one in Draft.objects.get(report=report).words.items()}


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["docx", "odt"])
def test_untouched_changes_nothing(report: Report, client: Client, shape: str) -> None:
    shown = bring(client, report, worlds.draft_file(report, shape)).text

    assert "El archivo no cambia ningún texto" in shown
    assert not html.fromstring(shown).xpath("//main//div[@class='notice warning']")


@pytest.mark.slow
def test_gives_its_words_and_never_its_figures(report: Report, client: Client) -> None:
    file = retype(worlds.draft_file(report, "docx"), {"Así empezó.": "Empezó en enero.", "1000": "9999"})

    shown = bring(client, report, file)
    assert ("fuera de tus textos" in shown.text, "9999" in shown.text) == (True, True)
    assert words_of(report)["opening"] == "Así empezó."
    confirm(client, shown)

    assert words_of(report) == {"opening": "Empezó en enero.", "ending": "Así acabó."}
    assert "9999" not in worlds.read_pdf(worlds.draft_file(report))


@pytest.mark.slow
def test_undoes_nothing_that_was_written_here_meanwhile(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    file = retype(worlds.draft_file(report, "docx"), {"Así empezó.": "De prensa."})
    worlds.write(small, report, at, opening="Del sitio.", ending="También del sitio.")

    shown = bring(client, report, file)
    assert ("También cambió aquí" in shown.text, "Así acabó." in shown.text) == (True, False)
    confirm(client, shown)

    assert words_of(report) == {"opening": "Del sitio.", "ending": "También del sitio."}


@pytest.mark.slow
def test_is_taken_whole_or_not_at_all(small: SimpleNamespace, report: Report, client: Client, at: datetime) -> None:
    file = retype(worlds.draft_file(report, "docx"), {"Así empezó.": "Uno.", "Así acabó.": "Dos."})
    shown = bring(client, report, file)
    worlds.write(small, report, at, ending="Más rápido.")

    assert "Otra persona cambió «Cierre»" in confirm(client, shown).text
    assert words_of(report) == {"opening": "Así empezó.", "ending": "Más rápido."}


def test_is_refused_with_the_cause(small: SimpleNamespace, report: Report, client: Client, at: datetime) -> None:
    for file, cause in (
        (worlds.draft_file(worlds.begin(small, at, "small"), "docx"), "es de otro informe"),
        (write_docx(Paper("Carta", "es-MX", "2023-06-12")), "no salió de aquí"),
        (worlds.draft_file(report, "pdf"), "PDF"),
    ):
        assert cause in html.fromstring(bring(client, report, file).text).get_element_by_id("errors").text_content()
