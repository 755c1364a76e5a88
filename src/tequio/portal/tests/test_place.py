"""The pages of a place and of a plan…"""

from __future__ import annotations

import re
from datetime import datetime
from decimal import Decimal
from html import unescape
from io import BytesIO
from types import SimpleNamespace

import pytest
from django.test import Client
from django.utils import translation
from openpyxl import load_workbook

from tequio.people.models import Jurisdiction
from tequio.plans.models import Commitment
from tequio.plans.tests import worlds as plans
from tequio.portal.tests.test_pages import read
from tequio.tracking import queries as tracking
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(that_day)


def add_commitment(world: SimpleNamespace, title: str) -> Commitment:
    return Commitment.objects.create(plan=world.plan, template=world.lab.template, title=title, state="published")


@pytest.mark.parametrize(
    ("counts", "said"),
    [
        ((1, 1, 0, 0), "Su único compromiso está cumplido."),
        ((1, 0, 1, 0), "Su único compromiso no está cumplido. Va atrasado."),
        ((1, 0, 0, 0), "Su único compromiso no está cumplido. No va atrasado."),
        ((2, 2, 0, 0), "Sus 2 compromisos están cumplidos."),
        ((2, 1, 1, 0), "1 de sus 2 compromisos está cumplido. 1 va atrasado."),
        ((5, 0, 5, 0), "Ninguno de sus 5 compromisos está cumplido. Los 5 van atrasados."),
        ((5, 2, 3, 0), "2 de sus 5 compromisos están cumplidos. 3 van atrasados."),
        (
            (3, 2, 0, 1),
            "2 de sus 3 compromisos están cumplidos. Ninguno va atrasado. 1 se reporta terminado, aún sin verificar.",
        ),
        ((0, 0, 0, 0), ""),
        ((1, 0, 1, 0, 1), "Su único compromiso no cuenta como cumplido. Algún paso venció sin informe."),
        (
            (5, 0, 5, 0, 5),
            "Ninguno de sus 5 compromisos cuenta como cumplido. En los 5, algún paso venció sin informe.",
        ),
        (
            (10, 2, 5, 0, 4),
            "2 de sus 10 compromisos están cumplidos. 1 va atrasado. En 4 más, algún paso venció sin informe."
            " Los otros 3 no van atrasados.",
        ),
        ((2, 0, 0, 2, 0, 9, 9), "Sus 2 compromisos se reportan terminados, aún sin verificar."),
        (
            (10, 0, 7, 3, 7, 59, 40),
            "3 de sus 10 compromisos se reportan terminados, aún sin verificar."
            " En 7, algún paso venció sin informe."
            " Falta verificar 40 pasos que se reportaron terminados.",
        ),
        (
            (2, 0, 0, 0, 0, 9, 7),
            "Ninguno de sus 2 compromisos está cumplido. Ninguno va atrasado."
            " Falta verificar 7 pasos que se reportaron terminados.",
        ),
    ],
)
def test_say_every_count_in_its_right_number(counts: tuple[int, ...], said: str) -> None:
    with translation.override("es"):
        assert tracking.Score(*counts).sentence == said


def test_answer_first_and_list_the_longest_delay_first(world: SimpleNamespace, client: Client, at: datetime) -> None:
    kept = add_commitment(world, "Lo cumplido")
    worlds.finish(worlds.add_steps(kept, 1)[0], world.coordination, world.monitoring, at)
    draft = plans.lab(world, world.plan, at, title="Lo que viene")
    said = [
        "1 of its 3 commitments is completed. In 2, a milestone is past its date with no report.",
        world.sheet.title,
        world.lab.title,
        kept.title,
    ]

    for url in ("/nl/", world.plan.get_absolute_url()):
        text = read(client, url)
        assert sorted(said, key=text.index) == said
        assert draft.title not in text
        assert f'href="{world.institutions.culture.get_absolute_url()}"' in client.get(url).content.decode()


