"""Datasets are found by their words and their facets, as they stand at this moment."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.catalogue.actions.datasets import WORKFLOW, change_dataset
from tequio.catalogue.actions.versions import describe_columns
from tequio.catalogue.finding.queries.index import Entry, Index, Words
from tequio.catalogue.finding.queries.lists import datasets_to_update
from tequio.catalogue.finding.queries.searching import Search
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.texts import write_description
from tequio.catalogue.tests import worlds
from tequio.jobs import worker
from tequio.kit import clock, words
from tequio.people import actions as people
from tequio.people.models import Jurisdiction
from tequio.people.tests import worlds as places
from tequio.web.states import write_state
from tests.chance import dice

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
REQUESTS, SCHOOLS = "Solicitudes de información", "Árboles en las escuelas"
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> Iterator[SimpleNamespace]:
    world = places.nuevo_leon(AT)
    world.requests = worlds.published(world, AT, frequency="monthly", keywords=["Transparencia"], series="Cifras")
    said = {
        "description": "Con información de cada plantel.",
        "theme": "envi",
        "licence": "cc-by-nc-sa-4.0",
        "by_sex": "no",
    }
    text = "especie,altura_máxima,y,x\nEncino,4,25.61,-100.31\nNogal,7,25.72,-100.22\n"
    world.schools = worlds.published(world, AT + timedelta(hours=1), text, title=SCHOOLS, **said)
    world.draft = worlds.draft(world, AT, title="Información reservada", series="Por venir")
    with clock.frozen(AT + timedelta(hours=2)):
        yield world


def find(address: str = "/nl/datos/", **asked: Any) -> list[str]:
    return [one["dataset"].title for one in Client().get(address, asked).context["cards"]]


def count_facets(**asked: Any) -> dict[str, int]:
    facets = Client().get("/nl/datos/", asked).context["facets"]
    return {str(one.label): one.count for facet in facets for one in facet.first}


@pytest.mark.slow
def test_words_forgive_accents_case_plurals_and_an_unfinished_end(world: SimpleNamespace) -> None:
    for text in ("ARBOL", "escuela árboles", "plantel", "altura maxima", "espec", "¿qué árboles hay?"):
        assert find(q=text) == [SCHOOLS], text
    assert find(q="transparéncia") == [REQUESTS]
    assert find(q="arbol transparencia") == find(q="reservada") == find(q='"arbol"') == []
    assert find(q="informacion") == [REQUESTS, SCHOOLS]  # in its title, though it is older
    assert find(q="informacion", sort="newest") == find(sort="title") == find() == [SCHOOLS, REQUESTS]
    assert find(sort="oldest") == [REQUESTS, SCHOOLS]
    assert "<mark>Árboles</mark> en" in Client().get("/nl/datos/?q=arbol").text


@pytest.mark.slow
def test_what_is_no_search_asks_for_nothing(world: SimpleNamespace) -> None:
    for asked in ({"q": "\x01 ' \" % <"}, {"theme": "x", "sort": "y", "institution": "z"}, {"page": "9" * 40}):
        assert len(find(**asked)) == 2, asked
    assert find(q="a" * 5000) == []


@pytest.mark.slow
def test_facets_count_with_what_the_others_have_chosen(world: SimpleNamespace) -> None:
    counts = count_facets(theme="envi")

    assert (counts["Medio ambiente"], counts["Gobierno y sector público"], counts["Secretaría de Cultura"]) == (1, 1, 1)
    assert "Licencia abierta" not in counts
    assert find(open="no") == find(theme="envi", open=["no", "yes"]) == [SCHOOLS]
    assert Client().get("/nl/datos/").text.count(write_state("Licencia no abierta", "warning")) == 1
    assert find(by_sex="yes") == find(frequency="monthly") == [REQUESTS]
    assert find(theme="envi", open="yes") == find(institution=world.institutions.participation.public_id) == []


@pytest.mark.slow
@pytest.mark.postgres
def test_the_next_search_knows_each_change(world: SimpleNamespace) -> None:
    by = {"reason": "Faltaba.", "actor": world.liaison, "at": AT}
    assert find(q="fresnos") == find(map="yes") == []
    said = {"y": {"role": "latitude"}, "x": {"role": "longitude"}, "especie": {"title": "Fresno o nogal"}}
    describe_columns(version=world.schools.current, words=said, **by)
    assert find(q="fresnos") == find(map="yes") == [SCHOOLS]
    change_dataset(dataset=world.requests, values={"title": "Preguntas"}, **by)
    assert find(q="pregunta") == ["Preguntas"]
    worlds.publish(world, world.schools, AT, "sombra\n1\n2\n")
    assert (find(q="sombra"), find(q="altura")) == ([SCHOOLS], [])
    WORKFLOW.withdraw(item=world.schools, **by)
    assert (find(), count_facets()["Secretaría de Cultura"]) == (["Preguntas"], 1)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_page_of_many_costs_the_queries_of_a_page_of_few(world: SimpleNamespace) -> None:
    def count_queries(address: str) -> int:
        find(address)
        with CaptureQueriesContext(connection) as asked:
            find(address, q="informacion")
        return len(asked)

    few = [count_queries(one) for one in ("/nl/datos/", "/datos/catalogo/")]
    alike = {"jurisdiction": world.jurisdiction, "institution": world.institutions.participation, "created_at": AT}
    Dataset.objects.bulk_create(
        Dataset(title=f"Información {one}", state="published", updated_at=AT, **alike) for one in range(600)
    )
    WORKFLOW.withdraw(item=world.schools, reason="Se repite.", actor=world.liaison, at=AT)

    assert [count_queries(one) for one in ("/nl/datos/", "/datos/catalogo/")] == few
    assert find(q="informacion", sort="title", page=2) == [f"Información {one}" for one in range(20, 40)]


@pytest.mark.slow
def test_places_are_apart_and_the_site_has_those_that_keep_a_catalogue(world: SimpleNamespace) -> None:
    other = places.mexico(AT)
    worlds.published(other, AT, title="Presupuesto")

    assert find("/mexico/datos/") == find("/datos/catalogo/", place="mexico") == ["Presupuesto"]
    assert len(find("/datos/catalogo/")) == 3
    people.choose_parts(jurisdiction=other.jurisdiction, used=[], actor=other.coordination, at=AT)
    assert find("/datos/catalogo/") == [SCHOOLS, REQUESTS]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_dataset_is_overdue_from_the_day_after_its_last(world: SimpleNamespace, client: Client) -> None:
    last = AT + (world.requests.due_on - AT.date())
    with clock.frozen(last + timedelta(hours=11)):  # 23:00 in Monterrey
        assert (find(fresh="no"), datasets_to_update(world.liaison, clock.now())) == ([], [])
    with clock.frozen(last + timedelta(hours=12)):
        rows = csv.DictReader(client.get("/nl/datos/atrasados.csv").content.decode("utf-8-sig").splitlines())
        assert [(one["title"], one["days_overdue"]) for one in rows] == [(REQUESTS, "1")]
        assert (find(fresh="no"), find(fresh="yes")) == ([REQUESTS], [SCHOOLS])
        assert datasets_to_update(world.other_liaison, clock.now()) == []
        client.force_login(world.liaison.user)
        assert f"siguiente versión de «{REQUESTS}»" in client.get("/escritorio/").text
        worlds.publish(world, world.requests, clock.now(), "folio\n1\n2\n")
        assert REQUESTS not in client.get("/nl/datos/atrasados/").text


@pytest.mark.slow
@pytest.mark.postgres
def test_drafts_and_their_series_are_for_whoever_works_on_them(world: SimpleNamespace, client: Client) -> None:
    assert find(world.requests.series.get_absolute_url()) == [REQUESTS]
    for who, is_theirs in ((world.other_liaison, False), (world.liaison, True)):
        client.force_login(who.user)
        assert ("Información reservada" in client.get("/nl/datos/").text) is is_theirs
        assert client.get(world.draft.series.get_absolute_url()).status_code == (200 if is_theirs else 404)


@pytest.mark.slow
@pytest.mark.postgres
def test_other_pages_lead_to_datasets(world: SimpleNamespace, client: Client) -> None:
    worker.drain()
    body = client.get(world.institutions.culture.get_absolute_url()).text

    assert world.schools.get_absolute_url() in client.get("/buscar/?q=altura").text
    assert world.draft.get_absolute_url() not in client.get("/buscar/?q=reservada").text
    assert 'href="/nl/datos/"' in client.get("/nl/datos-abiertos/").text
    assert 'href="/datos/catalogo/"' in client.get("/datos/").text
    assert (SCHOOLS in body, "reservada" in body) == (True, False)


def test_the_bits_find_what_reading_every_dataset_finds() -> None:
    chance = dice(17)
    known = ["salud", "saludable", "escuela", "escuelas", "gasto", "gas", *(f"clave{one}" for one in range(400))]
    for size in (0, 1, 8, 9, 300):
        texts = [(*chance.sample(known[:6], 2), *chance.sample(known, 2)) for _one in range(size)]
        entries = [
            Entry(key, Words(text[:1], text), [("place", "nl"), ("theme", chance.choice("ab"))])
            for key, text in enumerate(texts)
        ]
        index = Index(entries)
        for _one in range(60):
            asked = words.parse_search(" ".join(chance.sample([*known[:9], "sal", "cla"], chance.randint(1, 2))))
            wanted = list(zip(asked.roots, asked.beginnings, strict=True))
            expected = [
                one.pk
                for one in entries
                if ("theme", "a") in one.values
                and all(
                    any(words.root(word) == root or (start and word.startswith(start)) for word in one.words.anywhere)
                    for root, start in wanted
                )
            ]
            search = Search(index, ["nl"], asked, {"theme": ["a"]})
            assert index.list_keys(search.find_hits("newest").sets[0], "newest", 0, size) == expected
            assert search.count_values(["theme"])["theme"].get("a", 0) == len(search.find_hits("")) == len(expected)


@pytest.mark.slow
def test_the_entry_of_data_leads_to_the_catalogue_where_a_place_has_one(world: SimpleNamespace) -> None:
    assert 'href="/nl/datos/"' in Client().get("/nl/datos-abiertos/").text
    Jurisdiction.objects.filter(slug="nl").update(unused_parts=["catalogue"])
    assert 'href="/nl/datos/"' not in Client().get("/nl/datos-abiertos/").text


@pytest.mark.slow
def test_what_was_sought_in_vain_is_asked_for_without_typing_it_again(world: SimpleNamespace) -> None:
    assert 'pedir/?que=bicis%20%26%20baches"' in Client().get("/nl/datos/", {"q": "bicis & baches"}).text


@pytest.mark.slow
@pytest.mark.postgres
def test_gender_and_groups_are_said_in_the_form_and_narrow_page_file_and_interface(world: SimpleNamespace) -> None:
    dataset, client = world.requests, Client()
    client.force_login(world.liaison.user)
    assert not {"groups", "has_gender_focus"} & set(json.loads(write_description(dataset)[0]))
    address, groups = reverse("catalogue:change", args=["nl", dataset.public_id]), ["older-persons", "domestic-workers"]
    typed = {one.name: one.value() or "" for one in client.get(address).context["form"]}
    typed |= {"revision": dataset.revision, "reason": "Faltaba.", "has_gender_focus": "on", "groups": groups[::-1]}

    assert client.post(address, typed).status_code == 302

    for asked in ({"gender": "yes"}, {"group": groups[0]}, {"group": groups[1]}):
        assert find(**asked) == [REQUESTS], asked
        table = Client().get("/nl/datos.csv", asked).text
        assert (REQUESTS in table, SCHOOLS in table) == (True, False), asked
    assert find(group="people-living-with-hiv") == []
    assert count_facets()["Con perspectiva de género"] == 1
    assert "Personas adultas mayores; " in Client().get(dataset.get_absolute_url()).text
    dataset.refresh_from_db()
    assert json.loads(write_description(dataset)[0])["groups"] == groups
    assert Client().get(f"/api/v1/datasets/{dataset.public_id}").json()["groups"] == groups
