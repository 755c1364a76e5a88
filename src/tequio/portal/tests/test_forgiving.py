"""Whoever misspells, or asks a whole question, still finds it; and learns no word of what is private."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import etree, html

from tequio.jobs import worker
from tequio.people import actions as people
from tequio.plans import actions as drafting
from tequio.plans.tests import worlds
from tequio.portal import cli, index, spelling
from tequio.portal.models import Findable, Spelling
from tequio.portal.queries import forgiving
from tequio.portal.queries.forgiving import find_forgiving
from tequio.portal.tests import test_search
from tequio.tracking import queries as tracking

pytestmark = pytest.mark.postgres

indexed, world = test_search.indexed, test_search.world
TITLE = "Vigilar el presupuesto de hospitales y calles con transparencia"


@pytest.fixture
def watched(world: SimpleNamespace, at: datetime) -> SimpleNamespace:
    world.watched = worlds.lab(world, world.plan, at, title=TITLE)
    drafting.publish_commitment(commitment=world.watched, actor=world.coordination, at=at)
    worker.drain()
    return world


@pytest.mark.slow
def test_each_kind_of_slip_is_forgiven_and_said(watched: SimpleNamespace) -> None:
    meant = {
        "transparensia": "transparencia",
        "presupesto": "presupuesto",  # a letter missing
        "presupuessto": "presupuesto",
        "presupuetso": "presupuesto",  # two swapped
        "presupuesro": "presupuesto",  # the key beside it
        "bijilar": "vigilar",
        "ospitalez": "hospitales",
        "cayes": "calles",
        "trasparensia": "transparencia",  # by ear and by finger at once
        "Bigilar el presupesto": "vigilar presupuesto",
    }

    found = {typed: find_forgiving(typed) for typed in meant}

    assert {typed: one.instead for typed, one in found.items()} == meant
    assert all(one.rows[0].document.title == TITLE for one in found.values())
    assert find_forgiving("lisitasion sekia").instead == "licitación sequía"


@pytest.mark.parametrize(
    "text", ["jirafas", '"lisitasiones públicas"', "2O23", "20234", "x" * 200, "¿?", "hhh", "ñ ß ½"]
)
def test_what_is_far_from_everything_or_quoted_or_a_number_is_not_guessed(world: SimpleNamespace, text: str) -> None:
    assert not find_forgiving(text).instead


@pytest.mark.slow
def test_a_whole_question_finds_what_it_is_about(watched: SimpleNamespace) -> None:
    plain = find_forgiving("¿Qué pasó con los hospitales que nos prometieron en Nuevo León?")
    loose = find_forgiving("Me prometieron tapar los baches de las cayes y vigilar el presupuesto, ¿cuándo?")

    assert ([row.document.title for row in plain.rows], plain.instead) == ([TITLE], "")
    assert [row.document.title for row in loose.rows] == [TITLE]
    assert (loose.instead, loose.left_out) == ("calles vigilar presupuesto", ["tapar", "baches"])


@pytest.mark.slow
def test_a_word_too_common_to_count_is_kept_where_it_may_be(
    watched: SimpleNamespace, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(forgiving, "COMMON", 2)

    assert find_forgiving("ospitales nuevo").instead == "hospitales nuevo"
    assert find_forgiving("ospitales licitación").instead == "hospitales"


@pytest.mark.slow
def test_no_word_of_a_draft_or_of_what_was_withdrawn_is_proposed(watched: SimpleNamespace, at: datetime) -> None:
    assert not find_forgiving("vorrador").instead

    drafting.withdraw_commitment(commitment=watched.watched, reason="Se repite", actor=watched.coordination, at=at)

    assert Spelling.objects.filter(word="hospitales").exists()
    assert "hospitales" not in Client().get("/buscar/", {"q": "ospitalez"}).text  # before any reaction
    assert "hospitales" not in Client().get("/buscar.json", {"q": "ospitalez nuevo"}).text
    worker.drain()
    index.forget_for_good()
    assert not Spelling.objects.filter(word="hospitales").exists()
    assert find_forgiving("lisitasion").rows


@pytest.mark.slow
def test_the_page_says_what_it_searched_how_each_stands_and_who_answers(watched: SimpleNamespace, at: datetime) -> None:
    verdict = tracking.verdicts_of([watched.watched], at=at)[watched.watched.pk]

    page = html.fromstring(Client().get("/buscar/", {"q": "presupesto ospitales"}).text)

    assert "Buscamos «presupuesto hospitales»" in page.xpath("string(//p[@role='status'])")
    (hit,) = page.find_class("hits")[0]
    assert hit.find_class("status")[0].text_content().strip() == verdict.word
    assert verdict.named[0].url in hit.xpath(".//a/@href")


@pytest.mark.slow
def test_places_and_institutions_are_found_by_name(world: SimpleNamespace, at: datetime) -> None:
    body = people.add_institution(
        jurisdiction=world.jurisdiction, name="Comisión del Agua", short_name="OBRA", sector="government",
        actor=world.coordination, at=at,
    )  # fmt: skip
    worker.drain()

    assert find_forgiving("nuebo leon").rows[0].document.url == "/nl/"
    assert "Comisión del Agua (OBRA)" in [row.document.title for row in find_forgiving("obra").rows[:2]]
    assert find_forgiving("comicion del agua").rows[0].document.url == body.get_absolute_url()


def test_an_index_of_an_earlier_version_is_known_to_lack_something(world: SimpleNamespace) -> None:
    assert not cli.lacks_index()

    Spelling.objects.all().delete()
    Findable.objects.filter(kind="jurisdiction").delete()

    assert cli.lacks_index()  # which `tequio migrate` asks
    cli.rebuild_search()
    assert find_forgiving("nuebo leon").rows[0].document.url == "/nl/"


def test_forgiving_costs_the_same_for_one_word_and_for_many(world: SimpleNamespace) -> None:
    counts = []
    for text in ("sekia", "avrir lisitasion hobra sekia jirafa cebra"):
        with CaptureQueriesContext(connection) as queries:
            assert find_forgiving(text).count == 1
        counts.append(len(queries))

    assert counts[0] == counts[1]


def test_words_that_only_look_alike_sound_apart() -> None:
    assert len(set(spelling.sounds(["baches", "bases", "vacas", "guerra", "gerra"]))) == 5


@pytest.mark.slow
def test_the_description_for_browsers_keeps_to_opensearch(world: SimpleNamespace) -> None:
    root = etree.fromstring(Client().get("/opensearch.xml").content)
    said = {etree.QName(one).localname: one for one in root}
    urls = root.findall("{*}Url")

    assert len(said["ShortName"].text) <= 16
    assert len(said["LongName"].text) <= 48
    assert html.fromstring(Client().get("/buscar/").text).xpath("//link[@rel='search']/@title") == [
        said["ShortName"].text
    ]
    assert all(set(one.attrib) <= {"template", "type", "rel", "indexOffset", "pageOffset"} for one in urls)
    assert [one.get("template") for one in urls if one.get("rel") == "self"] == ["http://testserver/opensearch.xml"]
    for one in urls[:2]:
        asked = one.get("template").replace("{searchTerms}", said["Query"].get("searchTerms"))
        assert "/nl/" in Client().get(asked.replace("{startPage?}", "")).text
        assert Client().get(asked.replace("{startPage?}", "9")).status_code == 200
