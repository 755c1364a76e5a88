"""An institution pledges new practices, says how each stands, and owes nothing."""

from __future__ import annotations

import hashlib
import json
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.agreements import actions, queries
from tequio.agreements.models import Pledge
from tequio.agreements.tests import worlds
from tequio.kit import finding
from tequio.kit.policy import Denied, Refused
from tequio.kit.proactive import Progress
from tequio.people import actions as people
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as places
from tequio.plans.tests import worlds as plans
from tequio.record import queries as record

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
BOARD = "/nl/cartas-compromiso/"
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> SimpleNamespace:
    return places.nuevo_leon(AT)


def read(address: str, who: Any = None) -> str:
    client = Client()
    if who:
        client.force_login(who.user)
    return client.get(address).content.decode()


def cited(pledge: Pledge) -> str:
    """Return the hash of the text that the newest fact about a pledge cites."""
    facts = [json.loads(bytes(one.entry)) for one in record.feed()]
    return str(next(one["data"]["text"] for one in facts if one["subject"] == pledge.urn))


@pytest.mark.slow
def test_seven_institutions_pledge_thirteen_practices(world: SimpleNamespace) -> None:
    for number, practices in enumerate((3, 3, 2, 2, 1, 1, 1)):
        body = people.add_institution(
            jurisdiction=world.jurisdiction,
            name=f"Instituto {number}",
            sector="government",
            actor=world.coordination,
            at=AT,
        )
        worlds.published(world, AT, institution=body, practices=[f"Práctica {one}" for one in range(practices)])
    worlds.draft(world, AT)

    assert queries.count_pledges(world.jurisdiction) == {
        "institutions": 7,
        "practices": 13,
        "published": 0,
        "unreported": 13,
    }
    board = read(BOARD)
    assert '<p class="figure-value num">13</p>' in board
    assert "24/06/2024" in board


@pytest.mark.postgres
@pytest.mark.parametrize("stated", [1, 3])
def test_the_number_of_the_letter_is_that_of_its_practices(world: SimpleNamespace, stated: int) -> None:
    with pytest.raises(Refused, match=f"{stated}.*2") as refused:
        worlds.draft(world, AT, stated=stated)

    assert refused.value.field == "stated"
    assert not Pledge.objects.exists()


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("practices", []),
        ("practices", ["Padrón", "Padrón "]),
        ("practices", ["x" * 251]),
        ("topic", " "),
        ("signatory", ""),
        ("signed_on", AT.date() + timedelta(days=1)),
    ],
)
def test_what_a_letter_cannot_say_is_refused_beside_its_field(world: SimpleNamespace, field: str, value: Any) -> None:
    with pytest.raises(Refused) as refused:
        worlds.draft(world, AT, **{field: value})

    assert refused.value.field == field


@pytest.mark.slow
def test_a_pledge_names_an_institution_and_a_public_commitment_of_its_place() -> None:
    world = plans.drafts(AT)
    with pytest.raises(Refused) as refused:
        worlds.draft(world, AT, commitment=world.lab)
    assert refused.value.field == "commitment"

    with pytest.raises(Refused) as refused:
        worlds.draft(world, AT, institution=places.mexico(AT).institutions.culture)
    assert refused.value.field == "institution"


def test_a_form_keeps_what_was_typed_and_says_what_does_not_add_up(world: SimpleNamespace, client: Client) -> None:
    client.force_login(world.coordination.user)
    typed = {"institution": world.institutions.culture.pk, "topic": "Apoyos", "signatory": "Titular"}
    typed |= {"signed_on": "2024-06-24", "stated": 3, "practices": "Padrón\r\nGasto"}

    answer = client.post(f"{BOARD}nueva/", typed)

    assert answer.status_code == 422
    assert "Prácticas que indica la carta: 3" in answer.content.decode()
    assert "Padrón\r\nGasto" in answer.content.decode()
    answer = client.post(f"{BOARD}nueva/", typed | {"stated": 2})
    assert answer.headers["Location"] == Pledge.objects.get().get_absolute_url()


def test_only_the_coordination_reads_a_draft(world: SimpleNamespace) -> None:
    pledge = worlds.draft(world, AT)

    assert "Apoyos a la cultura" not in read(BOARD)
    assert "Apoyos a la cultura" in read(BOARD, world.coordination)
    assert Client().get(pledge.get_absolute_url()).status_code == 404
    assert record.resolve([pledge.urn]) == {}


