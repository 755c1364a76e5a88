"""A flood is refused, trapped or flagged; a classroom is none of these."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.test import Client

from tequio.kit import clock
from tequio.questionnaires.models import Answer, Response, Version
from tequio.questionnaires.tests.worlds_answering import address_of, begin, open_survey, type_sheet
from tequio.questionnaires.views import guards
from tequio.questionnaires.vocab import MOST_HASTY, MOST_OF_BROWSER, TRAP

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("that_day")]
BOXES = {"park": "yes", "often": "daily", "years": "3"}
WORDS = "Faltan árboles y luz en la calle que lleva al mercado"


@pytest.fixture
def version(world: SimpleNamespace, at: datetime) -> Version:
    return open_survey(world, at, naming="optional")


def answer(client: Client, version: Version, seconds: int = 40, whose: str = "", **more: str) -> str:
    """Answer in so many seconds, and return the fingerprint."""
    link = begin(client, version, whose=whose)
    with clock.frozen(clock.now() + timedelta(seconds=seconds)):
        client.post(link, BOXES | more | {"send": "1"})
    return Response.objects.only_submitted().latest("pk").fingerprint


def test_a_classroom_behind_one_address_answers_alike_and_is_no_duplicate(version: Version) -> None:
    marks = [answer(Client(), version) for _ in range(MOST_OF_BROWSER + 2)]

    assert len(set(marks)) == MOST_OF_BROWSER + 2


def test_one_browser_repeats_itself_unless_it_is_handed_on(version: Version, client: Client) -> None:
    first, again = answer(client, version), answer(client, version)
    other_boxes, next_person = answer(client, version, years="4"), answer(client, version, whose="another")

    assert first == again
    assert len({first, other_boxes, next_person}) == 3


def test_once_the_salt_of_the_day_is_gone_no_mark_leads_to_a_browser(version: Version, client: Client) -> None:
    first = answer(client, version)

    cache.clear()

    assert answer(client, version) != first


@pytest.mark.postgres
def test_the_same_name_or_sentence_is_a_duplicate_wherever_it_comes_from(
    version: Version, world: SimpleNamespace, at: datetime
) -> None:
    boxes = {"park": "yes", "often": ["daily"], "years": "3"}
    written = answer(Client(), version, wish=WORDS)
    named = answer(Client(), version, **{"about.you-name": "Vecina Número Uno"})

    assert type_sheet(version, world, at, wish=f" {WORDS.upper()}.", **boxes).fingerprint == written
    assert type_sheet(version, world, at, name="vecina numero  uno", **boxes).fingerprint == named
    assert answer(Client(), version, wish="Más luz") != answer(Client(), version, wish="Más luz")


def test_a_program_that_drops_its_cookies_is_flagged_by_its_haste(version: Version) -> None:
    marks = Counter(answer(Client(), version, seconds=0) for _ in range(MOST_HASTY + 3))

    assert sorted(marks.values()) == [1] * MOST_HASTY + [3]
    assert answer(Client(), version) not in marks


def test_an_address_is_refused_past_the_rule_of_the_place_and_who_began_can_finish(
    version: Version, world: SimpleNamespace, client: Client, client_of: Callable[[Any], Client]
) -> None:
    client_of(world.coordination).post("/nl/cuestionarios/reglas/", {"most_per_hour": "3"})
    link, start = begin(client, version), address_of(version, "start")

    assert [Client().post(start).status_code for _ in range(4)] == [302, 302, 429, 429]
    assert Client(REMOTE_ADDR="192.0.2.7").post(start).status_code == 302
    client.post(link, BOXES | {"send": "1"})
    assert Response.objects.only_submitted().count() == 1


def test_one_browser_does_not_spend_what_its_neighbours_may(
    version: Version, world: SimpleNamespace, client: Client, client_of: Callable[[Any], Client]
) -> None:
    client_of(world.coordination).post("/nl/cuestionarios/reglas/", {"most_per_hour": MOST_OF_BROWSER + 1})
    client.get(address_of(version, "questionnaire"))

    said = Counter(client.post(address_of(version, "start")).status_code for _ in range(MOST_OF_BROWSER + 3))

    assert said == {302: MOST_OF_BROWSER, 429: 3}
    assert Client().post(address_of(version, "start")).status_code == 302


@pytest.mark.postgres
def test_the_trap_keeps_nothing_and_a_person_loses_nothing_by_it(version: Version, client: Client) -> None:
    assert f'name="{TRAP}"' in client.get(address_of(version, "questionnaire")).content.decode()
    assert client.post(address_of(version, "start"), {TRAP: "x"}).status_code == 403
    assert not Response.objects.exists()

    page = client.post(begin(client, version), BOXES | {"wish": WORDS, TRAP: "x", "send": "1"})

    assert (page.status_code, WORDS in page.content.decode(), Answer.objects.count()) == (422, True, 0)


def test_too_many_saves_wait_with_what_was_typed(
    version: Version, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(guards, "MOST_SAVES", 1)
    link = begin(client, version)
    client.post(link, {"park": "no"})

    page = client.post(link, {"wish": WORDS})

    assert (page.status_code, WORDS in page.content.decode()) == (429, True)
    assert client.post(link, {"step.quietly": "1"}).status_code == 429
