"""Whoever plans a workshop…"""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import datetime
from hashlib import sha256
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.files.models import File
from tequio.gatherings import actions as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.tests import worlds as meetings
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.plans.tests.worlds import nuevo_leon
from tequio.record import queries as record
from tequio.training import actions
from tequio.training.library.models import Material
from tequio.training.models import Cycle, Workshop
from tequio.training.tests import worlds
from tequio.training.tests.worlds import send_form

pytestmark = pytest.mark.postgres

TYPED = {"title": "Datos <b>", "purpose": "Aprender", "audience": "Enlaces", "on": "30/05/2024", "venue": "Sala"}
SLIDES = {"title": "Láminas", "credit": "Formación", "licence": "cc-by-nc-sa-4.0"}


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    made = nuevo_leon(at)
    with clock.frozen(at):
        made.browser = browser(made.coordination)
        yield made


def test_writes_it_in_one_form_and_everybody_reads_one_page(world: Any, at: datetime, client: Client) -> None:
    cycle = worlds.cycle(world, at)
    url = f"/nl/talleres/nuevo/?etapa={cycle.stages.all()[1].public_id}"
    send_form(world.browser, url, **TYPED, starts="10:00", duration="1,5 h", commitment=world.lab.pk)
    made = Workshop.objects.get()
    assert client.get(made.get_absolute_url()).status_code == 404
    assert made.public_id not in client.get(cycle.get_absolute_url()).text

    world.browser.post(made.gathering.address("announce"))

    shown = client.get(made.address("workshop"), follow=True).text
    for words in ("Datos &lt;b&gt;", "10:00 a 11:30", "1 h 30 min", "Enlaces", "2. Limpieza", world.lab.title):
        assert words in shown
    assert made.get_absolute_url() in client.get(cycle.get_absolute_url()).text
    assert world.browser.get(made.gathering.address("edit"))["Location"] == made.address("edit")
    facts = record.feed().count()
    assert send_form(world.browser, made.address("edit"), reason="Sin cambios").redirect_chain
    assert record.feed().count() == facts


@pytest.mark.slow
@pytest.mark.parametrize("duration", ["0", "-2", "99999"])
def test_is_refused_a_duration_that_is_none(world: Any, duration: str) -> None:
    answer = send_form(world.browser, "/nl/talleres/nuevo/", **TYPED, duration=duration)

    assert list(answer.context["form"].errors) == ["duration"]
    assert not Gathering.objects.exists()


@pytest.mark.slow
def test_keeps_the_programme_in_order_and_in_the_record(world: Any, at: datetime, client: Client) -> None:
    made, typed = worlds.announced(world, at), {"partes-2-organisation": world.institutions.culture.name.upper()}
    for n, title in enumerate(("Ejercicio", "Charla", "Intervención")):
        typed |= {f"partes-{n}-title": title, f"partes-{n}-minutes": "25"}
    url = made.address("programme")
    assert "Elige el sector" in send_form(world.browser, url, **typed, reason="Ya hay").text
    send_form(world.browser, url, **typed, **{"partes-2-sector": "government"}, reason="Ya hay")

    send_form(world.browser, url, **{"partes-2-position": "1", "partes-1-DELETE": "on"}, reason="Otro orden")

    text = client.get(f"{made.get_absolute_url()[:-1]}.json").content
    assert [one["title"] for one in json.loads(text)["workshop"]["programme"]] == ["Intervención", "Ejercicio"]
    assert sha256(text).hexdigest() in str(record.feed().filter(subject=made.urn).latest("pk").stated)
    shown = client.get(made.get_absolute_url()).text
    for words in ("10:25", "incluye 1 intervención del gobierno", "Otro orden", world.institutions.culture.name_url):
        assert words in shown


@pytest.mark.parametrize(
    "wrong",
    [{"reason": ""}, {"revision": 7}, {"rows": [{"title": "Larga", "minutes": 121}]}, {"rows": [{"title": "a"}] * 61}],
)
def test_saves_nothing_of_a_programme_that_is_refused(world: Any, at: datetime, wrong: Any) -> None:
    made = worlds.announced(world, at)
    said = {"rows": [{"title": "Charla"}], "revision": 0, "reason": "Faltaba"} | wrong

    with pytest.raises(Refused):
        actions.save_programme(workshop=made, **said, actor=world.coordination, at=at)

    assert not made.segments.exists()


