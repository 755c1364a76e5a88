"""Anybody makes, shares and saves a chart by choosing, and it is drawn once."""

from __future__ import annotations

import json
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import pytest
from django.db import connection
from django.db.models import prefetch_related_objects
from django.test.utils import CaptureQueriesContext
from django.urls import URLPattern, resolve, reverse
from lxml import html
from PIL import Image

from tequio.catalogue import actions as catalogue
from tequio.catalogue.erasure.actions import erase_version
from tequio.lab import actions, urls
from tequio.lab.charts.demo import tell_chart
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries import draw_charts, draw_figure, figures
from tequio.lab.charts.vocab import FILES
from tequio.lab.plots.vocab import Kind
from tequio.lab.queries import published_works
from tequio.lab.questions.models import Asking
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import browse

pytestmark = pytest.mark.django_db

SUMS = "agrupar=municipio&medir=reportes.suma"
GALLERY = "/nl/laboratorio/graficas/"
CENSUS = "anio,zona,habitantes\n2010,Norte,50\n2010,Sur,70\n2020,Norte,60\n2020,Sur,90\n"


@pytest.fixture
def world(at: datetime) -> Any:
    made = worlds.build(at)
    made.version = worlds.publish_data(made, at)
    made.maker = reverse("lab:make_chart", args=made.version.address)
    return made


def read(address: str, who: Any = None) -> Any:
    answer = browse(who).get(address, follow=True)
    assert answer.status_code == 200
    return html.fromstring(answer.text)


def cells(page: Any) -> list[str]:
    return list(page.xpath("//figure//td/text()"))


def link(page: Any, text: str) -> str:
    return str(page.xpath("//main//a[normalize-space()=$text]/@href", text=text)[0])


def make(world: Any, at: datetime, text: str) -> str:
    return reverse("lab:make_chart", args=worlds.publish_data(world, at, text, title="Otra").address)


def publish(world: Any, at: datetime) -> Chart:
    return worlds.publish(world, at, Chart, title="Dónde", version=world.version, wish=SUMS, shape="barras")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "title"),
    [
        (worlds.REPORTS, "Suma de costo por municipio"),
        ("fecha,reportes\n2023-01-15,3\n2023-02-15,8\n", "Suma de reportes por mes de fecha"),
        (CENSUS, "Suma de habitantes por anio"),
        ("folio,tema,edad\n1,Agua,30\n2,Agua,41\n3,Luz,52\n", "Número de filas por tema"),
        ("zona,tasa\nNorte,1.5\nSur,2.5\n", "Promedio de tasa por zona"),
    ],
    ids=["places", "days", "years", "records", "rates"],
)
def test_a_good_chart_is_there_before_anything_is_chosen(world: Any, at: datetime, text: str, title: str) -> None:
    page = read(make(world, at, text))

    assert page.findtext(".//h1") == title
    assert page.xpath("//figure//svg")
    assert all(one in page.find(".//figure").text_content() for one in ("Otra", "versión 1", "CC BY", str(at.year)))


def test_its_form_keeps_every_filter_of_the_address(world: Any) -> None:
    filters = "municipio.es=Monterrey&municipio.es=Linares&reportes.desde=10&buscar=fugas&fecha.en=2023"
    page = read(f"{world.maker}?{SUMS}&{filters}&tipo=puntos")
    again = read(f"{world.maker}?{urlencode(page.find('.//main//form').form_values())}")

    assert cells(page) == cells(again) == ["Monterrey", "270", "Linares", "12"]
    assert again.xpath("//main//a[@aria-current]/text()") == ["Puntos"]


@pytest.mark.slow
@pytest.mark.one_database
def test_each_choice_that_it_offers_is_answered_and_stays_chosen(world: Any, at: datetime) -> None:
    rows = ["2023-01-05 10:30:00,sí,items,-1.5,", '2024-02-01 08:00:00,no,"<a&b>",0,', ",,,,"] * 2
    maker = make(world, at, "\n".join(["cuándo,¿urge?,tipo,saldo $,nada", *rows, "2024-02-01 09:00:00,,,,"]))
    lists = read(maker).xpath("//main//select")
    offered = {(one.name, value) for one in lists for value in one.value_options if value}

    assert len(offered) > 15
    for choice in sorted(offered):
        assert choice in read(f"{maker}?{urlencode([choice])}").find(".//main//form").form_values()


