"""A pledge is corrected: what was reported stays with its words, nobody undoes another, and nothing is stated twice."""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.agreements import actions
from tequio.agreements.models import Pledge
from tequio.agreements.tests import worlds
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.people.tests import worlds as places
from tequio.people.tests.kept import kept
from tequio.record import queries as record

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
AGENDA, ADDRESS = "Agenda de los espacios culturales", "https://cultura.example/agenda"
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> SimpleNamespace:
    return _with_reports(AT)


@kept
def _with_reports(at: datetime) -> SimpleNamespace:
    world = places.nuevo_leon(at)
    world.pledge = worlds.published(world, at, practices=[AGENDA, "Gasto 2023", "Obras"])
    for number in (1, 2):
        report = {"progress": "published", "url": ADDRESS}
        actions.report_practice(pledge=world.pledge, number=number, **report, actor=world.liaison, at=at)
    return world


@pytest.fixture
def keeper(world: SimpleNamespace, client: Client) -> Client:
    client.force_login(world.coordination.user)
    return client


def correct(world: SimpleNamespace, **more: Any) -> Pledge:
    """Correct the pledge of the world: it says what it said, unless told otherwise."""
    said = {"practices": [one.title for one in world.pledge.practices.all()]} | more
    values = worlds.letter(world, AT, **said)
    return actions.WORKFLOW.change(
        item=world.pledge, values=values, reason="Así dice la carta.", actor=world.coordination, at=AT
    )


def typed(client: Client, address: str) -> dict[str, Any]:
    """Return what the form at an address holds when it opens."""
    form = client.get(address).context["form"]
    return {field.name: value for field in form if (value := field.value()) is not None}


def address_of(pledge: Pledge, verb: str) -> str:
    return f"/nl/cartas-compromiso/{pledge.public_id}/{verb}/"


def count_facts(pledge: Pledge) -> int:
    return record.feed().filter(subject=pledge.urn).count()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("practices", "published"),
    [
        (["Nómina de la Secretaría, por puesto", "Gasto 2023"], ["Gasto 2023"]),
        (["Obras", "Gasto 2023", AGENDA], ["Gasto 2023", AGENDA]),
        (["agenda de los  espacios cúlturales", "Gasto"], ["agenda de los  espacios cúlturales"]),
        (["Agenda de los espacio culturales", "Gasto 2024"], ["Agenda de los espacio culturales"]),
        (["Gasto 2023", "Agenda de los espacio culturales"], ["Gasto 2023"]),
        (["Agenda de los espacios no culturales", "Gasto 2023 y 2024"], []),
    ],
)
def test_only_a_practice_with_the_same_words_stays_published(
    world: SimpleNamespace, practices: list[str], published: list[str]
) -> None:
    correct(world, practices=practices)

    rows = world.pledge.practices.all()
    assert [one.title for one in rows] == practices
    assert [one.title for one in rows if one.progress == "published"] == published
    assert [one.title for one in rows if one.url or one.reported_on] == published


@pytest.mark.postgres
def test_what_an_institution_reported_is_not_said_of_another(world: SimpleNamespace) -> None:
    corrected = correct(world, institution=world.institutions.participation)

    assert {(one.progress, one.url, one.reported_on) for one in corrected.practices.all()} == {("pending", "", None)}


def test_a_merged_institution_keeps_what_was_reported(world: SimpleNamespace) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}
    twin = people.add_institution(jurisdiction=world.jurisdiction, name="Cultura NL", sector="government", **by)
    world.pledge = worlds.published(world, AT, institution=twin)
    people.merge_institutions(kept=world.institutions.culture, merged=twin, **by)
    actions.report_practice(pledge=world.pledge, number=1, progress="in-progress", actor=world.liaison, at=AT)

    corrected = correct(world, institution=world.institutions.culture)

    assert [one.progress for one in corrected.practices.all()] == ["in-progress", "pending"]


def test_a_correction_of_something_public_needs_its_reason(world: SimpleNamespace) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}

    with pytest.raises(Refused) as refused:
        actions.WORKFLOW.change(item=world.pledge, values=worlds.letter(world, AT), **by)
    assert refused.value.field == "reason"
    assert world.pledge.practices.count() == 3

    corrected = correct(world, topic="Cultura")
    assert "Así dice la carta." in Client().get(corrected.get_absolute_url()).content.decode()


