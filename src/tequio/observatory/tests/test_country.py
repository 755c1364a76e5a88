"""The country on one page: each figure is its list, and nobody is accused or named without ground."""

from __future__ import annotations

import csv
import io
import re
from html import unescape
from urllib.parse import parse_qs, urlsplit

import pytest
from openpyxl import load_workbook
from protego import Protego

from tequio.kit.actor import SYSTEM
from tequio.observatory.actions._revising import revise_observatory
from tequio.observatory.country import exports, tally
from tequio.observatory.country.drawing import share_threads
from tequio.observatory.country.queries.repeated import group_repeats
from tequio.observatory.country.queries.ties import resolve_ties
from tequio.observatory.country.tasks import count_observatories
from tequio.observatory.models import ObservedCommitment, ObservedPlace, ObservedSite, ObservedTie
from tequio.people.tests import worlds
from tequio.people.tests.kept import kept
from tequio.plans.actions import load_reference

HERE = "/nl/observatorio/"


@kept
def with_terms(at):
    made = worlds.nuevo_leon(at)
    load_reference(actor=SYSTEM, at=at)
    made.at = at
    return made


@pytest.fixture
def world(db, at):
    return with_terms(at)


def add_place(world, name, standing="sound", **more):
    here = {"jurisdiction": world.jurisdiction}
    address = f"https://s{ObservedSite.objects.count()}.example"
    told = {"address": address, "name": f"Sitio de {name}", "since": world.at, "copied_at": world.at}
    site = ObservedSite.objects.create(**here, **told, standing=standing) if standing else None
    return ObservedPlace.objects.create(**here, site=site, name=name, **{"level": "municipality", **more})


def promise(place, title, fate, **more):
    revise_observatory(place.jurisdiction_id)
    told = {"is_proven": True} if place.site else {"source": "Archivo", "source_sheet": "Hoja", "source_row": 7}
    return place.commitments.create(jurisdiction=place.jurisdiction, title=title, fate=fate, **told | more)


@pytest.fixture
def country(world):
    town, world.silent = add_place(world, "Zapopan", state_key="14"), add_place(world, "Villa Muda", "silent")
    promise(town, "Presupuesto abierto", "kept", goals=[16, 16, 6], areas=["open-data"])
    promise(town, "Árboles contados", "kept-late", goals=[16], days_late=9)
    promise(town, "Obras a la vista", "late", days_late=31, areas=["Agua & ríos"], is_proven=False)
    steps = [{"key": "a", "title": "Medir los pozos", "status": "stuck", "ends_on": "2024-02-03"}]
    world.late = promise(world.silent, "Agua medida", "late", days_late=30, areas=["Pozos mudos"], steps=steps)
    world.old = promise(
        add_place(world, "Zapopan", "", state_key="14"), "Presupuesto abierto", "kept", source_fate="OK"
    )
    promise(add_place(world, "Ultramar", "", is_abroad=True), "Open budget", "failed")
    promise(add_place(world, "Allende", is_abroad=True), "Open courts", "unknown")
    return world


def read_rows(client, query):
    return list(csv.DictReader(io.StringIO(client.get(f"{HERE}compromisos.csv{query}").text)))


@pytest.mark.slow
@pytest.mark.postgres
def test_origins_are_counted_apart_and_each_figure_is_its_list(client, country):
    answers = {"": "2 de 4", "?estado=14": "2 de 3", "?estado=00": "0 de 1"}
    for query, answer in (answers | {"?origen=historia": "1 de 1", "?origen=extranjero": "0 de 1"}).items():
        html = client.get(HERE + query).text
        assert f"<strong>{answer}</strong>" in html
        figures = re.findall(r'compromisos/(\?[^"]*)">(?:[^<]*: |<span>[^<]*</span> )(?:<b>)?(\d+)', html)
        assert len(figures) > 5
        for asked, number in figures[:: 3 if query else 1]:
            assert len(read_rows(client, unescape(asked))) == int(number), asked
    assert "municipio=14120" in client.get(f"{HERE}?estado=14").text
    assert len(read_rows(client, "?municipio=14120&origen=sitios")) == 3
    assert [one["title"] for one in read_rows(client, "?text=arboles+zapopan")] == ["Árboles contados"]
    assert [one["title"] for one in read_rows(client, "?origen=sitios&comprobado=no")] == ["Obras a la vista"]
    assert "Sin resultado conocido: 1" in client.get(f"{HERE}?origen=sitios-extranjeros").text


def test_nothing_kept_is_not_green(client, country):
    assert 'class="aloud most-late"' in client.get(f"{HERE}?estado=00").text


