"""The explorer's answers for programs and as files, and what it says to questions that it cannot follow."""

from __future__ import annotations

import csv
import io
import json
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from django.http import QueryDict
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.actions.datasets import WORKFLOW
from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.explorer import answering, vocab
from tequio.catalogue.explorer.fields import name_fields
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.queries.saying import say_answer
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.test_explorer_pages import REQUESTS
from tequio.catalogue.usage import counters
from tequio.people.tests.worlds import nuevo_leon
from tequio.tables.query.building import Builder
from tests.chance import tries

WRONG = {
    "nada.es=1": "Usa una de estas: folio, fecha_recepcion",
    "tema.desde=a": "tema.es, tema.contiene, tema.falta",
    "monto.desde=1e999": "Escríbelo con cifras",
    "monto.desde=" + "9" * 40: "no es un número",
    "fecha_recepcion.en=31/02/2023": "Escribe un día",
    "fecha_recepcion.en=2022&fecha_recepcion.en=2023": "un solo valor",
    "agrupar=tema.mes": "no tiene fechas",
    "agrupar=tema&agrupar=sexo&agrupar=folio": "2 columnas como máximo",
    "agrupar=tema&orden=folio": "tema, .filas",
    "medir=tema.suma": "tema.distintos",
    "filas=0": "de 1 a 1,000",
    "buscar=" + "a" * 1001: "demasiado largo",
    "despues=%F0%9F%99%82": "primera página",
}


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    world = nuevo_leon(at)
    world.version = worlds.published(world, at, REQUESTS.replace("Pregunta 1\n", "=1+1\n")).current
    world.url = world.version.get_absolute_url()
    return world


def take(world: SimpleNamespace, address: str) -> bytes:
    answer = Client().get(f"{world.url}respuesta.{address}")
    assert answer.status_code == 200
    return b"".join(answer)


@pytest.mark.slow
def test_a_program_pages_through_an_answer_and_keeps_it(world: SimpleNamespace, client: Client) -> None:
    answer = client.get(
        f"{world.url}tabla.json?tema.es=Salud&filas=10&orden=folio&columnas=folio,fecha_recepcion,monto"
    )
    first, second = answer.json(), client.get(answer.json()["next"]).json()

    assert (first["total"], len(second["rows"]), second["next"]) == (16, 6, None)
    assert first["rows"][:2] == [[1000, "2023-01-15", None], [1001, "2023-03-15", 100.5]]
    assert first["version"]["sha256"] == world.version.sha256
    assert client.get(second["previous"]).json()["rows"] == first["rows"]
    held = client.get(answer.wsgi_request.get_full_path(), headers={"If-None-Match": answer["ETag"]})
    for one, status in ((answer, 200), (held, 304)):
        assert (one.status_code, one["Access-Control-Allow-Origin"], one["Cache-Control"]) == (status, "*", "no-cache")
    grouped = client.get(
        f"{world.url}tabla.json?agrupar=fecha_recepcion.anio", headers={"If-None-Match": answer["ETag"]}
    )
    assert (grouped.json()["rows"], grouped.json()["total"]) == ([[2022, 30], [2023, 40]], 70)


def test_a_file_has_the_whole_answer_and_no_formula(world: SimpleNamespace) -> None:
    query = "?fecha_recepcion.en=2023&orden=monto&columnas=texto,fecha_recepcion,monto&filas=5"
    world.version.columns.filter(name="monto").update(title="=Monto")

    lines = list(csv.reader(io.StringIO(take(world, f"csv{query}").decode())))
    sheet = list(openpyxl.load_workbook(io.BytesIO(take(world, f"xlsx{query}"))).active)
    told = json.loads(take(world, f"json{query}"))

    assert len(lines) - 1 == len(sheet) - 1 == len(told["rows"]) == told["total"] == 40
    assert lines[:2] == [["texto", "fecha_recepcion", "monto"], ["'=1+1", "2023-03-15", "100.50"]]
    assert [one.value for one in sheet[1]] == ["=1+1", datetime.fromisoformat("2023-03-15"), 100.5]
    assert (sheet[0][2].value, sheet[0][2].data_type, sheet[1][0].data_type) == ("=Monto", "s", "s")
    assert told["rows"][0] == ["=1+1", "2023-03-15", 100.5]
    assert take(world, "csv?agrupar=folio").count(b"\n") == 71


def test_a_workbook_says_what_was_asked_and_of_which_version(world: SimpleNamespace, settings: Any) -> None:
    settings.IS_DEMO = True

    book = openpyxl.load_workbook(io.BytesIO(take(world, "xlsx?tema.es=Salud")))

    notice, *_named, sha256, sentence, address = (line for (line,) in book["Fuente"].values)
    assert notice.startswith("Demostración")
    assert sha256 == f"SHA-256 {world.version.sha256}"
    assert "es «Salud»" in sentence
    assert address.endswith(f"{world.url}tabla/?tema.es=Salud")


def test_a_file_beyond_its_limit_is_refused_and_never_cut(world: SimpleNamespace, monkeypatch: Any) -> None:
    monkeypatch.setitem(vocab.MOST_CELLS, "xlsx", 96)
    client = Client(headers={"Accept": "text/html"})

    for query, most in (("", 16), ("?agrupar=folio", 48)):
        refused = client.get(f"{world.url}respuesta.xlsx{query}")
        assert (refused.status_code, f"caben {most} filas" in refused.text) == (400, True)
    assert take(world, "xlsx?tema.es=Salud")
    assert "Para Excel, redúcela a 16 filas" in client.get(f"{world.url}tabla/").text


