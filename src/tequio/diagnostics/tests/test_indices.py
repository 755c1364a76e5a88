"""What others measured is told as its source states it, and…"""

from __future__ import annotations

import csv
import io
import json
from decimal import Decimal
from pathlib import Path

import openpyxl
import pytest
from django.test import Client
from django.utils.html import strip_tags
from hypothesis import given
from hypothesis import strategies as st

from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.indices import actions, demo
from tequio.diagnostics.indices.imports import read_values, write_values
from tequio.diagnostics.indices.models import Index, Panorama
from tequio.diagnostics.indices.vocab import QUALIFIERS
from tequio.diagnostics.indices.words import read_qualified, say_qualified
from tequio.diagnostics.tests import worlds_briefs as worlds
from tequio.kit.policy import Denied, Refused
from tequio.kit.text import fold
from tests.chance import tries


def tell(world, plan):
    for _day, _who, teller, told in json.loads((Path(__file__).parents[4] / f"demo/indices/{plan}.json").read_bytes()):
        demo.TELLERS[teller](world, told, world.by)


def read(url):
    return " ".join(strip_tags(Client().get(url).text).split())


def read_files(url):
    """Return the last row of a table, from each of its files."""
    *_, row = csv.DictReader(io.StringIO(Client().get(f"{url}.csv").text))
    names, *_, cells = openpyxl.load_workbook(io.BytesIO(Client().get(f"{url}.xlsx").content)).worksheets[0].values
    return row, dict(zip(names, cells, strict=True))


@pytest.mark.slow
def test_13_hundredths_are_never_told_without_their_note(world):
    tell(world, "mexico")
    index = Index.objects.get()
    url = index.get_absolute_url()

    told = Client().get(f"/api/v1/indices/{index.public_id}").json()
    (pair,) = told["comparisons"]
    assert [(one["year"], one["universe"], one["values"][0]["value"]) for one in told["editions"]] == [
        (2017, "908", "0.39"),
        (None, ">1200", "0.52"),
    ]
    assert (pair["differences"][0]["difference"], pair["unit"], pair["is_comparable"]) == ("13", "hundredths", False)
    assert "primero 908 sujetos obligados, después más de 1,200 sujetos obligados" in pair["note"]
    assert f"+13 (en centésimas, no en porcentaje). {pair['note']}" in read(url)
    assert read(url).count("+13") == 1
    assert "Año: La fuente no lo dice" in read(url)
    assert Client().get(f"{url[:-1]}.json").json()["comparisons"] == [pair]
    for row in read_files(f"{url}valores"):
        assert (str(row["difference"]), row["note"], row["universe"]) == ("13", pair["note"], ">1200")


@pytest.mark.postgres
def test_more_than_120_stays_so_everywhere(world):
    tell(world, "mexico")
    url = Panorama.objects.get().get_absolute_url()

    for row in (
        *read_files("/nl/panorama"),
        *Client().get("/api/v1/panoramas").json()["items"],
        Client().get(f"{url[:-1]}.json").json(),
    ):
        assert (row["adopting"], row["plans"], row["commitments"]) == ("30", "18", ">120")
    assert "más de 120" in read("/nl/panorama/")
    for words in ("más de 120", "32 entidades: 2.", "no dice cuáles", "Invitación de muestra"):
        assert words in read(url)


@pytest.mark.postgres
def test_the_indices_of_nuevo_leon_say_no_more_than_their_sources(world):
    tell(world, "nuevo-leon")

    found = Index.objects.order_by("pk")
    assert [one["value"] for index in found for edition in index.editions for one in edition["values"]] == [
        "11",
        "27",
        "46.7",
        "54.5",
        "8",
    ]
    assert not any(one.comparisons for one in found)
    assert all("La fuente no lo dice" in read(one.get_absolute_url()) for one in found)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "second", "words"),
    [
        ({}, {}, "mismo universo"),
        ({}, {"universe": "31"}, "universos son distintos"),
        ({}, {"universe_of": "municipios"}, "universos son distintos"),
        ({"universe": ""}, {"universe": ""}, "al menos un universo"),
        ({"universe": ">30"}, {"universe": ">30"}, "no son exactos"),
        ({"method": ""}, {"method": ""}, "si el método"),
        ({}, {"method": "Censo"}, "métodos son distintos"),
    ],
)
def test_only_a_stated_and_equal_universe_and_method_are_comparable(world, at, first, second, words):
    same = {"universe": "32", "method": "Encuesta"}

    (pair,) = worlds.index(world, at, worlds.FIRST | same | first, worlds.SECOND | same | second).comparisons

    assert words in pair["note"]
    assert pair["is_comparable"] == (not second)


def test_an_entity_is_held_against_the_last_edition_that_measured_it(world, at):
    told = {2021: "SONORA; 40 %\n7", 2017: "Sonora; 50\n5", 2019: "Colima; 9"}
    editions = [{"name": str(year), "year": year, "pasted": text, "source": "x"} for year, text in told.items()]

    (pair,) = worlds.index(world, at, *editions, scale="percent").comparisons

    assert (pair["earlier"], pair["later"], pair["unit"]) == ("2017", "2021", "percentage-points")
    assert pair["differences"] == [{"entity": "SONORA", "difference": "-10"}]