def test_an_empty_observatory_says_how_to_begin_and_history_alone_comes_first(client, world):
    assert "aún no se observa" in client.get(HERE).text
    assert HERE not in client.get("/nl/resultados/").text
    promise(add_place(world, "Antaño", ""), "Actas públicas", "kept")
    assert HERE in client.get("/nl/resultados/").text
    assert "<strong>1 de 1</strong>" in client.get(HERE).text


@pytest.mark.postgres
def test_a_silent_site_is_named_and_its_copy_is_read(client, country):
    assert re.search(r"Dejó de responder</dt>\s*<dd><a [^>]*>Sitio de Villa Muda", client.get(HERE).text)
    html = client.get(country.late.get_absolute_url()).text
    assert all(
        one in html
        for one in ("Medir los pozos", "3 de febrero de 2024", "Dejó de responder", "había pasado hacía 30 días, al ")
    )
    assert "<dd>OK</dd>" in client.get(country.old.get_absolute_url()).text
    (row,) = read_rows(client, f"?sitio={country.silent.site.public_id}")
    assert (row["standing"], row["copied_on"]) == ("silent", str(country.jurisdiction.day_of(country.at)))


@pytest.mark.slow
@pytest.mark.postgres
def test_a_large_tally_waits_for_its_job_and_names_nothing_that_was_retired(client, country, monkeypatch):
    monkeypatch.setattr(tally, "FEW", 1)
    promise(country.silent, "Agua medida", "failed", plan="Anterior")
    pages = ("", "?estado=00", "promesas-repetidas/", f"compromisos/?lugar={country.silent.public_id}")
    assert all("Villa Muda" in client.get(HERE + one).text for one in pages)
    ObservedPlace.objects.filter(pk=country.silent.pk).update(is_counted=False)
    ObservedSite.objects.filter(standing="silent").update(standing="retired")
    revise_observatory(country.jurisdiction.pk)
    assert not any(re.search("Villa Muda|Pozos mudos|Agua medida", client.get(HERE + one).text) for one in pages)
    assert client.get(country.late.get_absolute_url()).status_code == 404
    behind = client.get(HERE)
    assert all(one in behind.text for one in ("<strong>2 de 5</strong>", "Cifras del"))
    assert client.get(HERE, headers={"If-None-Match": behind["ETag"]}).status_code == 304
    count_observatories.call()
    html = client.get(HERE, headers={"If-None-Match": behind["ETag"]}).text
    assert "<strong>2 de 3</strong>" in html
    assert "Cifras del" not in html


@pytest.mark.slow
def test_the_workbook_has_the_sums_and_the_rows(client, country, monkeypatch):
    book = load_workbook(io.BytesIO(client.get(f"{HERE}pais.xlsx").content))
    for sheet, total in {
        "Estado por estado": 4,
        "Por gobierno": 4,
        "Agenda 2030": 5,
        "Por tiempo de atraso": 2,
    }.items():
        assert sum(row[1] for row in list(book[sheet].values)[1:]) == total
    assert any("16. Paz, justicia e instituciones sólidas" in row for row in book["Compromisos"].values)
    assert {"Agua medida", "Atrasado", "Dejó de responder"} <= set(list(book["Compromisos"].values)[2])
    with exports.take_turn_to_write():
        assert client.get(f"{HERE}pais.xlsx").status_code == 503
    monkeypatch.setattr(exports, "MOST_ROWS", 3)
    book = load_workbook(io.BytesIO(client.get(f"{HERE}pais.xlsx").content))
    assert "más de 3 compromisos" in str(list(book.worksheets[-1].values))


def test_a_strangers_words_stay_text_and_wrong_questions_are_refused(client, world):
    bad, url = '=1+1"><script>x</script>', "javascript:alert(1)"
    place = add_place(world, bad, "otherwise", state_key="14")
    steps = [{"title": bad, "status": bad, "ends_on": None}]
    one = promise(place, bad, "failed", areas=[bad], url=url, summary=bad, steps=steps, plan=bad)
    promise(place, bad, "failed")
    place.ties.create(title=bad, url=url, relation="replicates", target_name=bad, target_url=url)
    for page in ("", "?estado=14", "compromisos/", f"compromisos/{one.public_id}/", "replicas/", "promesas-repetidas/"):
        html = client.get(HERE + page).text
        assert "&lt;script&gt;x" in html
        assert not re.search("<script>x|javascript:", html)
    book = load_workbook(io.BytesIO(client.get(f"{HERE}pais.xlsx").content))
    assert all(cell.data_type != "f" for sheet in book for row in sheet for cell in row)
    assert read_rows(client, "")[0]["title"] == f"'{bad}"
    for page in ("?estado=99", "?origen=x", "faltan/00/", "faltan/14999/", "compromisos/?retraso=x&lugar=%00&tema=%00"):
        assert client.get(HERE + page).status_code in (400, 404, 422), page