def test_a_wrong_question_is_told_what_to_do(world: SimpleNamespace, client: Client) -> None:
    for query, advice in WRONG.items():
        for address in ("tabla/", "tabla.json"):
            answer = client.get(f"{world.url}{address}?{query}")
            assert (answer.status_code, advice in answer.text) == (400, True), (address, query)
    assert client.get(f"{world.url}respuesta.csv?nada=1").json()["status"] == 400


@pytest.mark.slow
@pytest.mark.parametrize("action", [withdraw_version, WORKFLOW.withdraw, erase_version])
def test_nothing_that_was_kept_answers_for_what_was_taken_back(world: SimpleNamespace, at: datetime, action) -> None:
    urls = [f"{world.url}{one}?agrupar=tema" for one in ("tabla/", "tabla.json", "respuesta.csv")]
    before = [Client().get(one) for one in urls]
    assert all("Salud" in b"".join(one).decode() for one in before)

    # Nothing runs after the commit, as on another host: its copies and its memory are as they were.
    which = {"item": world.version.dataset} if action == WORKFLOW.withdraw else {"version": world.version}
    action(**which, reason="Traía datos personales.", actor=world.liaison, at=at)

    for url in urls:
        answer = Client().get(url, headers={"If-None-Match": before[1]["ETag"]})
        assert (answer.status_code, "Obra pública" in answer.text) == (410, False)


def test_an_answer_costs_one_query_whoever_asks_and_is_counted(
    world: SimpleNamespace, client: Client, django_assert_num_queries: Any, monkeypatch: Any
) -> None:
    counted: list[tuple[str, str]] = []
    monkeypatch.setattr(counters, "count_use", lambda *use: counted.append(use))
    client.force_login(world.liaison.user)
    url = f"{world.url}tabla.json?tema.es=Salud"
    first = client.get(url)
    monkeypatch.setattr(answering, "WishReader", None)  # what was written once is not even read again

    with django_assert_num_queries(1):
        again = client.get(url)
    client.get(url, headers={"User-Agent": "Googlebot/2.1"})

    assert (again.content, again["ETag"], again.json()["total"]) == (first.content, first["ETag"], 16)
    assert (again["X-Frame-Options"], again["X-Content-Type-Options"]) == ("DENY", "nosniff")
    assert again["Content-Security-Policy"] == "default-src 'none'; frame-ancestors 'none'"
    assert (again["Content-Length"], again["Cache-Control"]) == (str(len(first.content)), "no-cache")
    assert counted == [(world.version.dataset.public_id, "calls")] * 2


def test_a_refusal_is_in_the_language_of_whoever_asks(world: SimpleNamespace, client: Client) -> None:
    url = f"{world.url}tabla.json?orden=nada"

    titles = [client.get(url, headers={"Accept-Language": one}).json()["title"] for one in ("en", "es", "en")]

    assert titles[0] == titles[2] == "The question is not understood" != titles[1]


def test_a_kept_answer_is_for_its_own_address_alone(world: SimpleNamespace, client: Client) -> None:
    url = f"{world.url}tabla.json"
    assert client.get(url).status_code == 200

    assert client.get(url, headers={"Host": "otro.example"}).status_code == 400
    assert client.post(url).status_code == 405
    for other in (url.replace("/nl/", "/zz/"), url.replace("/v1/", "/v2/"), f"{url}?tema.es=%00"):
        assert client.get(other).status_code == 404


def test_what_was_written_is_forgotten_with_its_database(world: SimpleNamespace, client: Client, settings: Any) -> None:
    url = f"{world.url}tabla.json?filas=3"
    client.get(url)
    assert copies.find_written(world.version, settings.BASE_URL + url)

    copies.database_path(world.version).unlink()
    copies.forget_removed()

    assert copies.find_written(world.version, settings.BASE_URL + url) is None


TYPES = {"tema": "VARCHAR", "-n": "BIGINT", "a.b": "DOUBLE", "día": "TIMESTAMP", "orden": "BOOLEAN", "_": "DATE"}
FIELDS = name_fields(tuple(TYPES.items()))
KEYS = st.sampled_from([*TYPES, *(one.key for one in FIELDS)])
DOTTED = st.builds("{}.{}".format, KEYS, st.sampled_from([*vocab.Test, *vocab.PARTS, *vocab.MEASURES]))
VALUES = st.sampled_from(["2023", "9999", "0000", "ene-23", "1,5", "1.234", "sí", "2023-01-05T10:00", "-.filas"])


@pytest.mark.slow
@tries(300)
@given(
    st.lists(
        st.tuples(DOTTED | KEYS, VALUES | st.text(max_size=6))
        | st.tuples(st.sampled_from(vocab.WORDS), KEYS | DOTTED | VALUES | KEYS.map("-{}".format)),
        max_size=6,
    )
)
def test_whatever_is_read_can_be_asked_and_its_link_reads_the_same(pairs: list[tuple[str, str]]) -> None:
    query = QueryDict(mutable=True)
    for name, value in pairs:
        query.appendlist(name, value)

    wish = WishReader(FIELDS, query.lists()).wish
    again = WishReader(FIELDS, QueryDict(wish.write_address("")[1:]).lists())

    assert (again.problems, again.wish) == ([], wish)
    builder = Builder(wish.make_question(), TYPES)
    assert (builder.groups() if wish.is_grouped else builder.rows()).sql
    assert say_answer(wish, 1, 2)
