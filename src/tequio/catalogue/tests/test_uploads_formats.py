"""A transparency format is published in few clicks, beginning with its file; sheets of one table are joined by one."""

from __future__ import annotations

from html.parser import HTMLParser
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_uploads_report import AT, check, post, read_page, world
from tequio.catalogue.tests.worlds_checking import check_here
from tequio.catalogue.uploads.models import Upload
from tequio.tables.tests.books import DESCRIPTION, make_format, make_trip, write_sheets

__all__ = ["world"]
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


class Page(HTMLParser):
    """The links of a page by their words; and by the words of its button, each form's address and what it sends."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.links: dict[str, str] = {}
        self.forms: dict[str, tuple[str, dict[str, str]]] = {}
        self.tag, self.said, self.action, self.select = "", {}, "", ""
        self.values: dict[str, str] = {}
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, Any]]) -> None:
        self.tag, self.said = tag, (said := dict(attrs))
        if tag == "form":
            self.action, self.values = said.get("action", ""), {}
        elif tag == "select":
            self.select = said["name"]
        elif tag == "option" and "selected" in said:
            self.values[self.select] = said["value"]
        elif tag == "input" and "name" in said and (said["type"] not in ("radio", "checkbox") or "checked" in said):
            self.values[said["name"]] = said.get("value", "")

    def handle_data(self, data: str) -> None:
        if self.tag == "a":
            self.links[data.strip()] = self.said["href"]
        elif self.tag == "textarea":
            self.values[self.said["name"]] = data.strip()
        elif self.tag == "button":
            own = {self.said["name"]: self.said["value"]} if "name" in self.said else {}
            self.forms[data.strip()] = (self.action, self.values | own)
        self.tag = ""


class Official:
    """Somebody who types nothing, and whose clicks are counted: links, buttons, and each box or file that she picks."""

    def __init__(self, client: Any, url: str) -> None:
        self.client, self.url, self.clicks = client, url, 0

    def follow(self, words: str) -> None:
        self.url, self.clicks = Page(self.client.get(self.url).text).links[words], self.clicks + 1

    def press(self, words: str, **picked: Any) -> None:
        action, values = Page(self.client.get(self.url).text).forms[words]
        self.url, self.clicks = self.client.post(action or self.url, values | picked).url, self.clicks + 1 + len(picked)
        check_here(Upload.objects.latest("pk"), AT)


def test_a_format_goes_from_the_catalogue_to_published_in_at_most_eight_clicks(world: Any, tmp_path: Path) -> None:
    sheets = make_format([make_trip(7, 900, 1)], [[7, "Hotel", 600], [7, "Comida", 300]], [[1, "Ana", "Pech", "Mujer"]])
    file = SimpleUploadedFile("F09_2.ods", write_sheets(tmp_path / "x", sheets, "ods").read_bytes())
    official = Official(world.client, reverse("catalogue:datasets", args=["nl"]))

    official.follow("Publicar un archivo")
    official.press("Subir y revisar", file=file)
    assert "Hidden" not in read_page(world, Upload.objects.get())
    official.press("Aplicar y revisar otra vez", names_officials="on")
    official.press("Publicar esta versión")

    dataset = Dataset.objects.get(current__number=1)
    assert (official.url, official.clicks) == (dataset.get_absolute_url(), 6)
    assert (dataset.title, dataset.description, dataset.unit) == ("Gastos: Viáticos", DESCRIPTION, "Tesorería")
    assert (dataset.frequency, dataset.by_sex, dataset.keywords) == ("quarterly", "yes", ["SIPOT", "F09"])
    assert dataset.current.rows == 2


@pytest.mark.soak
def test_any_other_file_waits_for_its_description(world: Any) -> None:
    file = SimpleUploadedFile("solicitudes_2023.csv", worlds.REQUESTS.encode())
    world.client.post(reverse("catalogue:begin", args=["nl"]), {"file": file})
    upload = check_here(Upload.objects.get(), AT)
    _action, values = Page(read_page(world, upload)).forms["Publicar esta versión"]

    refused = post(world, upload, **values)

    assert (values["title"], refused.status_code) == ("solicitudes 2023", 422)
    assert set(refused.context["describing"].errors) == {"description", "theme", "unit", "frequency", "by_sex"}
    assert not Dataset.objects.exclude(current=None)


def test_one_button_joins_the_sheets_and_findings_name_theirs(world: Any, tmp_path: Path) -> None:
    sheets = {"Enero": [["Obra", "Monto"], ["Pozo", 1], ["Barda", 2]], "Febrero": [["Monto", "Obra"], [4, "CamiÃ³n"]]}
    upload = check(world, write_sheets(tmp_path / "x", sheets).read_bytes())
    assert " --" not in read_page(world, upload)

    Official(world.client, upload.get_absolute_url()).press("Unir las hojas en una tabla")

    upload.refresh_from_db()
    assert (upload.version.rows, upload.report["columns"], upload.losses) == (3, ["Hoja", "Obra", "Monto"], [])
    assert 'Febrero, <b class="num">2</b>' in read_page(world, upload)