@pytest.mark.parametrize(
    "text",
    [
        "\ufeffMétrica 2019\t\r\n\r\nEntidad federativa\tÍndice\r\nNuevo León\t0,52\t\r\n",
        'Estado,2019\n"Nuevo León","0,52"',
        "Nuevo  León 0,52",
        "Nuevo León,0.52",
        "| Nuevo León | .52 |",
        "Nuevo León: 0.52",
    ],
)
def test_values_are_read_as_people_paste_them(text):
    assert read_values(text, "0-1") == [{"entity": "Nuevo León", "value": "0.52"}]


@pytest.mark.parametrize(
    ("scale", "line"),
    [
        ("0-1", "Sonora; 52"),
        ("0-1", "Sonora; 0.5 %"),
        ("0-1", "Sonora; n/d"),
        ("0-1", "COLIMA; 0.2"),
        ("0-1", "Sonora"),
        ("0-1", "Entidad; Valor"),
        ("0-1", "Sonora; 1; 0.5"),
        ("percent", "Sonora -5"),
        ("rank", "Sonora 27 de 32"),
        ("rank", "Sonora; 33"),
        ("rank", "Sonora; 1.000"),
    ],
)
def test_what_is_doubtful_is_refused_with_its_line(scale, line):
    with pytest.raises(Refused, match=" 2"):
        read_values(f"Colima; 1\n{line}", scale, 32)


NAMES = st.text('añÉ1 ,;:|"=', max_size=8).map(lambda one: " ".join(one.split()))


@pytest.mark.slow
@tries(100)
@given(st.lists(st.tuples(NAMES, st.decimals(0, 100, places=3)), unique_by=lambda one: fold(one[0]), max_size=5))
def test_what_the_form_offers_is_read_the_same_again(pairs):
    values = [{"entity": entity, "value": f"{abs(value):f}"} for entity, value in pairs]

    assert read_values(write_values(values), "percent") == values


@pytest.mark.slow
@tries(200)
@given(st.text('a019 .,;:|"%-\t\r\n\x00', max_size=12))
def test_any_text_is_refused_or_fits_the_scale(text):
    try:
        values = read_values(text, "percent")
    except Refused:
        return
    assert all(0 <= Decimal(one["value"]) <= 100 for one in values)


@tries(60)
@given(st.sampled_from(["", *QUALIFIERS]), st.integers(0, 10**8))
def test_a_count_keeps_its_qualifier_through_its_words(sign, count):
    assert read_qualified(say_qualified(f"{sign}{count}").upper(), "plans") == f"{sign}{count}"


@pytest.mark.parametrize(
    "more",
    [
        {"adopting": "33"},
        {"adopting": "más de 32"},
        {"absent": ["01", "02", "03"]},
        {"plans": "1.200"},
        {"plans": "muchos"},
    ],
)
def test_a_panorama_that_cannot_be_is_refused(world, at, more):
    with pytest.raises(Refused):
        worlds.panorama(world, at, **more)


@pytest.mark.postgres
def test_an_index_is_written_published_corrected_and_withdrawn_by_its_pages(world, client):
    client.force_login(world.coordination.user)
    url = client.post("/nl/indices/nuevo/", {"title": "Métrica", "scale": "0-1"})["Location"]
    client.post(f"{url}ediciones/nueva/", worlds.SECOND | {"revision": 1})
    assert client.post(f"{url}ediciones/nueva/", worlds.FIRST | {"revision": 1}).context["form"].non_field_errors()
    client.post(f"{url}ediciones/nueva/", worlds.FIRST | {"revision": 2, "position": 1})
    assert Client().get(url).status_code == 404

    client.post(f"{url}publicar/")
    assert "+13 " in read(url)
    same = {one.name: one.value() or "" for one in client.get(f"{url}ediciones/2/").context["form"]} | {
        "reason": "Errata"
    }
    client.post(f"{url}ediciones/2/", same)
    assert "Errata" not in read(url)
    client.post(f"{url}ediciones/2/", same | {"pasted": "México; 0.59"})
    assert "+20 " in read(url)
    client.post(f"{url}ediciones/1/quitar/", {"revision": 4, "reason": "Sobra"})
    assert Index.objects.get().comparisons == []

    client.post(f"{url}quitar/", {"reason": "Era de otro país"})
    assert "Era de otro país" in read(url)
    assert "0.59" not in read(url)
    assert Client().get(f"{url}valores.csv").status_code == 404


def test_a_change_needs_coordination_its_reason_and_a_scale_that_fits(world, at):
    index = BRIEF_WORKFLOW.publish(item=worlds.index(world, at, worlds.FIRST), **world.by)

    with pytest.raises(Denied):
        actions.save_edition(brief=index, values=worlds.SECOND, reason="Nueva", actor=world.liaison, at=at)
    with pytest.raises(Refused):
        actions.save_edition(brief=index, values=worlds.SECOND, **world.by)
    with pytest.raises(Refused, match="Primera"):
        actions.save_index(brief=index, values={"scale": "rank"}, reason="Otra", **world.by)