@pytest.mark.slow
def test_it_says_what_could_mislead(world: Any, at: datetime) -> None:
    maker = f"{make(world, at, CENSUS)}?agrupar=zona&medir=habitantes.suma"

    assert "varios años" in read(maker).text_content()
    assert "sumando los años" in read(maker).findtext(".//h1")
    assert "varios años" not in read(f"{maker}&anio.es=2020").text_content()
    assert read(f"{world.maker}?{SUMS}&filas=2").findtext(".//h1").endswith("los 2 mayores")
    assert len(cells(read(f"{world.maker}?{SUMS}&agrupar=tema&filas=2"))) == 8 * 3
    assert browse().get(f"{world.maker}?{SUMS}&nada.es=1").status_code == 400


@pytest.mark.slow
@pytest.mark.parametrize("query", ["tema.es=Fugas&tema.es=calumnia", "tema.contiene=calumnia", "buscar=calumnia"])
def test_words_of_an_address_reach_no_title_nor_picture(world: Any, query: str) -> None:
    page = read(f"{world.maker}?{SUMS}&{query}")

    assert "calumnia" not in str(page.xpath("//title/text() | //h1/text() | //meta[@name='description']/@content"))
    assert "calumnia" not in browse().get(f"{world.maker}grafica.svg?{SUMS}&{query}").text


@pytest.mark.slow
def test_sql_is_drawn_as_text_and_says_that_nobody_reviewed_it(world: Any) -> None:
    query = urlencode({"sql": """SELECT '<b>' || tema AS "=1", sum(reportes) n FROM data GROUP BY 1 ORDER BY 2"""})
    page = read(f"{world.maker}?{query}")

    assert cells(page) == ["<b>Baches", "178", "<b>Fugas", "397"]
    assert "tarjeta" not in page.xpath("//meta[@property='og:image']/@content")[0]
    assert browse().get(f"{world.maker}grafica.csv?{query}").text.startswith("\ufeff'=1")
    for name in ("", "grafica.svg", "grafica.html"):
        assert "Nadie revisó" in browse().get(f"{world.maker}{name}?{query}").text


def test_it_leaves_as_picture_table_and_frame_with_its_source(world: Any) -> None:
    page, client = read(f"{world.maker}?{SUMS}"), browse()
    card = client.get(page.xpath("//meta[@property='og:image']/@content")[0])
    frame = client.get(html.fromstring(page.xpath("//details//code/text()")[0]).get("src"))
    drawing = client.get(link(page, "Descargar la imagen (SVG)"))

    assert Image.open(BytesIO(card.content)).size == (1200, 630)
    assert Image.open(BytesIO(client.get(link(page, "Descargar la imagen (PNG)")).content)).width == 1200
    assert "Monterrey,350" in client.get(link(page, "Descargar la tabla (CSV)")).text
    assert all("versión 1" in one.text and "350" in one.text for one in (frame, drawing))
    for said in ("creativecommons.org/licenses/by/4.0", f"por municipio · {world.version.dataset.title}</title>"):
        assert all(said in one.text for one in (frame, drawing))
    assert page.findtext(".//figure/p").startswith("Monterrey tiene la cifra más alta: 350.")
    assert (
        client.get(link(page, "Descargar la imagen (SVG)"), headers={"if-none-match": drawing["ETag"]}).status_code
        == 304
    )
    assert {"frame-ancestors *", "script-src 'none'"} <= set(frame["Content-Security-Policy"].split("; "))
    assert "X-Frame-Options" not in frame
    assert not client.cookies


@pytest.mark.postgres
def test_a_team_saves_it_with_a_reflection_changes_it_and_finds_it_in_the_gallery(world: Any, at: datetime) -> None:
    client, said = browse(world.citizen), {"title": "Fugas", "reflection": "Falta el sur.", "credit": "Mesa 3"}
    saving = link(read(f"{world.maker}?{SUMS}"), "Guardar esta gráfica")
    assert client.post(f"{saving}&tema.es=Nada", said).status_code == 422
    client.post(saving, said)
    chart = Chart.objects.get()
    maker = link(read(chart.address("change_work"), world.citizen), "Cambiar primero lo que muestra")
    changing = link(read(maker.replace("municipio", "tema")), "Guardar esta gráfica")
    client.post(changing, said | {"revision": chart.revision})

    assert not cells(read(GALLERY))
    assert browse().get(f"{chart.get_absolute_url()}grafica.svg").status_code == 404
    actions.send_work(work=chart, actor=world.citizen, at=at)
    actions.WORKFLOW.publish(item=chart, actor=world.coordination, at=at)

    for page in (read(GALLERY), read(chart.get_absolute_url())):
        assert cells(page) == ["Fugas", "397", "Baches", "178"]
        assert all(one in page.text_content() for one in said.values())
        assert "397" in page.xpath("//figure//*[@role='img']/@aria-label")[0]