@pytest.mark.postgres
def test_the_institution_says_how_a_practice_stands_and_nobody_else_does(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)
    report: dict[str, Any] = {"pledge": pledge, "number": 2, "at": AT}

    for actor in (world.coordination, world.other_liaison, places.STRANGER):
        with pytest.raises(Denied):
            actions.report_practice(**report, progress="in-progress", actor=actor)
    with pytest.raises(Refused) as refused:
        actions.report_practice(**report, progress="published", actor=world.liaison)
    assert refused.value.field == "url"

    address = "https://cultura.example/gasto"
    actions.report_practice(**report, progress="published", url=address, actor=world.liaison)

    assert address in read(pledge.get_absolute_url())
    assert queries.published_pledges().get().progress == "in-progress"


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("first", "second", "whole"),
    [
        ("pending", "pending", "pending"),
        ("published", "pending", "in-progress"),
        ("in-progress", "in-progress", "in-progress"),
        ("published", "published", "published"),
    ],
)
def test_the_board_is_narrowed_by_how_a_pledge_stands(
    world: SimpleNamespace, first: str, second: str, whole: str
) -> None:
    pledge = worlds.published(world, AT)
    for number, progress in enumerate((first, second), start=1):
        told = {"progress": progress, "url": "https://cultura.example"}
        actions.report_practice(pledge=pledge, number=number, **told, actor=world.liaison, at=AT)

    found = {one: pledge.urn in read(f"{BOARD[:-1]}.csv?progress={one}") for one in Progress.values}

    assert found == {one: one == whole for one in Progress.values}
    assert f"</svg>{Progress(whole).label}</span>" in read(BOARD)


@pytest.mark.postgres
def test_a_pledge_is_found_once_by_words_of_several_of_its_practices(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)

    assert read(f"{BOARD[:-1]}.csv?text=padron+escuela").count(pledge.urn) == 1
    assert pledge.urn not in read(f"{BOARD[:-1]}.csv?text=padron+jirafa")


def test_a_withdrawn_pledge_leaves_the_board_and_its_page_says_why(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}

    actions.WORKFLOW.withdraw(item=pledge, reason="La institución lo pidió.", **by)

    assert pledge.urn not in read(f"{BOARD[:-1]}.csv")
    assert "La institución lo pidió." in read(pledge.get_absolute_url())
    assert queries.count_pledges(world.jurisdiction)["practices"] == 0
    with pytest.raises(Denied):
        actions.WORKFLOW.change(item=pledge, values=worlds.letter(world, AT), reason="Otra vez.", **by)


def test_each_fact_cites_the_text_that_is_served(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)

    for step in (
        lambda: None,
        lambda: actions.report_practice(pledge=pledge, number=1, progress="in-progress", actor=world.liaison, at=AT),
    ):
        step()
        text = Client().get(pledge.get_absolute_url().rstrip("/") + ".json").content
        assert hashlib.sha256(text).hexdigest() == cited(pledge)


def test_a_pledge_is_found_and_named_by_its_urn(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)
    worlds.draft(world, AT)
    (source,) = (one for one in finding.sources.ask() if "pledge" in one.kinds)

    (found,) = source.read(source.every())
    assert (found.urn, found.url) == (pledge.urn, pledge.get_absolute_url())
    assert "Gasto por escuela" in found.text
    assert record.resolve([pledge.urn])[pledge.urn].title == "Secretaría de Cultura: Apoyos a la cultura"
    assert BOARD in read("/nl/")


@pytest.mark.slow
def test_nothing_says_that_a_pledge_is_owed(world: SimpleNamespace) -> None:
    pledge = worlds.published(world, AT)
    later = AT.replace(year=2026)

    assert not [one for one in duties_of(world.liaison, later) if "pledge" in one.uid]
    told = (read(BOARD) + read(pledge.get_absolute_url())).lower()
    assert [word for word in ("incumpl", "atras", "vencid", "retras") if word in told] == []


def test_the_board_costs_the_same_however_long_it_is(world: SimpleNamespace) -> None:
    def cost() -> int:
        with CaptureQueriesContext(connection) as asked:
            read(BOARD)
        return len(asked)

    worlds.published(world, AT)
    before = cost()
    for number in range(4):
        worlds.published(world, AT, topic=f"Tema {number}")

    assert cost() == before
