"""Somebody who runs a jury, or sits in it, in a hurry…"""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from tequio.kit import clock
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


def test_is_told_when_their_vote_is_the_one_that_decides(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    jury, (first, second, third, _fourth) = world.jury, world.jurors
    number = scoring.propose_closing(jury=jury, actor=first, at=at)
    assert "queda decidido" not in read(jury.address("calibration"), third)

    scoring.vote_decision(jury=jury, number=number, is_for=True, actor=second, at=at)

    assert ["queda decidido" in read(jury.address("calibration"), who) for who in (second, third)] == [False, True]
