"""Somebody who runs a call or its jury, or sits in that, in a hurry…"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest
from django.core import mail

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.practices import actions, policies, queries
from tequio.practices.applications.models import Application
from tequio.practices.juries import actions as seating
from tequio.practices.scoring import actions as scoring
from tequio.practices.tests import worlds, worlds_scoring
from tequio.practices.tests.test_bank import browse, read

pytestmark = pytest.mark.django_db


def test_brings_a_mistyped_last_day_forward_but_leaves_ten_days(at: datetime) -> None:
    world = worlds_scoring.scoring(at)
    address = worlds.locate("form_jury", world.call)
    with clock.frozen(at):
        client = browse(world.coordination)
        sure = {f"until_{at.date() + timedelta(days=335):%Y%m%d}": "on"}
        answers = [
            client.post(address, {"scores_due": at.date() + timedelta(days=days), "reason": "Era otro día."} | more)
            for days, more in ((335, {}), (335, sure), (9, {}), (10, {}))
        ]
    assert [one.status_code for one in answers] == [422, 302, 422, 302]
    assert "335 días" in answers[0].text
    assert len(worlds_scoring.reread(world.jury).amendments) == 2


def test_is_offered_neither_a_list_nor_a_removal_that_leaves_too_few(at: datetime) -> None:
    world = worlds.closed_call(at)
    chief, rules = world.coordination, {"scores_due": at.date() + timedelta(days=20), "least_scores": 2}
    jury = seating.set_jury_rules(call=world.call, values=rules, actor=chief, at=at)
    page, offered = jury.get_absolute_url(), []
    for n, body in enumerate((world.institutions.monitoring, world.institutions.culture)):
        seat = seating.add_seat(jury=jury, institution=body, email=f"j{n}@example.org", actor=chief, at=at)
        offered.append(jury.address("publish") in read(page, chief))
    seating.publish_jury(jury=jury, actor=chief, at=at)

    assert offered == [False, True]
    assert jury.address("remove", seat.public_id) not in read(page, chief)


def test_is_not_offered_the_seal_while_an_admission_waits(at: datetime) -> None:
    world = worlds_scoring.nearly_in(at)
    ballot, seal = world.jury.address("ballot"), world.jury.address("seal")
    assert seal in read(ballot, world.jurors[0])

    Application.objects.filter(number=6).update(state="submitted")

    assert seal not in read(ballot, world.jurors[0])
    assert browse(world.jurors[0]).get(seal).status_code == 403


@pytest.mark.postgres
def test_is_asked_before_sealing_a_full_ballot_within_ten_queries(
    at: datetime, django_assert_max_num_queries: Any
) -> None:
    world = worlds_scoring.nearly_in(at)
    client, seal = browse(world.jurors[0]), world.jury.address("seal")

    with django_assert_max_num_queries(10):
        assert "Después no podrás cambiarla" in client.get(seal).text


def test_is_told_when_their_vote_is_the_one_that_decides(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    jury, (first, second, third, _fourth) = world.jury, world.jurors
    number = scoring.propose_closing(jury=jury, actor=first, at=at)
    assert "queda decidido" not in read(jury.address("calibration"), third)

    scoring.vote_decision(jury=jury, number=number, is_for=True, actor=second, at=at)

    assert ["queda decidido" in read(jury.address("calibration"), who) for who in (second, third)] == [False, True]


@pytest.mark.slow
@pytest.mark.postgres
def test_takes_a_cancellation_back_and_all_who_were_told_are_told_again(at: datetime) -> None:
    world = worlds.open_call(at)
    call, chief, told = world.call, world.coordination, []
    draft = worlds.drafted(call, world.citizen, at)
    page, back = call.get_absolute_url(), worlds.locate("restore_call", call)
    with clock.frozen(at):
        assert back not in read(page, chief)
        assert "hasta el 27 de junio de 2023" in read(worlds.locate("cancel_call", call), chief)
        for address, reason in ((worlds.locate("cancel_call", call), "Sin jurado."), (back, "Era otra convocatoria.")):
            drain()
            mail.outbox.clear()
            assert address in read(page, chief)
            assert [browse(who).post(address, {"reason": reason}).status_code for who in (world.citizen, chief)] == [
                403,
                302,
            ]
            drain()
            told.append([(one.to, reason in one.body) for one in mail.outbox])
        assert all(one in read(page) for one in ("Sin jurado.", "Era otra convocatoria."))
        assert "No confíes" not in read(page)
        assert browse(chief).post(back, {"reason": "Otra vez."}).status_code == 403

    assert told == [[([world.citizen.user.email], True)]] * 2
    assert "Se deshizo su cancelación" in mail.outbox[0].body
    assert policies.is_receiving(queries.lock_call(draft.call), at)


@pytest.mark.parametrize(("cancelled", "last"), [(0, 15), (28, 29), (31, 41)])
def test_cannot_take_it_back_once_that_is_unfair_and_reads_why(at: datetime, cancelled: int, last: int) -> None:
    world = worlds.open_call(at)
    chief, due = world.coordination, at + timedelta(days=last)
    actions.cancel_call(call=world.call, reason="Sin jurado.", actor=chief, at=at + timedelta(days=cancelled))
    call, late = queries.lock_call(world.call), due + timedelta(seconds=1)

    assert [bool(policies.can_restore_call(chief, call, one)) for one in (due, late)] == [True, False]
    with clock.frozen(late):
        shown = read(call.get_absolute_url(), chief)
    assert (worlds.locate("restore_call", call) in shown, "una convocatoria nueva" in shown) == (False, True)
