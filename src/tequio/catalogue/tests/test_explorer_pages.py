"""Exploring a table with nothing but links and forms."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import pytest
from django.test import Client
from lxml import html

from tequio.catalogue.tests import worlds
from tequio.people.tests.worlds import nuevo_leon
from tests.browser import Look, Visit, axe, overflow

TOPICS = ["Salud"] * 4 + ["Obra pública"] * 3 + ["Educación"] * 2 + ["Agua"]
# 2022 asks only about water, so that it leads over both years.
REQUESTS = "folio,fecha_recepcion,tema,sexo,monto,texto\n" + "".join(
    f"{1000 + n},{day},{topic},{'Mujer' if n % 3 else 'Hombre'},{f'{n * 100}.50' if n % 10 else ''},Pregunta {n}\n"
    for n in range(70)
    for day, topic in [(f"2023-{n % 5 * 2 + 1:02}-15", TOPICS[n % 10]) if n < 40 else ("2022-11-30", "Agua")]
)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return nuevo_leon(at)


def publish_table(world: SimpleNamespace, at: datetime, text: str = REQUESTS) -> str:
    world.version = worlds.published(world, at, text).current
    return f"{world.version.get_absolute_url()}tabla/"


class Page:
    """A page as a browser without scripts has it."""

    def __init__(self, url: str, status: int = 200) -> None:
        answer = Client().get(url, follow=True)
        assert answer.status_code == status
        self.url, self.tree = answer.wsgi_request.get_full_path(), html.fromstring(answer.text)

    def read(self, path: str) -> list[str]:
        return [" ".join(one.text_content().split()) for one in self.tree.xpath(path)]

    @property
    def sentence(self) -> str:
        return self.read("//p[@class='lede']")[0]

    @property
    def rows(self) -> list[list[str]]:
        return [[" ".join(cell.text_content().split()) for cell in row] for row in self.tree.xpath("//tbody/tr")]

    def click(self, words: str, within: str = "//main") -> Page:
        return Page(self.tree.xpath(f"{within}//a[starts-with(normalize-space(), $words)]/@href", words=words)[0])

    def send(self, button: str, typed: dict[str, Any], status: int = 200) -> Page:
        (form,) = self.tree.xpath("//form[.//button[normalize-space() = $words]]", words=button)
        assert set(typed) <= set(form.inputs.keys())
        pairs = [one for one in form.form_values() if one[0] not in typed]
        return Page(f"{self.url.partition('?')[0]}?{urlencode([*pairs, *typed.items()], doseq=True)}", status)


@pytest.mark.browser
def test_who_knows_no_sql_finds_the_three_topics_of_2023_in_three_clicks(visit: Visit, at: datetime) -> None:
    world = nuevo_leon(at)
    publish_table(world, at)
    page = visit(world.version.dataset.get_absolute_url(), look=Look(320), javascript=False)

    page.click(".tabs a[href$='/tabla/']")
    page.click("[aria-labelledby=por-anio] a:has-text('2023')")
    page.click("[aria-labelledby=contar-por] a:has-text('tema')")

    assert page.inner_text("p.answer") == "Los más altos: Salud (16), Obra pública (12) y Educación (8)."
    assert page.url.endswith("/v1/tabla/?fecha_recepcion.en=2023&agrupar=tema")
    first, second = (page.locator(".bar rect").nth(one).bounding_box()["width"] for one in (0, 1))
    assert second / first == pytest.approx(12 / 16, abs=0.01)
    for query in ("filtrar=tema", "agrupar=fecha_recepcion.mes&medir=monto.suma&sexo.es=Mujer"):
        seen = visit(f"{page.url.partition('?')[0]}?{query}")
        assert (axe(seen), overflow(seen)) == ([], 0)


@pytest.mark.slow
@pytest.mark.postgres
def test_pages_follow_each_other_in_the_order_of_a_heading(world: SimpleNamespace, at: datetime) -> None:
    url = publish_table(world, at)
    world.version.columns.filter(name="monto").update(title="Monto pagado", unit="MXN")
    assert Page(f"{url}?folio=1011").rows == [["1011", "15/03/2023", "Salud", "Mujer", "1,100.50", "Pregunta 11"]]

    first = Page(url).click("Monto pagado (MXN)", "//thead")
    second = first.click("Siguiente")
    third = second.click("Siguiente")

    assert first.sentence == "Las 70 filas de la tabla. Ordenado por Monto pagado, de mayor a menor."
    folios = [int(row[0]) - 1000 for page in (first, second, third) for row in page.rows]
    assert folios[:63] == [n for n in reversed(range(70)) if n % 10]
    assert sorted(folios[63:]) == [*range(0, 70, 10)]
    assert third.click("Anterior").rows == second.rows
    assert third.click("Monto pagado", "//thead").rows[0][4] == "100.50"
    assert third.click("Ir a la primera").rows == first.rows


@pytest.mark.slow
def test_facets_filter_add_up_and_let_go(world: SimpleNamespace, at: datetime) -> None:
    page = Page(publish_table(world, at)).click("2023").click("Salud", "//aside").click("Agua", "//aside")

    assert page.sentence == "20 de 70 filas, donde fecha_recepcion es de 2023 y tema es «Salud» o «Agua»."
    assert page.read("//aside/div[h3='Tema']//li") == ["Salud 16", "Obra pública 12", "Educación 8", "Agua 4"]
    assert page.click("Salud", "//aside").sentence.startswith("4 de 70")
    assert page.click("marzo", "//aside").sentence.startswith("4 de 70 filas, donde tema es «Salud» o «Agua» y fecha")
    assert page.click("Quitar el filtro: fecha").sentence.startswith("50 de 70")
    assert page.send("Buscar", {"buscar": "PREGUNTÁ 1013"}).rows[0][0] == "1013"
    assert page.send("Buscar", {"buscar": "nada"}).read("//p[@class='empty-title']")


@pytest.mark.slow
def test_a_filter_reads_what_people_type_and_keeps_what_it_cannot(world: SimpleNamespace, at: datetime) -> None:
    start = Page(publish_table(world, at))
    money, days = (start.send("Continuar", {"filtrar": one}) for one in ("monto", "fecha_recepcion"))

    found = money.send("Aplicar el filtro", {"monto.desde": "$1,100.50", "monto.hasta": "1 300"})
    wrong = money.send("Aplicar el filtro", {"monto.desde": "mucho", "monto.hasta": "300"}, status=400)
    typed = {"fecha_recepcion.desde": "marzo de 2023", "fecha_recepcion.hasta": "15/05/2023"}

    assert found.url.endswith("/tabla/?monto.desde=1100.50&monto.hasta=1300")
    assert {row[0] for row in found.rows} == {"1011", "1012"}
    assert "«mucho» no es un número" in wrong.read("//*[contains(@class, 'notice')]")[0]
    assert wrong.tree.xpath("//input[@type='text']/@value") == ["mucho", "300"]
    assert money.send("Aplicar el filtro", {"monto.falta": "si"}).sentence.startswith("7 de 70")
    assert days.send("Aplicar el filtro", typed).sentence.startswith("16 de 70")
    assert start.send("Mostrar estas columnas", {"columnas": ["folio", "tema"]}).read("//th") == ["folio", "tema"]


def test_months_are_drawn_in_their_places_and_lead_to_their_rows(world: SimpleNamespace, at: datetime) -> None:
    start = Page(publish_table(world, at))

    page = start.send("Calcular", {"agrupar": ["fecha_recepcion.mes", ""], "medir": "monto.suma"})

    assert page.sentence == (
        "Suma de monto por mes de fecha_recepcion, en las 70 filas de la tabla. "
        "Las filas sin dato en monto no entran en esa cifra."
    )
    assert page.rows[1] == ["enero 2023", "8 11 %", "8,002.00"]
    places = [float(one[:-1]) for one in page.tree.xpath("//*[@class='over-time']/rect/@x")]
    assert [round(one * 11 / 100) for one in places] == [0, 2, 4, 6, 8, 10]
    assert len(page.click("marzo 2023", "//tbody").rows) == 8
    assert start.send("Calcular", {"medir": "monto.promedio"}).read("//*[@class='figure-value']") == ["3,500.50"]


@pytest.mark.slow
def test_it_cites_its_version_and_sends_crawlers_away(world: SimpleNamespace, at: datetime) -> None:
    page = Page(f"{publish_table(world, at)}?tema=Salud&utm_source=chat")

    assert page.read("//*[@class='copyable']/code")[0].endswith("/v1/tabla/?tema.es=Salud")
    assert page.click("versión 1", "//*[@id='respuesta']").url == world.version.get_absolute_url()
    assert "versión 1" in page.click("Su constancia").read("//main")[0]
    assert page.tree.xpath("//meta[@name='robots']/@content") == ["noindex, nofollow"]
    assert "Disallow: /*/datos/*/tabla/?\n" in Client().get("/robots.txt").text


@pytest.mark.slow
def test_names_and_cells_stay_text_and_every_link_answers(world: SimpleNamespace, at: datetime) -> None:
    names = ["a <b>b</b>", '"x"",y"', "count", "-orden", "orden", "tema.es", "~1"]
    cells = ["<script>alert(1)</script>", '"a&b=c\nd"', "Z'); DROP TABLE data --"]
    text = "\n".join([",".join(names), *(",".join([cell] * len(names)) for cell in cells * 2 + cells[:1])])
    page = Page(publish_table(world, at, text + "\n"))

    assert page.read("//thead//th")[:2] == ["a <b>b</b>", 'x",y']
    assert [cells[0]] * len(names) in page.rows
    assert not page.tree.xpath("//main//script | //main//b")
    facets = page.tree.xpath("//*[@class='facet']//li[3]/a/@href")
    counts = page.tree.xpath("//*[@aria-labelledby='contar-por']//a[not(@class)]/@href")
    assert len(facets) == len(counts) == len(names)
    for url in facets:
        assert len(Page(url).send("Buscar", {"buscar": "a"}).rows) == 2
    for url in counts:
        assert [row[1][0] for row in Page(url).rows] == ["3", "2", "2"]
    assert page.click("-orden", "//thead").click("-orden", "//thead").rows[0][0] == "a&b=c d"
