"""A letter names a substitute; the body's taking note ends the earlier one; a seat never has two."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from django.db import IntegrityError, transaction
from django.test import Client

from tequio.forum import actions, queries
from tequio.forum.models import Holder, Seat
from tequio.forum.tests import worlds_bodies as worlds
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as places
from tequio.people.tests.kept import kept
from tests.chance import dice

AT = datetime(2024, 6, 24, 18, tzinfo=UTC)
DAY = timedelta(days=1)
pytestmark = pytest.mark.django_db


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = places.nuevo_leon(at)
    made.board = worlds.coalition(made, at)
    return made


@pytest.fixture
def world() -> SimpleNamespace:
    made = _build(AT)
    made.seat, made.who = made.board.seats[1], {"actor": made.coordination, "at": AT}
    said = {"capacity": "substitute", "title": "Anterior", "since": AT - 20 * DAY, "letter_number": "USAIL058/2019"}
    made.earlier = actions.seat_holder(seat=made.seat, values=said, **made.who)
    return made


def sitting(seat: Seat, at: datetime) -> list[str]:
    found = Holder.objects.filter(seat=seat, capacity="substitute")
    return [one.title for one in found if one.sits_at(at, seat.body.jurisdiction)]


@pytest.mark.slow
def test_a_letter_takes_effect_when_the_body_takes_note(world: SimpleNamespace) -> None:
    named = worlds.nominate(world, world.seat, AT, title="Nueva", reason="Licencia laboral")
    assert (named.named_by, named.letter_number) == ("Titular 2", "SC/12/2023")
    assert sitting(world.seat, AT + DAY) == ["Anterior"]
    assert list(queries.waiting_holders(world.board.body)) == [named]

    for later in (2, 3):
        actions.confirm_holder(holder=named, actor=world.coordination, at=AT + later * DAY)

    assert [sitting(world.seat, AT + n * DAY) for n in (1, 2, 3)] == [["Anterior"], ["Nueva"], ["Nueva"]]
    assert not queries.waiting_holders(world.board.body)
    with clock.frozen(AT + 3 * DAY):
        page = Client().get(world.seat.get_absolute_url()).content.decode()
    told = ("Nueva", "SC/12/2023", "artículo 13", "Licencia laboral", "USAIL058/2019")
    assert sorted(told, key=page.index) == list(told)


@pytest.mark.postgres
def test_an_accreditation_by_mistake_is_taken_back(world: SimpleNamespace) -> None:
    actions.change_procedure(body=world.board.body, values={"term_months": 12}, reason="Reforma.", **world.who)
    named = actions.confirm_holder(holder=worlds.nominate(world, world.seat, AT), **world.who)
    assert named.term_ends_on

    named = actions.reopen_nomination(holder=named, **world.who)

    assert (named.is_waiting, named.term_ends_on, sitting(world.seat, AT)) == (True, None, ["Anterior"])


@pytest.mark.postgres
@pytest.mark.parametrize("is_stored_by_0_2", [False, True])
def test_whoever_is_written_in_between_is_the_one_who_returns(world: SimpleNamespace, is_stored_by_0_2: bool) -> None:
    named = actions.confirm_holder(holder=worlds.nominate(world, world.seat, AT), **world.who)
    said = {"capacity": "substitute", "title": "Intermedia", "since": AT - 9 * DAY}
    between = actions.seat_holder(seat=world.seat, values=said, **world.who)
    if is_stored_by_0_2:
        Holder.objects.filter(pk=named.pk).update(replaces=world.earlier)
    else:
        assert [Holder.objects.get(pk=one.pk).replaces for one in (between, named)] == [world.earlier, between]

    actions.reopen_nomination(holder=named, **world.who)

    assert [sitting(world.seat, AT - n * DAY) for n in (10, 5, 0)] == [["Anterior"], ["Intermedia"], ["Intermedia"]]


def test_a_later_letter_replaces_one_that_waited_and_an_older_one_does_not(world: SimpleNamespace) -> None:
    first = worlds.nominate(world, world.seat, AT, "1")
    second = worlds.nominate(world, world.seat, AT + DAY, "2")

    assert list(queries.waiting_holders(world.board.body)) == [second]
    with pytest.raises(Refused):
        actions.confirm_holder(holder=first, **world.who)
    for letter in (first.letter, second.letter):
        with pytest.raises(Refused) as refused:
            actions.nominate_substitute(seat=world.seat, letter=letter, values={"title": "Otra"}, **world.who)
        assert refused.value.field == "letter"


@pytest.mark.slow
def test_a_titular_names_and_withdraws_only_its_own_and_accredits_nobody(world: SimpleNamespace) -> None:
    own, said = (
        {"actor": world.other_liaison, "at": AT},
        {"letter": worlds.letter(world, AT, "7"), "values": {"title": "S"}},
    )
    with pytest.raises(Denied):
        actions.nominate_substitute(seat=world.board.seats[2], **said, **own)
    named = actions.nominate_substitute(seat=world.seat, **said, **own)
    with pytest.raises(Denied):
        actions.confirm_holder(holder=named, **own)

    assert actions.withdraw_nomination(holder=named, reason="Cambió de cargo.", **own).state == "withdrawn"

    assert sitting(world.seat, AT) == ["Anterior"]
    with pytest.raises(Refused):
        actions.withdraw_nomination(holder=world.earlier, reason="Tarde.", **own)


@pytest.mark.slow
@pytest.mark.postgres
def test_the_database_itself_takes_no_second_substitute(world: SimpleNamespace) -> None:
    named = worlds.nominate(world, world.seat, AT)
    with pytest.raises(IntegrityError), transaction.atomic():
        Holder.objects.filter(pk=named.pk).update(since=AT)


@pytest.mark.slow
@pytest.mark.postgres
def test_whatever_happens_in_whatever_order_a_seat_has_one_substitute_at_most(world: SimpleNamespace) -> None:
    chance, instants, done = dice(86), [AT - n * DAY for n in range(25)], 0
    for n in range(40):
        when, one = chance.choice(instants), chance.choice(list(world.seat.holders.filter(capacity="substitute")))
        one = next(iter(queries.waiting_holders(world.board.body)), one)
        action, said = chance.choice(
            [
                (
                    actions.seat_holder,
                    {"seat": world.seat, "values": {"capacity": "substitute", "title": "S", "since": when}},
                ),
                (
                    actions.nominate_substitute,
                    {"seat": world.seat, "letter": worlds.letter(world, AT, str(n)), "values": {"title": "S"}},
                ),
                (actions.confirm_holder, {"holder": one, "when": when}),
                (actions.reopen_nomination, {"holder": one}),
                (actions.vacate_seat, {"holder": one, "on": when.date(), "reason": "Se fue."}),
            ]
        )
        try:
            action(**said, **world.who)
        except Refused:
            continue
        done += 1
        chain = list(world.seat.holders.filter(capacity="substitute"))
        assert all(sum(one.sits_at(at, world.jurisdiction) for one in chain) <= 1 for at in instants)
    assert done > 15
