"""When half of a jury does not answer…"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest
from django.urls import reverse

from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.tests import worlds_signing
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people.queries import Visitor
from tequio.practices.juries import actions as seating
from tequio.practices.juries.policies import can_make_second_call
from tequio.practices.juries.slots import list_juries_owed
from tequio.practices.policies import can_cancel_call
from tequio.practices.rulings.policies import can_publish_ruling
from tequio.practices.rulings.queries import rulings
from tequio.practices.rulings.slots import list_owed_results
from tequio.practices.scoring import actions
from tequio.practices.tests import worlds_scoring
from tequio.practices.tests.test_bank import browse, read
from tequio.practices.tests.test_late_conflicts import closed, excuse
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
    with clock.frozen(at):
        assert "22 de junio de 2023" in read(page, chief)
    with clock.frozen(at + 11 * DAY):
        assert "22 de junio de 2023" not in read(page, chief)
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


@pytest.mark.postgres
@pytest.mark.parametrize("silent", [[3, 4], [4]])
def test_one_page_with_one_reason_closes_the_sheet_and_publishes(at: datetime, silent: list[int]) -> None:
    world = closed(at)
    ruling, chief = frozen(world, world.call, at), world.coordination
    page, publish = ruling.get_absolute_url(), f"{ruling.get_absolute_url()}publicar/"
    assert not can_publish_ruling(chief, rulings().get(), at + 11 * DAY)  # nobody signed
    sign(ruling, at, but=silent)
    with clock.frozen(at + 10 * DAY):
        assert (publish in read(page, chief), browse(chief).post(publish, WHY).status_code) == (False, 403)
    with clock.frozen(at + 11 * DAY):
        assert [one.url for one in list_owed_results(chief, clock.now())] == [page]
        assert publish in read(page, chief)
        assert "cierra la hoja de firmas" in read(publish, chief)

        assert [browse(chief).post(publish, one).status_code for one in ({}, WHY)] == [422, 302]

        assert (WHY["reason"] in read(page), "No firmaron: " in read(page)) == (True, len(silent) == 2)
    act = rulings().get().instrument
    assert (act.state, [one.order for one in act.signatories.filter(reason=WHY["reason"])]) == ("complete", silent)


@pytest.mark.postgres
def test_an_addendum_takes_three_pages_from_the_desk(at: datetime) -> None:
    world = closed(at)
    page, chief = ruled(world, world.call, at).get_absolute_url(), world.coordination
    excuse(world, at)
    with clock.frozen(at):
        (first,) = list_owed_results(chief, at)
        assert "P-0006. Antes: 47.50" in read(first.url, chief)
        browse(chief).post(first.url, {"city": "Linares"})
    act: Any = rulings().get().addendum
    for line in act.signatories.all()[:2]:
        juror: Any = Visitor(line.account)
        worlds_signing.sign(line, juror, at)
    with clock.frozen(at + 11 * DAY):
        (second,), third = list_owed_results(chief, clock.now()), f"{page}adenda/publicar/"
        assert third in read(second.url, chief)

        assert [browse(chief).post(third, one).status_code for one in ({}, WHY)] == [422, 302]

    act.refresh_from_db()
    assert (act.state, act.is_public, len(rulings().get().addenda)) == ("complete", True, 1)


@pytest.mark.postgres
def test_the_desk_of_the_coordination_says_so_from_the_day_after(at: datetime) -> None:
    world = worlds_scoring.scoring(at)
    chief, page = world.coordination, world.jury.get_absolute_url()

    last = at + (world.jury.scores_due - at.date())
    assert [[one.url for one in list_juries_owed(chief, when)] for when in (last, last + DAY)] == [[], [page]]
    with clock.frozen(last + DAY):
        assert page in read(reverse("portal:desk"), chief)
    worlds_scoring.seal(world.jury, world.jurors, at)
    actions.reveal_ballots(jury=world.jury, actor=world.jurors[0], at=at)
    assert [len(list_juries_owed(chief, last + n * DAY)) for n in (1, 99)] == [0, 1]


def test_a_tie_that_waits_is_said_instead_of_the_way_to_the_ruling(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    worlds_scoring.close(world.jury, world.jurors, at)
    with clock.frozen(at):
        assert "Preparar el acta" not in read(world.call.get_absolute_url(), world.coordination)
        worlds_scoring.break_ties(world.jury, at)
        assert "Preparar el acta" in read(world.call.get_absolute_url(), world.coordination)