@pytest.mark.slow
def test_completes_a_gathering_of_before_whose_kind_then_stays(world: Any, at: datetime) -> None:
    met = meetings.session(world, at, kind="workshop", hours="Por la tarde", purpose="Aprender")
    assert met.address("training:edit") in world.browser.get(met.get_absolute_url()).text

    send_form(world.browser, met.address("training:edit"), audience="Enlaces", duration="2")

    assert Workshop.objects.get(public_id=met.public_id).gathering.hours == "Por la tarde"
    with pytest.raises(Refused) as no:
        gatherings.WORKFLOW.change(item=met, values={"kind": "forum"}, revision=1, actor=world.coordination, at=at)
    assert no.value.field == "kind"


@pytest.mark.slow
def test_moves_and_renames_stages_without_losing_their_workshops(world: Any, at: datetime, client: Client) -> None:
    send_form(
        world.browser, "/nl/ciclos/nuevo/", title="Reservado", year="2024", stages="1. Uno\r\n2. Dos\r\n\r\n3. Tres"
    )
    cycle = Cycle.objects.get()
    made, url = worlds.announced(world, at, stage=cycle.stages.get(title="Dos")), f"{cycle.get_absolute_url()}editar/"
    for public in (made.get_absolute_url(), "/nl/talleres.csv", "/api/v1/workshops", "/nl/ciclos/"):
        assert b"Reservado" not in client.get(public).getvalue()

    send_form(world.browser, url, stages="Dos\nUno\nTres", publish="on")
    send_form(world.browser, url, stages="Primero\nUno", reason="Más corto")

    assert "1. Primero" in client.get(made.get_absolute_url()).text
    assert "tiene talleres" in send_form(world.browser, url, stages="Uno", reason="Aún más").text
    assert [one.title for one in cycle.stages.all()] == ["Primero", "Uno"]


@pytest.mark.parametrize("wrong", [{"credit": " "}, {"licence": ""}, {"link": ""}, {"link": "javascript:alert(1)"}])
def test_adds_no_material_without_credit_licence_and_content(world: Any, at: datetime, wrong: Any) -> None:
    with pytest.raises(Refused):
        worlds.material(world, at, **wrong)

    assert not Material.objects.exists()


@pytest.mark.slow
def test_shares_a_file_from_its_publication_to_its_withdrawal(world: Any, at: datetime, client: Client) -> None:
    made = worlds.announced(world, at)
    send_form(world.browser, made.address("add_material"), **SLIDES, upload=SimpleUploadedFile("a.txt", b"Primera"))
    first = Material.objects.get()
    url, old = first.get_absolute_url(), first.address
    assert client.get(old).status_code == 404
    assert "Láminas" not in client.get(made.get_absolute_url()).text

    send_form(world.browser, f"{url}editar/", publish="on")
    assert client.get(old).getvalue() == b"Primera"
    assert old in client.get(made.get_absolute_url()).text
    assert client.get("/api/v1/materials").json()["items"][0]["is_open"] is False

    send_form(world.browser, f"{url}editar/", upload=SimpleUploadedFile("b.txt", b"Segunda"), reason="Errata")
    assert (client.get(old).status_code, client.get(Material.objects.get().address).getvalue()) == (404, b"Segunda")

    send_form(world.browser, f"{url}retirar/", reason="Sin permiso", erase="on")
    assert "Sin permiso" in client.get(url).text
    assert "Láminas" not in client.get(made.get_absolute_url()).text
    assert not File.objects.exists()


def test_reuses_a_material_of_the_library(world: Any, at: datetime) -> None:
    made, kept = worlds.draft(world, at), worlds.material(world, at)

    assert kept.link in send_form(world.browser, made.address("choose_materials"), materials=[kept.pk]).text
    assert kept.link not in send_form(world.browser, made.address("choose_materials"), materials=[]).text
