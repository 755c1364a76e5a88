"""A story…"""

from __future__ import annotations

import json
import re
from datetime import datetime
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import page
import pikepdf
import pytest
from django.conf import settings
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from tequio.catalogue.actions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.tests import worlds as catalogue
from tequio.kit.policy import Refused
from tequio.lab import actions
from tequio.lab.charts.models import Chart
from tequio.lab.questions.models import Asking
from tequio.lab.stories.demo import tell_story
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries import pin_addresses
from tequio.lab.tests import worlds, worlds_maps
from tequio.lab.tests.worlds import browse
from tequio.lab.tests.worlds_stories import BY_PLACE, write_text
from tequio.web.problems import Unavailable
from tests.archival import find_faults

pytestmark = pytest.mark.django_db
NEW = "/nl/laboratorio/crear/historia/"
NEWER = "municipio,reportes\nMonterrey,400\nApodaca,75\nGuadalupe,130\nGarcía,90\n"
NUMBERS = "//a[@class='story-number']"
MARKED = """#panic("x") $a$ <script>b</script> 😀 [una *liga*](https://example.org) `c`\\
[ ](/a) [\u200b](/a) **&nbsp;**

#### Son [cifra 1]
#
> cita
> 3. uno
>    - # dos
>    -

|a||
|-|-|
|[cifra 2]|

solo|cabeza
-|-

---
```
```
>

"""


