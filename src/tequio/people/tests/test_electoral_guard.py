"""The electoral guard…"""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit.actor import SYSTEM
from tequio.kit.clock import frozen
from tequio.kit.policy import Denied, Refused
from tequio.people.electoral import actions, queries, slots, tasks
from tequio.people.electoral.policies import can_decide_item, can_go_out
from tequio.people.tests import worlds
from tequio.people.tests.worlds_electoral import item, legal, period, sign
from tequio.web.templatetags.tequio import day

JUNE = (date(2023, 6, 1), date(2023, 6, 30))


def test_holds_from_midnight_to_midnight_of_the_place(world: SimpleNamespace, at: datetime) -> None:
    period(world, at, *JUNE)
    edges = [datetime(2023, month, 1, 6, tzinfo=UTC) - timedelta(seconds=less) for month in (6, 7) for less in (1, 0)]

    assert [bool(can_go_out(item(world), one)) for one in edges] == [True, False, False, True]


@pytest.mark.parametrize(
    ("channel", "audience", "goes", "cost"),
    [
        ("internal", "public", True, 0),
        ("event", "servants", True, 0),
        ("networks", "servants", False, 1),
        ("event", "academia", True, 1),
        ("portal", "academia", False, 1),
        ("event", "civil-society", False, 1),
        ("print", "public", True, 1),
    ],
)
def test_answers_in_one_query_by_whom_it_really_reaches(
    world: SimpleNamespace,
    at: datetime,
    django_assert_num_queries: Any,
    channel: str,
    audience: str,
    goes: bool,
    cost: int,
) -> None:
    period(world, at, *JUNE, channels=["print"], audiences=["academia"])
    asked = item(world, channel=channel, audience=audience)

    with django_assert_num_queries(cost):
        assert bool(can_go_out(asked, at)) is goes


def test_binds_a_sign_off_to_its_words_and_its_period(world: SimpleNamespace, at: datetime) -> None:
    period(world, at, *JUNE)
    actions.hold_item(item=item(world), actor=world.coordination, at=at)
    sign(world, item(world).subject, at)

    assert can_go_out(item(world), at)
    edits: list[Any] = [{"words": "Otra."}, {"title": "Otro"}, {"channel": "media"}, {"on": JUNE[1]}]
    assert not any(can_go_out(item(world, **one), at) for one in edits)
    period(world, at, *JUNE, name="Consulta popular")
    assert "Consulta popular" in can_go_out(item(world), at).reason


def test_lets_only_a_legal_office_of_the_place_sign_what_the_site_found(
    world: SimpleNamespace, other: SimpleNamespace, at: datetime
) -> None:
    period(world, at, *JUNE)
    (held,) = actions.hold_item(item=item(world), actor=SYSTEM, at=at)
    twice = worlds.officer(world.institutions.culture, "legal", "", at, user=world.coordination.user)

    for actor in (twice, world.coordination, world.monitoring, legal(other, at), SYSTEM):
        with pytest.raises(Denied):
            actions.sign_off(held=held, ground="health", reason="Sí.", actor=actor, at=at)
    assert can_decide_item(legal(world, at), held, at)
    assert not can_decide_item(world.legal, held, at + timedelta(30))


@pytest.mark.postgres
def test_publishes_sign_offs_but_no_draft_and_no_refusal(world: SimpleNamespace, at: datetime, client_of: Any) -> None:
    period(world, at, *JUNE)
    (held,) = actions.hold_item(item=item(world, "Frase reservada"), actor=world.coordination, at=at)
    by: dict[str, Any] = {"held": held, "actor": legal(world, at), "at": at}
    actions.refuse_sign_off(reason="Razón reservada", **by)
    actions.sign_off(ground="health", reason="Es <b>salud</b>.", **by)
    actions.withdraw_sign_off(reason="No era salud.", **by)

    urls = (queries.locate_sign_off(held), "/nl/vistos-buenos/", "/nl/vistos-buenos.csv", "/api/v1/sign-offs")
    pages = [client_of(None).get(one).getvalue().decode() for one in urls]

    assert all(held.public_id in one and "reservada" not in one for one in pages)
    assert all(one in pages[0] for one in ("Es &lt;b&gt;salud", "No era salud."))
    assert b"Feria reservada" in client_of(world.legal).get("/nl/veda/retenidos.csv").getvalue()
    assert not can_go_out(item(world, "Frase reservada"), at)


@pytest.mark.postgres
def test_tells_everybody_each_change_of_a_period(world: SimpleNamespace, at: datetime, client_of: Any) -> None:
    by: dict[str, Any] = {"period": period(world, at, *JUNE), "actor": legal(world, at), "at": at}
    for last, reason, revision in (
        (JUNE[0], " ", 0),
        (date(2023, 5, 1), "A", 0),
        (date.max, "A", 0),
        (JUNE[0], "A", 3),
    ):
        with pytest.raises(Refused):
            actions.correct_period(values={"ends_on": last}, reason=reason, revision=revision, **by)

    actions.correct_period(values={"ends_on": date(2023, 6, 4)}, reason="Se votó antes.", **by)
    actions.cancel_period(reason="Era de otro estado.", **by)

    shown = client_of(None).get(by["period"].get_absolute_url()).text
    assert all(one in shown for one in ("Se votó antes.", "Era de otro estado.", day(JUNE[1]), "se canceló"))


@pytest.mark.postgres
def test_forgets_private_words_a_year_after(world: SimpleNamespace, at: datetime) -> None:
    period(world, at, *JUNE)
    (held,) = actions.hold_item(item=item(world), actor=world.coordination, at=at)

    for days, is_kept in ((380, True), (390, False)):
        with frozen(at + timedelta(days)):
            tasks.erase_old_words.call()
        held.refresh_from_db()
        assert (bool(held.words), bool(held.account_id)) == (is_kept, is_kept)


def test_says_when_nobody_could_sign_and_shows_who_asked_that_it_waits(
    world: SimpleNamespace, at: datetime, client_of: Any
) -> None:
    entered = period(world, at, *JUNE)
    (held,) = actions.hold_item(item=item(world), actor=world.coordination, at=at)
    colleague = worlds.officer(world.coordination.office.institution, "legal", "colega@nl.example", at)

    def read_warnings() -> list[bool]:
        with frozen(at):
            client = client_of(world.coordination)
            return ["sindicatura" in client.get(one.get_absolute_url()).text for one in (entered, held)]

    assert read_warnings() == [True, True]
    desks = [slots.list_awaited_sign_offs(one, at) for one in (world.coordination, colleague, legal(world, at))]
    assert [duty.is_awaited for (duty,) in desks] == [False, False, True]
    assert read_warnings() == [False, False]
