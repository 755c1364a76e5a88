"""People's words in a report may be shaped and have pictures, on its page, in its files, and back from them."""

from __future__ import annotations

import json
from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.files import actions as files
from tequio.files.models import File
from tequio.kit.policy import Refused
from tequio.paper.richtext import strip_markup
from tequio.paper.tests.reports import SHAPED, take_photo
from tequio.reports import actions
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries.documents import is_news
from tequio.reports.tests import worlds
from tequio.reports.tests.test_returning import bring, confirm, retype, words_of

TEXT = "\n".join(line for line in SHAPED.text.split("\n") if not line.startswith("!["))
SAID = {"text": "Un pozo", "credit": "Foto: Archivo", "consent": "nobody", "checked": "on"}
PLAIN = "# 1 *sin* formato^[sic]"


@pytest.fixture
def report(small: SimpleNamespace, client: Client, at: datetime) -> Report:
    """Its opening has every shape, and below its second line a picture that came through the form."""
    client.force_login(small.coordination.user)
    report = worlds.begin(small, at, "small")
    picture = {f"picture-{part}": said for part, said in (SAID | {"line": "2"}).items()}
    upload = SimpleUploadedFile("pozo.jpg", take_photo((300, 200)))
    assert _save(client, report, text=TEXT, picture=upload, **picture).status_code == 302
    return Report.objects.get(pk=report.pk)


def _save(client: Client, report: Report, **sent: Any) -> Any:
    address = _address_of(report)
    form = html.fromstring(client.get(address).text).xpath("//main//form")[0]
    return client.post(address, dict(form.form_values()) | sent)


def _address_of(report: Report) -> str:
    return reverse("reports:passage", args=["nl", report.public_id, "opening"])


def _read_page(client: Client, address: str) -> Any:
    return html.fromstring(client.get(address, follow=True).text).xpath("//main")[0]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_picture_is_public_only_while_its_report_is(small: SimpleNamespace, report: Report, at: datetime) -> None:
    file, visitor = File.objects.get(owner=report.urn), Client()
    assert words_of(report)["opening"].split("\n")[2] == f'![Un pozo]({file.public_id} "Foto: Archivo")'
    assert visitor.head(file.get_absolute_url()).status_code == 404

    report = worlds.publish(small, report, at)
    shown = _read_page(visitor, report.get_absolute_url())
    assert shown.xpath(".//figure/img/@src") == [file.get_absolute_url()]
    assert (len(shown.xpath(".//ol[@class='footnotes']/li")), shown.xpath(".//h3/text()")[0]) == (2, "El servicio")
    assert visitor.head(file.get_absolute_url()).status_code == 200
    assert json.loads(Edition.objects.get().text)["parts"][0]["pictures"] == {file.public_id: file.public_copy_id}
    printed = worlds.read_pdf(visitor.get(f"{Edition.objects.get().get_absolute_url()[:-1]}.pdf").content)
    assert all(words in printed for words in ("Todas las casas", "Salvo en sequía", "Foto: Archivo"))

    actions.WORKFLOW.withdraw(item=report, reason="Tenía un error.", erase=False, actor=small.coordination, at=at)
    assert visitor.head(file.get_absolute_url()).status_code == 404
    actions.WORKFLOW.erase(item=report, actor=small.coordination, at=at)
    assert not File.objects.filter(owner=report.urn).exists()


def test_a_picture_that_turns_private_leaves_the_version_and_stops_the_next(
    small: SimpleNamespace, report: Report, at: datetime
) -> None:
    report, file = worlds.publish(small, report, at), File.objects.get(owner=report.urn)
    files.review_scans(file=file, shows_personal_data=True, actor=small.coordination, at=at)

    shown = _read_page(Client(), report.get_absolute_url())
    assert (shown.xpath(".//figure"), "una imagen que no es pública" in shown.text_content()) == ([], True)
    with pytest.raises(Refused, match="Un pozo"):
        worlds.publish(small, worlds.write(small, report, at, ending="Fin."), at, "Otra.")


def test_another_report_cannot_name_it(small: SimpleNamespace, report: Report, at: datetime) -> None:
    with pytest.raises(Refused, match="Un pozo"):
        worlds.write(small, worlds.begin(small, at, "small"), at, opening=words_of(report)["opening"])
    assert words_of(worlds.begin(small, at, "small", like=report))["opening"] == TEXT