def test_only_what_was_left_undone_in_two_plans_is_called_repeated(world):
    site, book, far = (
        add_place(world, "Villa"),
        add_place(world, "Villa", ""),
        add_place(world, "X", "", is_abroad=True),
    )
    title = "Padrón de proveedores sancionados"
    again = (site, "Crear el padrón público de proveedor sancionado 2024", "late", 2024)
    for others, is_found in (
        ([again], True),
        ([(book, title, "failed", 2017)], True),
        ([again, (site, title, "open", 2026), (far, title, "kept", 2020)], True),
        ([(book, title, "failed", 2016)], False),
        ([(site, title, "failed", 2018)], False),
        ([(site, title, "open", 2024)], False),
        ([(far, title, "failed", 2024)], False),
        ([(site, "Padrón de notarios sancionados", "failed", 2024)], False),
        *(([again, (book, f"Nuevo {title}", one, 2020)], False) for one in ("kept", "kept-late", "claimed", "unknown")),
    ):
        ObservedCommitment.objects.all().delete()
        for place, words, fate, year in [(book, title, "failed", 2016), *others]:
            promise(place, words, fate, year=year)
        assert bool(group_repeats(world.jurisdiction.pk)) == is_found, others


@pytest.mark.postgres
def test_a_tie_finds_its_commitment_by_urn_address_or_a_name_that_only_one_has(client, world):
    nation, town = add_place(world, "Federación", level="country"), add_place(world, "Villa")
    meant = promise(
        nation, "Gasto abierto", "kept", key="urn:tequio:a:commitment:0123456789", url="https://a.example/g/"
    )
    for place, title in ((nation, "Doble"), (nation, "Doble"), (town, "Gasto abierto")):
        promise(place, title, "open")
    for told in (
        {"target_key": meant.key},
        {"target_url": "https://a.example/g"},
        {"target_url": "https://antes.example/mx/compromisos/0123456789-otro/"},
        {"target_name": "GASTO abierto."},
        {"target_name": "Doble"},
    ):
        ObservedTie.objects.create(place=town, title="Cuentas claras", relation="replicates", **told)
    found = [(one.by, one.target) for one in resolve_ties(world.jurisdiction.pk)]
    assert found == [("urn", meant), ("address", meant), ("address", meant), ("name", meant), ("", None)]
    assert "Quién lo retoma (4)" in client.get(meant.get_absolute_url()).text
    assert "Prácticas que replican: 5" in client.get(HERE).text
    assert "4 resultados" in client.get(f"{HERE}replicas/?text=federacion").text


def test_whoever_has_no_site_here_can_be_invited(client, country):
    html = client.get(f"{HERE}faltan/").text + client.get(f"{HERE}faltan/?estado=14").text
    assert [f"faltan/{key}/" in html for key in ("14", "14039", "14120", "19")] == [True, True, False, False]
    mail = re.search(r'href="(mailto:[^"]*)"', client.get(f"{HERE}faltan/14039/").text)
    assert parse_qs(urlsplit(unescape(mail[1])).query)["body"][0].startswith("Al gobierno de Guadalajara, Jalisco:\r\n")
    assert "no necesita invitación" in client.get(f"{HERE}faltan/14120/").text


def test_crawlers_read_pages_and_no_combination_of_filters(client, site):
    robots = Protego.parse(client.get("/robots.txt").text)
    assert all(robots.can_fetch(HERE + one, "x") for one in ("", "compromisos/", "compromisos/abc/", "faltan/"))
    assert not any(robots.can_fetch(HERE + one, "x") for one in ("?estado=14", "compromisos/?ods=1", "pais.xlsx"))


def test_one_late_among_thousands_keeps_its_thread():
    assert (share_threads([5000, 0, 1]), share_threads([2, 0, 1]), share_threads([0])) == ([20, 0, 1], [2, 0, 1], [0])


def test_silence_is_named_and_ranks_worse_than_a_reported_delay(world, client):
    promise(add_place(world, "Zapopan", state_key="14"), "Informado", "late", days_late=30)
    steps = [{"key": "a", "title": "Medir", "status": "not-started", "ends_on": None, "is_late_unreported": True}]
    town = add_place(world, "Celaya", state_key="11")
    quiet = promise(town, "Callado", "late", days_late=30, is_late_unreported=True, steps=steps)

    assert [(one["title"], one["fate"]) for one in read_rows(client, "")] == [
        ("Callado", "late"),
        ("Informado", "late"),
    ]
    assert client.get(quiet.get_absolute_url()).text.partition("<main")[2].count("Pasó su fecha, sin informe") == 2
    assert set(re.findall(r"<a [^>]*?(\w+-late|most-kept|unjudged)", client.get(HERE).text)) == {"most-late"}