@pytest.mark.postgres
def test_show_the_percentages_that_are_explained_line_by_line(world: SimpleNamespace, at: datetime) -> None:
    worlds.finish(worlds.activities(world.sheet, "1")[0], world.other_liaison, world.coordination, at)
    counted = worlds.counted(worlds.milestone(world.lab, "Convenios"), "12")
    worlds.report(counted, "in-progress", world.liaison, at, value=Decimal(5))
    add_commitment(world, "Sin pasos")
    (glance,) = tracking.glance_at_plans([world.plan], at=at)

    assert glance.figures == tracking.plan_progress(world.plan).figures
    assert 0 < glance.verified < glance.reported
    assert glance.late_steps == tracking.counts_of_plan(world.plan, at=at)["late_count"]


def test_go_on_where_the_other_stops(world: SimpleNamespace, client: Client) -> None:
    titles = {add_commitment(world, f"Otro compromiso {number:02}").title for number in range(13)}
    (more,) = re.findall(r'href="([^"]+)">\s*Ver 3 compromisos más', client.get("/nl/").content.decode())
    first, rest = (set(re.findall(r"Otro compromiso \d+", read(client, url))) for url in ("/nl/", more))

    assert (first | rest, first & rest) == (titles, set())
    assert 'name="order"' in client.get(f"{world.plan.get_absolute_url()}?q=").content.decode()


@pytest.mark.postgres
def test_name_a_few_places_inside_and_search_among_many(world: SimpleNamespace, client: Client) -> None:
    towns = [
        Jurisdiction(name=f"Villa {number}", slug=f"villa-{number}", level="municipality", parent=world.jurisdiction)
        for number in range(570)
    ]
    Jurisdiction.objects.bulk_create(towns[:3])
    assert client.get("/nl/").content.count(b'href="/villa-') == 3
    Jurisdiction.objects.bulk_create(towns[3:])

    assert b'href="/villa-' not in client.get("/nl/").content
    assert "Find yours among 570 governments" in read(client, "/nl/")
    (state,) = re.findall(r'name="estado" value="(\w+)"', client.get("/nl/").content.decode())
    assert 'href="/villa-569/"' in client.get("/", {"lugar": "villa 569", "estado": state}).content.decode()


@pytest.mark.postgres
def test_hand_over_what_is_late_there_as_a_workbook(world: SimpleNamespace, client: Client) -> None:
    (url,) = re.findall(r'href="(/atrasados\.xlsx[^"]+)"', client.get("/nl/").content.decode())
    cells = {
        cell for row in load_workbook(BytesIO(client.get(unescape(url)).content)).worksheets[0].values for cell in row
    }

    assert "lugar=Nuevo%20Le%C3%B3n" in url
    assert {world.lab.title, world.sheet.title} <= cells


@pytest.mark.postgres
@pytest.mark.parametrize("listed", ["atrasados", "fuera-de-fecha", "sin-evidencia"])
def test_lead_to_lists_that_name_who_answers(listed: str, world: SimpleNamespace, client: Client) -> None:
    url, culture = f"/nl/{listed}/?q=directorio", world.institutions.culture

    assert re.search(r"\b1 milestone (is|has) ", read(client, url))
    assert f'<a href="{culture.get_absolute_url()}">{culture.name}</a>' in client.get(url).content.decode()


@pytest.mark.postgres
def test_let_the_commitments_of_a_plan_be_found_and_ordered(world, client, at) -> None:
    url = world.plan.get_absolute_url()
    lab, sheet = world.lab.title, world.sheet.title
    worlds.report(worlds.milestone(world.lab, "Convenios"), "stuck", world.liaison, at, note="Falta todo.")

    assert read(client, url).index(sheet) < read(client, url).index(lab)  # the longest delay first
    assert read(client, url + "?order=plan").index(lab) < read(client, url + "?order=plan").index(sheet)
    assert read(client, url + "?order=end").index(sheet) < read(client, url + "?order=end").index(lab)
    for asked in ("q=decidir", "status=stuck", f"institution={world.institutions.culture.public_id}"):
        found = read(client, f"{url}?{asked}")
        assert lab in found, asked
        assert sheet not in found, asked
    assert "No commitment matches your search" in read(client, url + "?q=xyz")