def test_what_is_no_picture_is_refused_and_the_text_stays_in_its_box(report: Report, client: Client) -> None:
    before, said = words_of(report), {f"picture-{part}": said for part, said in SAID.items()}
    answer = _save(client, report, text="Otro texto.", picture=SimpleUploadedFile("a.jpg", b"<svg/>"), **said)

    assert html.fromstring(answer.text).xpath("//textarea")[0].text.strip() == "Otro texto."
    assert (answer.status_code, words_of(report), File.objects.filter(owner=report.urn).count()) == (422, before, 1)


@pytest.mark.slow
def test_older_words_keep_their_meaning_and_their_version(small: SimpleNamespace, client: Client, at: datetime) -> None:
    client.force_login(small.coordination.user)
    report = worlds.begin(small, at, "small")
    older = {"text": PLAIN, "heading": "Apertura", "figures": {}, "revision": 1, "before": "", "earlier": []}
    Draft.objects.filter(report=report).update(words={"opening": older})
    report = worlds.publish(small, Report.objects.get(pk=report.pk), at)

    edition = Edition.objects.get()
    assert set(edition.document["parts"][0]) == {"key", "heading", "level", "blocks", "words"}
    assert edition.document["parts"][0]["words"] == PLAIN
    assert PLAIN in _read_page(client, report.get_absolute_url()).xpath(".//p/text()")
    assert "El archivo no cambia ningún texto" in bring(client, report, worlds.draft_file(report, "docx")).text
    typed = _read_page(client, _address_of(report)).xpath(".//textarea")[0].text
    _save(client, report, text=typed)
    assert not is_news(Draft.objects.get(report=report), edition)
    _save(client, report, text=f"{typed}\n**Más**")
    assert PLAIN in _read_page(client, report.draft_url).xpath(".//p/text()")


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["docx", "odt"])
def test_an_untouched_file_changes_nothing(report: Report, client: Client, shape: str) -> None:
    shown = bring(client, report, worlds.draft_file(report, shape)).text

    assert "El archivo no cambia ningún texto" in shown
    assert not html.fromstring(shown).xpath("//main//div[@class='notice warning']")


@pytest.mark.slow
def test_a_change_in_word_keeps_every_shape_around_it(report: Report, client: Client) -> None:
    before = words_of(report)["opening"]
    confirm(client, bring(client, report, retype(worlds.draft_file(report, "docx"), {"Falta uno.": "Faltan *dos*."})))

    expected = before.replace("Falta uno.", r"Faltan \*dos\*.").replace("/artículo", "/art%C3%ADculo")
    assert (words_of(report)["opening"], File.objects.filter(owner=report.urn).count()) == (expected, 1)


@pytest.mark.slow
@pytest.mark.parametrize("consent", ["given", "left-out"])
def test_a_picture_that_was_added_in_word_is_asked_about(report: Report, client: Client, consent: str) -> None:
    document = docx.Document(BytesIO(worlds.draft_file(report, "docx")))
    last = next(one for one in document.paragraphs if one.text == "Falta uno.")
    last.insert_paragraph_before().add_run().add_picture(BytesIO(take_photo((200, 300), "PNG")))
    last.add_run(" Urge.").bold = True
    document.save(held := BytesIO())
    before = words_of(report)

    asked = confirm(client, bring(client, report, held.getvalue()))
    assert (asked.status_code, words_of(report)) == (422, before)
    form = html.fromstring(asked.text).xpath("//main//form")[0]
    said = {f"picture-0-0-{part}": said for part, said in (SAID | {"text": "La obra", "consent": consent}).items()}
    client.post(form.action, dict(form.form_values()) | said)

    added = File.objects.filter(owner=report.urn, title="La obra", consent="given", is_private=False)
    lines = [f'![La obra]({one.public_id} "Foto: Archivo")' for one in added]
    assert len(lines) == (consent == "given")
    assert words_of(report)["opening"].endswith("\n".join(["### *Pozos*", *lines, "Falta uno. **Urge.**"]))


def test_a_program_writes_plain_words_unless_it_says_otherwise(
    small: SimpleNamespace, report: Report, at: datetime
) -> None:
    by = {"report": report, "actor": small.coordination, "at": at}
    actions.write_passage(key="opening", text="# Un *asterisco*", **by)
    actions.take_passages(passages={"ending": ("Otro *asterisco*", "", "")}, **by)

    said = words_of(report)
    assert [strip_markup(said[key]) for key in ("opening", "ending")] == ["# Un *asterisco*", "Otro *asterisco*"]