@pytest.fixture
def world(at: datetime, settings: Any) -> SimpleNamespace:
    settings.CACHES = settings.CACHES | {"pages": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    made = worlds.build(at)
    made.version, made.at, made.by = worlds.publish_data(made, at), at, {"actor": made.coordination, "at": at}
    made.claims = reverse("lab:claims", args=made.version.address[:2])
    return made


def publish(world: Any, text: str = "") -> Story:
    text = pin_addresses(text or write_text(world.version), world.jurisdiction)
    return worlds.publish(world, world.at, Story, world.citizen, title="Fugas", text=text)


def find(answer: Any, path: str) -> list[str]:
    found = html.fromstring(answer.text).xpath(path)
    return [one if isinstance(one, str) else " ".join(one.text_content().split()) for one in found]


def read(story: Story, tail: str = "", who: Any = None) -> Any:
    return browse(who).get(story.get_absolute_url() + tail)


def press(client: Any, address: str, shown: Any, **typed: str) -> Any:
    (form,) = html.fromstring(shown.text).find_class("story-editor")
    return client.post(address, dict(form.form_values()) | typed, follow=True)


def list_alts(pdf: bytes) -> str:
    with pikepdf.open(BytesIO(pdf)) as opened:
        return " ".join(str(one.get("/Alt", "")) for one in opened.objects if isinstance(one, pikepdf.Dictionary))


def test_is_written_by_choosing_and_pasting_and_ignores_what_becomes_of_its_chart(world: Any) -> None:
    chart = worlds.publish(world, world.at, Chart, title="Dónde", version=world.version, wish=BY_PLACE)
    client, pasted = browse(world.citizen), settings.BASE_URL + chart.get_absolute_url()

    chosen = {"saved": chart.get_absolute_url(), "sort": "cifra", "position": "5"}
    asked = press(client, NEW, client.get(NEW), text=f"Hubo  reportes.\r\n{pasted}", **chosen)
    (cell,) = find(asked, "//option[starts-with(., 'Guadalupe')]/@value")
    shown = press(client, NEW, asked, cell=cell)

    assert find(shown, "//div[@class='story']/p | //figcaption/strong") == ["Hubo 130 reportes.", "Dónde"]
    assert not Story.objects.exists()
    press(client, NEW, shown, title="Fugas")
    story = Story.objects.get()
    assert {read(story, tail).status_code for tail in ("", "recalcular/", "historia.pdf", "historia.html")} == {404}
    assert "130 reportes" not in find(browse().get(world.claims), "//main")[0]
    actions.WORKFLOW.publish(item=actions.send_work(work=story, actor=world.citizen, at=world.at), **world.by)
    before = find(read(story), "//div[@class='story']")

    actions.WORKFLOW.change(item=chart, values={"title": "Otra", "wish": "agrupar=tema"}, reason="Un error", **world.by)
    actions.WORKFLOW.withdraw(item=chart, reason="Un error", **world.by)

    assert find(read(story), "//div[@class='story']") == before
    assert find(read(story), f"{NUMBERS}/@href") == [Asking(world.version, BY_PLACE).get_absolute_url()]


@pytest.mark.postgres
def test_names_the_lines_to_mend_and_takes_no_draft_of_another(world: Any) -> None:
    client, text = browse(world.citizen), write_text(world.version)
    hidden = worlds.draft(world, world.at, Chart, title="Secreta", version=world.version, wish=BY_PLACE)

    wrong = client.post(NEW, {"title": "A", "text": text.replace("costo.", "no.").replace("muchos", "[cifra 9]")})

    assert [one[:8] for one in find(wrong, "//a[@data-line]")] == ["Línea 1:", "Línea 8:"]
    for address in (hidden.get_absolute_url(), "https://example.org/", "http://[", ""):
        refused = client.post(NEW, {"text": "Mis palabras", "address": address, "insert": "1"})
        assert (refused.status_code, find(refused, "//*[@name='text']")) == (422, ["Mis palabras"])
        assert "Secreta" not in refused.text
    with pytest.raises(Refused, match="cifra 1"):
        publish(world, text.replace("/v1/", "/v7/"))
    assert not Story.objects.exists()


@pytest.mark.slow
@pytest.mark.postgres
def test_is_run_again_by_anybody_and_corrected_by_its_author(world: Any) -> None:
    story, author = publish(world), browse(world.citizen)
    assert "recalcular/" not in read(story).text
    catalogue.publish(world, world.version.dataset, world.at, NEWER)

    again = read(story, "recalcular/")

    assert "recalcular/" in read(story).text
    assert find(again, "//del | //ins") == ["575", "695"]
    assert find(again, "//tr[th/@scope='row']")[:3] == [
        "Monterrey 350 400",
        "García no estaba 90",
        "Linares 20 ya no está",
    ]
    assert find(again, "//a[contains(@href, '#cifra-3')] | //main//form") == ["El costo total"]
    offered = find(read(story, "recalcular/", world.citizen), "//*[@name='actualizar']/@value")
    assert offered == ["cifra-1", "cifra-2", "grafica-1", "tabla-1"]
    editor = story.address("change_work") + "?actualizar=cifra-1&actualizar=cifra-2"
    press(author, editor, author.get(editor))
    assert find(read(story, who=world.coordination), "//del/text()") == story.text.splitlines()[-5:-3]
    assert find(read(story), NUMBERS) == ["575", "75", "73,151.50"]
    actions.WORKFLOW.publish(item=story, **world.by)
    assert find(read(story), NUMBERS) == ["695", "75", "73,151.50"]
    assert sorted(one.number for one in story.versions.all()) == [1, 2]


@pytest.mark.slow
@pytest.mark.postgres
def test_keeps_its_map_as_it_was_until_its_author_takes_newer_data(world: Any) -> None:
    version = worlds_maps.publish_neighbourhoods(world, world.at)
    made = worlds_maps.publish_map(world, world.at, version)
    story, staff = publish(world, made.get_absolute_url()), browse(world.coordination)
    (before,) = find(read(story), "//figure")

    actions.WORKFLOW.change(
        item=made, values={"layers": [made.layers[0] | {"title": "Otra"}]}, reason="Error", **world.by
    )
    newer = catalogue.publish(world, version.dataset, world.at, worlds_maps.write_neighbourhoods([("Olmo", "Sur", 9)]))

    assert find(read(story), "//figure") == [before]
    assert made.layers[0]["title"] in list_alts(read(story, "historia.pdf").content)
    old, new = find(read(story, "recalcular/"), "//figure")
    assert before == old != new
    editor = story.address("change_work") + "?actualizar=mapa-1"
    press(staff, editor, press(staff, editor, staff.get(editor), look="1"))
    assert (find(read(story), "//figure"), story.versions.get()) == ([new], newer)


@pytest.mark.slow
def test_is_found_from_its_dataset_down_to_the_sentence(world: Any) -> None:
    story = publish(world)

    claims = browse().get(world.claims)

    assert world.claims in browse().get(world.version.dataset.get_absolute_url()).text
    quoted = find(claims, "//a[@class='quoted']")
    assert quoted[:3] == [
        "Lo contó la Dra. Ejemplo: hubo 575 reportes.",
        "Solo en Apodaca hubo 75.",
        "Dónde se reporta",
    ]
    assert find(read(story), "//a[@class='quoted']") == quoted
    assert f"{story.get_absolute_url()}#cifra-2" in find(claims, "//@href")
    actions.WORKFLOW.withdraw(item=story, actor=world.citizen, at=world.at)
    assert "Apodaca" not in browse().get(world.claims).text
    assert read(story, "historia.html").status_code == 404


def test_leaves_as_one_file_and_as_an_accessible_pdf(world: Any) -> None:
    story = publish(world, MARKED + write_text(world.version))

    file, pdf = read(story, "historia.html"), read(story, "historia.pdf").content

    assert find(file, "//div[@class='story']") == find(read(story), "//div[@class='story']")
    assert find(file, "//script | //link | //@src | //@href[starts-with(., '/')]") == []
    assert file.text.count("url(") == file.text.count('url("data:') > 0
    assert find_faults(pdf, page.ValidationProfile.PDF_UA_1) == find_faults(pdf, page.ValidationProfile.PDF_A_2A) == []
    assert "Monterrey" in list_alts(pdf)


@pytest.mark.slow
@pytest.mark.postgres
def test_says_its_licence_its_origin_and_what_was_counted_wherever_it_goes(world: Any, monkeypatch: Any) -> None:
    first = publish(world)
    story = actions.WORKFLOW.draft(kind=Story, jurisdiction=world.jurisdiction, values={}, origin=first, **world.by)
    assert "Se publicará con licencia CC BY 4.0" in read(story, who=world.coordination).text
    actions.WORKFLOW.publish(item=story, **world.by)
    monkeypatch.setattr("tequio.lab.stories.exports.fill_template", lambda _template, paper: json.dumps(paper).encode())

    for said in (read(story, tail).text for tail in ("", "historia.html", "historia.pdf")):
        assert "https://creativecommons.org/licenses/by/4.0/" in said
        assert first.get_absolute_url() in said
        assert len(re.findall('(muted">|"asked": ")Suma de reportes por municipio', said)) == 2


@pytest.mark.slow
@pytest.mark.postgres
def test_each_round_of_its_review_is_a_new_sending(world: Any) -> None:
    story, staff = publish(world, "Uno."), browse(world.coordination)
    staff.defaults["HTTP_SEC_FETCH_MODE"] = "navigate"
    for text in ("Dos.", "Tres."):
        actions.WORKFLOW.change(item=story, values={"text": text}, reason="Un error", actor=world.citizen, at=world.at)
        (form,) = html.fromstring(staff.get(story.get_absolute_url()).text).xpath("//form[@class='buttons']")
        staff.post(form.action, dict(form.form_values(), step="publish"), follow=True)

        assert Story.objects.get().text == text


@pytest.mark.slow
@pytest.mark.parametrize("take_back", [withdraw_version, erase_version])
def test_loses_its_figures_everywhere_with_their_version(world: Any, take_back: Any) -> None:
    story = publish(world)
    catalogue.publish(world, world.version.dataset, world.at, NEWER)

    def find_figures() -> set[bool]:
        pages = [browse().get(world.claims), *(read(story, one) for one in ("", "historia.html", "recalcular/"))]
        said = [list_alts(read(story, "historia.pdf").content), *(find(one, "//main")[0] for one in pages)]
        return {"hubo 575" in one or "Linares" in one for one in said}

    assert find_figures() == {True}
    take_back(version=world.version, reason="Tenía un error", actor=world.liaison, at=world.at)
    assert find_figures() == {False}


@pytest.mark.slow
@pytest.mark.postgres
def test_of_ten_charts_costs_the_queries_of_one_and_asks_the_engine_once(world: Any, monkeypatch: Any) -> None:
    charts = [Asking(world.version, f"{BY_PLACE}&reportes.desde={n}").address("lab:make_chart") for n in range(10)]
    one, ten, unread = publish(world, charts[0]), publish(world, "\n".join(charts)), publish(world)
    reader, counts = browse(world.liaison), []
    for story in (one, one, ten):
        with CaptureQueriesContext(connection) as asked:
            reader.get(story.get_absolute_url())
        counts.append(len(asked))

    monkeypatch.setattr("tequio.lab.questions.queries.ask_version", Mock(side_effect=Unavailable("Ocupado", "")))

    assert counts[1] == counts[2]
    assert len(find(read(ten), "//figure")) == 10
    assert read(ten).wsgi_request.is_remembered
    assert "no-store" in read(unread)["Cache-Control"]
    assert read(unread, "historia.pdf").status_code == 503


@pytest.mark.slow
@pytest.mark.postgres
def test_of_the_demo_says_what_the_censuses_say(world: Any) -> None:
    demo = Path(__file__).parents[4] / "demo"
    data, stories = (json.loads((demo / one / "nuevo-leon.json").read_bytes()) for one in ("charts", "stories"))
    for told in (line[-1] for line in data if line[2] == "dataset"):
        dataset = catalogue.draft(world, world.at, title=told["title"])
        for version in told["versions"]:
            catalogue.publish(world, dataset, world.at, "\n".join(version["table"]))
    for *_line, told in stories:
        tell_story(world, told, world.by)

    first, second = Story.objects.order_by("pk")

    assert " ".join(find(read(first), NUMBERS)) == "3,098,736 2010 4,653,458 35 2010 24 28,014 256,970 Guadalupe"
    assert " ".join(find(read(first, "recalcular/"), "//ins")) == "2020 5,784,442 2020 20 471,523 Apodaca"
    assert " ".join(find(read(second), NUMBERS)) == "20,843 147,624 1,130,984 García 253,537 7,444 75 21"
    assert [len(find(read(one), "//figure")) for one in (first, second)] == [3, 3]
