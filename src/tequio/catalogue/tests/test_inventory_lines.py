"""Inventories, reviews, attributes, needs and the strategy: private until published, corrected with a reason."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, datetime
from hashlib import sha256
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.catalogue.inventory import actions, queries
from tequio.catalogue.inventory.lists import LISTS
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Need, Phase, Strategy
from tequio.catalogue.inventory.vocab import CHECKS, DEFAULT_ATTRIBUTES
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_inventory import SAID, draft_line, open_browser, publish_line, review_version
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.people.tests import worlds as places
from tequio.record import queries as record

pytestmark = pytest.mark.postgres


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield places.nuevo_leon(at)


def agree_to(client: Client, url: str) -> dict[str, str]:
    """Return what the page that names some drafts sends back."""
    found = re.search(r'name="seen" value="(\w+)"', client.get(url).text)
    assert found
    return {"seen": found[1]}


@pytest.mark.slow
@pytest.mark.parametrize("kind", SAID, ids=lambda kind: kind.__name__)
def test_a_line_is_private_then_public_then_corrected_then_withdrawn(world: SimpleNamespace, kind: type[Line]) -> None:
    client, listed, first = open_browser(world.coordination), f"/nl/{LISTS[kind].route}/", kind.TOLD[0]
    typed = SAID[kind] | {"institution": world.institutions.culture.pk, "exists": "on", first: "<b>Uno</b>"}
    url = client.post(f"/nl/datos/{kind.NOUN}/agregar/", typed)["Location"]
    assert "&lt;b&gt;Uno" in client.get(listed).text
    assert ("Uno" in Client().get(listed).text, Client().get(url).status_code) == (False, 404)

    client.post(f"{url}publicar/")
    assert "&lt;b&gt;Uno" in Client().get(listed).text
    typed |= {first: "Otro nombre", "revision": 0}
    assert client.post(f"{url}corregir/", typed).status_code == 422
    assert client.post(f"{url}corregir/", typed | {"reason": "Estaba mal."}).status_code == 302
    assert client.post(f"{url}corregir/", typed | {first: "Tarde", "reason": "Yo."}).status_code == 422

    assert "Estaba mal." in Client().get(url).text
    fact = record.of_types("catalogue.line-corrected", tenant=world.jurisdiction.urn).get().stated
    assert fact
    assert fact.data["text"] == sha256(Client().get(f"{url[:-1]}.json").content).hexdigest()
    assert client.post(f"{url}eliminar/").status_code == 403
    client.post(f"{url}retirar/", {"reason": "Ya no aplica."})
    assert "Otro nombre" not in Client().get(listed).text + open_browser(world.other_liaison).get(listed).text
    assert re.search(rf'(?s)href="{url}".*Retirado|Lo que se retiró.*href="{url}"', client.get(listed).text)
    assert "Otro nombre" not in client.get(f"{listed[:-1]}.csv").getvalue().decode()
    assert "Ya no aplica." in Client().get(url).text


def test_an_institution_keeps_only_its_own_inventory(world: SimpleNamespace, at: datetime) -> None:
    line, other = draft_line(world, Holding, at), world.institutions.participation

    assert line.title not in open_browser(world.other_liaison).get("/nl/inventario-de-datos/").text
    assert line.title in open_browser(world.liaison).get("/nl/inventario-de-datos/").text
    assert line.title not in open_browser(world.liaison).get("/nl/inventario-de-datos.csv").text
    with pytest.raises(Denied):
        actions.WORKFLOW.publish(item=line, actor=world.other_liaison, at=at)
    with pytest.raises(Denied):
        actions.WORKFLOW.change(item=line, values={"institution": other}, actor=world.liaison, at=at)
    with pytest.raises(Refused, match="ya tiene estos datos"):
        draft_line(world, Holding, at, title=line.title.upper())
    with pytest.raises(Refused, match="publicado"):
        draft_line(world, Holding, at, title="Otro", dataset=worlds.draft(world, at))


def test_inventories_are_summed_by_institution_also_after_a_merge(world: SimpleNamespace, at: datetime) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    culture = world.institutions.culture
    twin = people.add_institution(jurisdiction=world.jurisdiction, name="Cultura del Estado", sector="government", **by)
    rows = [
        {"institution": twin, "title": "Teatros", "quality": "poor"},
        {"institution": world.institutions.participation, "title": "Juntas"},
    ]
    for one in actions.draft_holdings(jurisdiction=world.jurisdiction, rows=rows, **by):
        actions.WORKFLOW.publish(item=one, **by)
    publish_line(world, Holding, at, title="Solicitudes", dataset=worlds.published(world, at))
    publish_line(world, Holding, at, title="Lectores", exists=False)
    draft_line(world, Holding, at)
    people.merge_institutions(kept=culture, merged=twin, **by)

    sums = Client().get("/nl/inventario-por-institucion.csv").text.splitlines()
    own = Client().get("/nl/inventario-de-datos.json", {"institution": culture.public_id}).json()["records"]

    assert sums[1:] == ["Secretaría de Cultura,3,1,1,1,1,3", "Secretaría de Participación,1,0,1,0,0,0"]
    page = html.fromstring(Client().get("/nl/inventario-por-institucion/").text)
    assert [one.text_content().strip() for one in page.xpath("//tbody/tr/td[last()]")] == ["1 de 3", "sin dato"]
    assert {one["title"]: one["existence"] for one in own} == {
        "Teatros": "closed",
        "Solicitudes": "open",
        "Lectores": "missing",
    }


def test_a_second_person_reviews_a_version_and_the_government_cannot_touch_it(
    world: SimpleNamespace, at: datetime
) -> None:
    dataset, client = worlds.published(world, at), open_browser(world.civil_society)
    form, reviews = f"{dataset.versions.get().get_absolute_url()}revisar/", f"/nl/datos/{dataset.public_id}/revisiones/"
    typed = dict.fromkeys(CHECKS, "met") | {"timely": "unmet"}
    assert [open_browser(one).get(form).status_code for one in (world.liaison, world.coordination)] == [403, 403]
    assert "Di cuál es el problema" in client.post(form, typed).text

    url = client.post(form, typed | {"timely_issue": "Termina en mayo."})["Location"]
    assert open_browser(world.coordination).get(url).status_code == 404
    assert "Termina en mayo." not in Client().get(reviews).text
    client.post(f"{url}publicar/")

    for page in (reviews, "/nl/revisiones-de-datos/", "/nl/revisiones-de-datos.csv", "/api/v1/appraisals"):
        assert "Termina en mayo." in Client().get(page).text
    assert "cumple 5 de 6" in Client().get(dataset.get_absolute_url()).text
    assert client.get(form)["Location"] == url
    assert client.post(form, dict.fromkeys(CHECKS, "met")).status_code == 422
    for other in (world.coordination, world.monitoring):
        assert open_browser(other).post(f"{url}retirar/", {"reason": "No."}).status_code == 403


@pytest.mark.slow
def test_a_review_stays_with_its_version(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.published(world, at)
    review = review_version(world, dataset.versions.get(), at)
    second = worlds.publish(world, dataset, at, worlds.REQUESTS + "A-007,2023-06-02,Salud,Mujer,3\n")

    same = actions.WORKFLOW.change(
        item=review, values={"version": second}, reason="Otra.", actor=world.monitoring, at=at
    )

    assert (same.version.number, list(queries.appraisals_of(second))) == (1, [])
    with pytest.raises(Denied):
        review_version(world, worlds.keep(world, dataset, at, "folio\nA-1\n"), at)
    assert Appraisal.objects.count() == 1


def test_a_place_adopts_the_default_attributes_and_changes_them(world: SimpleNamespace, at: datetime) -> None:
    guide, client, publish = "/nl/atributos-de-datos/", open_browser(world.coordination), "/nl/datos/atributo/publicar/"
    assert all(one in Client().get(guide).text for one in ("No obligan a nadie", "Legibles por máquinas"))

    for _twice in range(2):
        client.post("/nl/datos/atributo/adoptar/")
    seen, line = agree_to(client, publish), Attribute.objects.get(title="Gratuitos")
    actions.WORKFLOW.change(item=line, values={"norm": "Lineamientos de 2023"}, actor=world.coordination, at=at)

    assert client.post(publish, seen).status_code == 422
    assert client.post(publish, agree_to(client, publish)).status_code == 302
    assert queries.published_lines(Attribute).count() == len(DEFAULT_ATTRIBUTES)
    shown = Client().get(guide).text
    assert ("Lineamientos de 2023" in shown, "No obligan a nadie" in shown) == (True, False)


def test_all_of_ones_own_drafts_are_deleted_at_once(world: SimpleNamespace, at: datetime) -> None:
    draft_line(world, Holding, at)
    publish_line(world, Holding, at, title="Público")
    rows = [{"institution": world.institutions.participation, "title": "Ajeno"}]
    actions.draft_holdings(jurisdiction=world.jurisdiction, rows=rows, actor=world.other_liaison, at=at)
    client, url = open_browser(world.liaison), "/nl/datos/inventario/eliminar/"

    client.post(url, agree_to(client, url))

    assert set(Holding.objects.values_list("title", flat=True)) == {"Público", "Ajeno"}


def test_needs_stand_by_their_priority(world: SimpleNamespace, at: datetime) -> None:
    for title, priority in (("Aula", "3-low"), ("Servidor", "1-high"), ("Cursos", "2-medium")):
        publish_line(world, Need, at, title=title, priority=priority)

    found = Client().get("/nl/necesidades-de-datos.json").json()["records"]

    assert [one["title"] for one in found] == ["Servidor", "Cursos", "Aula"]


def test_the_strategy_warns_of_a_phase_for_which_nobody_is_responsible(world: SimpleNamespace, at: datetime) -> None:
    publish_line(world, Strategy, at)
    phase, warning = publish_line(world, Phase, at), "Estas fases no tienen responsable"
    assert warning in Client().get("/nl/estrategia-de-datos/").text

    values = {"institution": world.institutions.culture}
    actions.WORKFLOW.change(item=phase, values=values, reason="Se acordó.", actor=world.coordination, at=at)

    assert warning not in Client().get("/nl/estrategia-de-datos/").text
    with pytest.raises(Refused, match="Ya hay una estrategia"):
        draft_line(world, Strategy, at)
    with pytest.raises(Refused) as refusal:
        draft_line(world, Phase, at, ends_on=date(2023, 1, 1))
    assert refusal.value.field == "ends_on"
