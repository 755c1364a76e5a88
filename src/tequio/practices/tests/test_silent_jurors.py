"""When half of a jury does not answer…"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest

from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.queries import read_pdf
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people.queries import Visitor
from tequio.practices.juries import actions as seating
from tequio.practices.juries.policies import can_make_second_call
from tequio.practices.policies import can_cancel_call
from tequio.practices.rulings.policies import can_publish_ruling
from tequio.practices.rulings.queries import rulings
from tequio.practices.scoring import actions
from tequio.practices.tests import worlds_scoring
from tequio.practices.tests.test_bank import browse, read
from tequio.practices.tests.test_ruling_acts import find_lacking, judged
from tequio.practices.tests.worlds_rulings import frozen, ruled, sign
from tequio.practices.tests.worlds_scoring import reread

DAY, WHY = timedelta(days=1), {"reason": "Se les llamó tres veces."}
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_the_other_half_goes_on_after_the_wait_and_the_results_name_who_did_not_seal(at: datetime) -> None:
    world = worlds_scoring.scoring(at)
    jury, chief, present = world.jury, world.coordination, world.jurors[:2]
    worlds_scoring.seal(jury, present, at)
    page, second, silent = jury.get_absolute_url(), jury.address("second_call"), list(jury.seats.all())[2:]
    with clock.frozen(at + 20 * DAY):
        seating.note_absence(seat=silent[1], **WHY, actor=chief, at=clock.now())
        shown, refused = read(page, chief), jury.address("absence", silent[0].public_id)
        assert ("segunda convocatoria" in shown, second in shown, refused in shown) == (True, False, False)
        assert [browse(chief).get(one).status_code for one in (second, refused)] == [403, 403]
    with clock.frozen(later := at + 21 * DAY):
        assert second in read(page, chief)
        assert "2 de 4" in read(second, chief)
        assert [browse(who).post(second, WHY).status_code for who in (present[0], chief, chief)] == [403, 302, 403]
        assert reread(jury).stage == "scoring"
        browse(present[0]).post(jury.address("reveal"))
        worlds_scoring.close(jury, present, later)
        ruling = ruled(world, world.call, later)

        assert f"No habían sellado: {silent[0]}, {silent[1]}. " in read(ruling.get_absolute_url())
    assert not find_lacking(read_pdf(ruling.instrument.pdf), "en segunda convocatoria", WHY["reason"])


def test_fewer_than_half_are_never_enough_and_a_new_member_is_waited_for(at: datetime) -> None:
    world = worlds_scoring.scoring(at)
    jury, chief, late = world.jury, world.coordination, at + 30 * DAY
    worlds_scoring.seal(jury, world.jurors[:1], at)
    assert not can_make_second_call(chief, reread(jury), late)
    worlds_scoring.seal(jury, world.jurors[1:2], at)

    seating.replace_juror(seat=jury.seats.all()[2], email="nueva@example.org", **WHY, actor=chief, at=late)

    assert [bool(can_make_second_call(chief, reread(jury), late + n * DAY)) for n in (10, 11)] == [False, True]


def test_half_end_the_calibration_after_the_wait_unless_as_many_are_against(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    jury, (first, second, third, fourth) = world.jury, world.jurors
    number = actions.propose_closing(jury=jury, actor=first, at=at)
    late: dict[str, Any] = {"jury": jury, "number": number, "at": at + 11 * DAY}
    address = jury.address("close_late", number)

    def is_denied(**more: Any) -> bool:
        with pytest.raises(Denied):
            actions.close_late(**{**late, **WHY, "actor": first, **more})
        return True

    assert is_denied()
    for who, is_for in ((second, True), (third, False), (fourth, False)):
        actions.vote_decision(**late, is_for=is_for, actor=who)
    assert is_denied()
    jury.seats.all()[0].member.motions.get().votes.filter(member__account=fourth.user).delete()
    assert is_denied(at=at + 10 * DAY)
    assert is_denied(actor=third)
    with clock.frozen(late["at"]):
        assert address in read(jury.address("calibration"), second)
        browse(second).post(address, WHY)
        worlds_scoring.break_ties(jury, late["at"])
        shown = read(ruled(world, world.call, late["at"]).get_absolute_url())

    assert f"No votaron: {jury.seats.all()[3]}. " in shown
    assert WHY["reason"] in shown


def test_an_act_that_was_left_open_for_its_days_is_published_with_a_reason(at: datetime) -> None:
    world = judged(at)
    ruling, chief = sign(frozen(world, world.call, at), at, but=[2]), world.coordination
    page, silent = ruling.get_absolute_url(), world.jury.seats.all()[1]
    assert "22 de junio de 2023" in read(page, chief)
    with clock.frozen(at + 11 * DAY):
        browse(chief).post(ruling.instrument.address("sign_not", 2), {"reason": "No contesta."})
        assert str(silent) in read(f"{page}publicar/", chief)
        assert [browse(chief).post(f"{page}publicar/", one).status_code for one in ({}, WHY)] == [422, 302]

        assert f"No firmaron: {silent}. " in read(page)
        assert all(WHY["reason"] in read(one) for one in (page, world.jury.get_absolute_url()))


@pytest.mark.parametrize(("declines", "days", "counts"), [(False, 10, False), (True, 0, True)])
def test_a_sheet_that_was_closed_early_counts_only_if_the_others_declined(
    at: datetime, declines: bool, days: int, counts: bool
) -> None:
    world = judged(at)
    line = sign(frozen(world, world.call, at), at, but=[2]).instrument.signatories.get(order=2)
    who: Any = Visitor(line.account) if declines else world.coordination

    signing.note_unsigned(signatory=line, reason="No firma.", actor=who, at=at + days * DAY)

    assert bool(can_publish_ruling(world.coordination, rulings().get())) == counts


@pytest.mark.parametrize(("days", "ends"), [(60, False), (61, True)])
def test_a_call_whose_act_nobody_signs_can_be_cancelled_in_the_end(at: datetime, days: int, ends: bool) -> None:
    world = judged(at)
    act = frozen(world, world.call, at).instrument

    signing.void_instrument(instrument=act, reason="Nadie firma.", actor=world.coordination, at=at + days * DAY)

    assert bool(can_cancel_call(world.coordination, world.call, at + 99 * DAY)) == ends


@pytest.mark.parametrize(("days", "counts"), [(11, False), (22, True)])
def test_the_days_run_anew_once_a_closed_sheet_is_opened_again(at: datetime, days: int, counts: bool) -> None:
    world = judged(at)
    act, by = sign(frozen(world, world.call, at), at, but=[2]).instrument, {**WHY, "actor": world.coordination}
    signing.note_unsigned(signatory=act.signatories.get(order=2), **by, at=at)
    signing.correct_sheet(instrument=act, numbers=[2], **by, at=at + 11 * DAY)

    signing.note_unsigned(signatory=act.signatories.get(order=2), **by, at=at + days * DAY)

    assert bool(can_publish_ruling(world.coordination, rulings().get())) == counts