def test_nobody_undoes_a_correction_that_they_did_not_see(world: SimpleNamespace, keeper: Client) -> None:
    address = address_of(world.pledge, "corregir")
    stale = typed(keeper, address) | {"signatory": "Dirección", "reason": "Firma otra oficina."}
    correct(world, topic="Cultura")

    answer = keeper.post(address, stale)

    assert answer.status_code == 422
    assert "Alguien más guardó" in answer.content.decode()
    assert "Dirección" in answer.content.decode()
    world.pledge.refresh_from_db()
    assert (world.pledge.topic, world.pledge.signatory) == ("Cultura", "Titular")


def test_saving_without_a_change_states_nothing(world: SimpleNamespace, keeper: Client) -> None:
    before, address = count_facts(world.pledge), address_of(world.pledge, "corregir")

    answer = keeper.post(address, typed(keeper, address) | {"reason": "Solo miraba."}, follow=True)

    assert "No cambió nada: la carta dice lo mismo." in answer.content.decode()
    assert "Solo miraba." not in answer.content.decode()
    assert count_facts(world.pledge) == before
    actions.report_practice(
        pledge=world.pledge, number=1, progress="published", url=ADDRESS, actor=world.liaison, at=AT
    )
    assert count_facts(world.pledge) == before


@pytest.mark.slow
def test_a_second_click_is_answered_as_the_first(world: SimpleNamespace, keeper: Client) -> None:
    draft = worlds.draft(world, AT)
    letter = typed(keeper, address_of(draft, "corregir"))

    for verb, sent, said in (
        ("publicar", {}, "Ya lo puede leer cualquier persona."),
        ("corregir", letter | {"topic": "Cultura", "reason": "Así dice la carta."}, "La carta se corrigió."),
        ("retirar", {"reason": "Se repite."}, "Se retiró."),
    ):
        before = count_facts(draft)
        for _click in range(2):
            answer = keeper.post(address_of(draft, verb), sent, follow=True)
            assert said in answer.content.decode()
            assert answer.redirect_chain[0][1] == 302
        assert count_facts(draft) == before + 1


def test_a_withdrawn_pledge_does_not_come_back_without_a_reason(world: SimpleNamespace) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}
    actions.WORKFLOW.withdraw(item=world.pledge, reason="Se repite.", **by)

    with pytest.raises(Denied, match="volver a publicarlo, con un motivo"):
        actions.WORKFLOW.publish(item=world.pledge, **by)


@pytest.mark.slow
def test_every_save_is_confirmed(world: SimpleNamespace, keeper: Client) -> None:
    new = "/nl/cartas-compromiso/nueva/"
    letter = {"institution": world.institutions.culture.pk, "topic": "Apoyos", "signatory": "Titular"}
    letter |= {"signed_on": "2024-06-24", "stated": 1, "practices": "Padrón"}
    liaison = Client()
    liaison.force_login(world.liaison.user)
    report = address_of(world.pledge, "practicas/3")

    for client, address, sent, said in (
        (keeper, new, letter, "El borrador se guardó."),
        (keeper, address_of(world.pledge, "corregir"), {"topic": "Cultura", "reason": "Sí."}, "La carta se corrigió."),
        (liaison, report, {"progress": "in-progress"}, "Cualquiera puede ver cómo va esta práctica."),
    ):
        answer = client.post(address, typed(client, address) | sent, follow=True)
        assert said in answer.content.decode()


def test_a_choice_that_is_open_says_so(keeper: Client) -> None:
    page = keeper.get("/nl/cartas-compromiso/nueva/").content.decode()

    assert html.fromstring(page).xpath("//option[@value='']/text()") == ["Elige una opción…", "Ninguno"]


def test_a_draft_that_changed_since_it_was_read_is_not_published(world: SimpleNamespace, keeper: Client) -> None:
    draft = worlds.draft(world, AT)
    assert 'name="revision" value="0"' in keeper.get(draft.get_absolute_url()).text
    actions.WORKFLOW.change(item=draft, values=worlds.letter(world, AT, topic="Otro"), actor=world.coordination, at=AT)

    for revision, state in ((0, "draft"), (1, "published")):
        keeper.post(draft.get_step_url("publish"), {"revision": revision})
        assert Pledge.objects.get(pk=draft.pk).state == state