@pytest.mark.slow
@pytest.mark.parametrize("take_back", [catalogue.withdraw_version, erase_version])
def test_its_figures_go_with_their_version(world: Any, at: datetime, take_back: Any) -> None:
    own = publish(world, at).get_absolute_url()
    files = [own + name for name in FILES] + [f"{world.maker}{name}?{SUMS}" for name in ("", "grafica.svg")]
    assert {browse().get(one).status_code for one in files} == {200}

    take_back(version=world.version, reason="Traía datos que no debía.", actor=world.coordination, at=at)

    assert {browse().get(one).status_code for one in files} == {410}
    assert not [one for one in (own, GALLERY, *files) if "Linares" in browse().get(one).text]


def test_a_figure_is_drawn_once_however_many_ask(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    asking, gate, drawn, draw = Asking(world.version, SUMS), threading.Barrier(20), [], figures.draw
    prefetch_related_objects([world.version], "columns")
    draw_figure(Asking(world.version, "agrupar=tema"))  # the others find all that the database has to say
    monkeypatch.setattr(figures, "draw", lambda *given: drawn.append(given) or draw(*given))

    with ThreadPoolExecutor(20) as people:
        seen = set(people.map(lambda _one: (gate.wait(), draw_figure(asking).table)[1], range(20)))

    assert len(drawn) == len(seen) == 1
    assert "350" in seen.pop()


def test_its_address_is_not_looked_for_under_other_words(monkeypatch: pytest.MonkeyPatch) -> None:
    first, tried, match = resolve(GALLERY), [], URLPattern.resolve
    monkeypatch.setattr(URLPattern, "resolve", lambda one, path: tried.append(one) or match(one, path))

    assert resolve(GALLERY).view_name == first.view_name == "lab:gallery"
    assert tried == []
    assert resolve(GALLERY.replace("/nl/", "/never-asked/")).view_name == "lab:gallery"
    assert tried[-1] in urls.urlpatterns
    assert [one for one in tried if "/compromisos/" in str(one.pattern)] == []


def test_it_is_drawn_anew_when_a_column_is_called_otherwise(world: Any) -> None:
    read(f"{world.maker}?{SUMS}")
    world.version.columns.filter(name="reportes").update(title="Quejas")

    assert read(f"{world.maker}?{SUMS}").findtext(".//h1") == "Suma de quejas por municipio"


@pytest.mark.slow
@pytest.mark.postgres
def test_the_gallery_costs_the_same_however_full(world: Any, at: datetime) -> None:
    costs = []
    for more in (1, 11):
        for _one in range(more):
            publish(world, at)
        read(GALLERY)
        with CaptureQueriesContext(connection) as asked:
            page = read(GALLERY)
        costs.append(len(asked))

    assert costs[0] == costs[1]
    assert (len(page.xpath("//figure")), len(read(f"{GALLERY}?page=2").xpath("//figure"))) == (10, 2)


@pytest.mark.slow
@pytest.mark.one_database
def test_the_demo_has_ten_charts_of_all_six_kinds(world: Any, at: datetime) -> None:
    demo, who = Path(__file__).parents[4] / "demo", {"actor": world.coordination, "at": at}
    own, others = (json.loads((demo / one / "nuevo-leon.json").read_bytes()) for one in ("charts", "catalogue"))
    charts = [told for _day, _who, what, told in own if what == "chart"]
    for *_line, told in own + others:
        if told.get("title") in {one["dataset"] for one in charts}:
            worlds.publish_data(world, at, "\n".join(told["versions"][-1]["table"]), title=told["title"])
    for told in charts:
        tell_chart(world, told, who)

    drawn = draw_charts(published_works(Chart).order_by("pk"))

    assert [one.shape for one in drawn] == [one["shape"] for one in charts]
    assert (len(drawn), {one.shape for one in drawn}) == (10, set(Kind))
    assert "5,784,442" in drawn[-1].table
