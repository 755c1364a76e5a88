"""A conflict of interest that is found after sealing…"""

from __future__ import annotations

import json
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.tests import worlds_signing
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import Visitor
from tequio.practices.juries import actions as seating
from tequio.practices.rulings import actions, queries
from tequio.practices.rulings.models import Ruling
from tequio.practices.rulings.slots import list_owed_results
from tequio.practices.scoring import actions as scoring
from tequio.practices.scoring.queries import open_count
from tequio.practices.tests import worlds_scoring
from tequio.practices.tests.test_bank import browse, read, read_rows
from tequio.practices.tests.test_ruling_acts import find_lacking
from tequio.practices.tests.worlds_rulings import frozen, ruled, sign
from tequio.practices.tests.worlds_scoring import reread

WHY = {"reason": "Asesoró a quien la postuló."}
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def favoured(at: datetime) -> SimpleNamespace:
    """All sealed. Only the first juror's 10 lifts the last application over the fifth, to the last mention."""
    world = worlds_scoring.scoring(at)
    marks = dict(zip(world.applications, (10, 9, 8, 7, 4, 3), strict=True))
    worlds_scoring.seal(world.jury, world.jurors[:1], at, marks | {world.applications[5]: 10})
    worlds_scoring.seal(world.jury, world.jurors[1:], at, marks)
    return world


def closed(at: datetime) -> SimpleNamespace:
    world = favoured(at)
    scoring.reveal_ballots(jury=world.jury, actor=world.jurors[0], at=at)
    worlds_scoring.close(world.jury, world.jurors, at)
    return world


def locate(world: SimpleNamespace, seat: int = 0, number: int = 5) -> str:
    chosen = f"seat={world.jury.seats.all()[seat].public_id}&application={world.applications[number].public_id}"
    return f"{world.jury.address('late_conflict')}?{chosen}"


def excuse(world: SimpleNamespace, at: datetime, seat: int = 0, number: int = 5) -> None:
    about = {"seat": world.jury.seats.all()[seat], "application": world.applications[number]}
    seating.declare_late_conflict(**about, reason=WHY["reason"], actor=world.jurors[seat], at=at)


def order(world: SimpleNamespace) -> list[int]:
    numbers = {one.urn: one.number for one in world.applications}
    return [numbers[one.urn] for one in open_count(reread(world.jury)).placings]


def amend(world: SimpleNamespace, at: datetime) -> Ruling:
    """Prepare the addendum, and let everybody sign it."""
    ruling = actions.freeze_addendum(ruling=queries.rulings().get(), city="Linares", actor=world.coordination, at=at)
    assert ruling.addendum
    for line in ruling.addendum.signatories.all():
        juror: Any = Visitor(line.account)
        worlds_signing.sign(line, juror, at)
    return ruling


def test_is_declared_by_its_juror_before_the_opening_and_the_results_say_what_it_changed(at: datetime) -> None:
    world = favoured(at)
    jury, juror = world.jury, world.jurors[0]
    with clock.frozen(at):
        assert jury.address("late_conflict") in read(jury.address("ballot"), juror)
        assert "P-0006: 3" in read(locate(world), juror)
        assert [browse(juror).post(locate(world), one).status_code for one in ({}, WHY)] == [422, 302]
        assert "no tiene una calificación sellada" in read(locate(world), juror)
        assert browse(juror).get(world.applications[5].get_absolute_url()).status_code == 404
        assert WHY["reason"] in read(jury.get_absolute_url())
        scoring.reveal_ballots(jury=jury, actor=juror, at=at)
        assert "P-0006</p>" in read(jury.address("calibration"), juror)
        worlds_scoring.close(jury, world.jurors, at)
        ruling = ruled(world, world.call, at)
        shown = read(ruling.get_absolute_url())

    said = "P-0006. Antes: 47.50 puntos, posición 5, Mención honorífica. Con el recuento: 30.00 puntos, posición 6."
    assert said in shown
    assert not find_lacking(read_pdf(ruling.instrument.pdf), said, WHY["reason"])
    pair = [jury.seats.all()[0].urn, world.applications[5].urn]
    assert json.loads(read(jury.address("scores")))["set_aside"] == [pair]
    assert len(queries.explain_results(ruling, world.applications[5:])[0]["row"].reasons) == 3


def test_is_only_pointed_out_by_the_coordination_until_most_of_the_others_confirm_it(at: datetime) -> None:
    world = closed(at)
    address, page = locate(world), world.jury.get_absolute_url()
    with clock.frozen(at):
        assert [browse(who).post(address, WHY).status_code for who in (world.liaison, world.coordination)] == [403, 302]
        assert "Confirmar el conflicto" in read(page, world.jurors[1])
        for who in (world.coordination, world.jurors[1], world.jurors[1]):
            browse(who).post(address, WHY)
        assert (order(world)[4:], len(reread(world.jury).amendments)) == ([6, 5], 2)
        assert "Confirmar el conflicto" not in read(page, world.jurors[1])
        assert "Se señaló un conflicto" in read(page)

        browse(world.jurors[2]).post(address, WHY)

    assert order(world)[4:] == [5, 6]


def test_is_not_for_a_juror_to_declare_about_the_work_of_their_own_institution(at: datetime) -> None:
    world = favoured(at)
    about = {"seat": world.jury.seats.all()[0], "application": world.applications[0]}
    with pytest.raises(Denied):
        seating.declare_late_conflict(**about, reason=WHY["reason"], actor=world.jurors[3], at=at)


def test_undoes_the_tie_break_that_its_juror_voted_for_and_the_votes_under_way(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    number = scoring.propose_closing(jury=world.jury, actor=world.jurors[0], at=at)
    excuse(world, at)
    with pytest.raises(Refused):
        scoring.vote_decision(jury=world.jury, number=number, is_for=True, actor=world.jurors[1], at=at)
    worlds_scoring.close(world.jury, world.jurors, at)
    worlds_scoring.break_ties(world.jury, at)

    excuse(world, at, number=3)

    count = open_count(reread(world.jury))
    assert count.find_impartial(count.ties[0]) == [one.urn for one in world.jury.seats.all()][1:3]
    worlds_scoring.break_ties(world.jury, at)
    assert queries.has_final_order(world.call)


@pytest.mark.parametrize(("unsigned", "state"), [((), "complete"), ((2,), "void")])
def test_has_an_act_that_is_not_public_yet_written_again(at: datetime, unsigned: Any, state: str) -> None:
    world = closed(at)
    first = sign(frozen(world, world.call, at), at, but=unsigned)

    excuse(world, at)

    with pytest.raises(Denied):
        actions.publish_ruling(ruling=first, actor=world.coordination, at=at)
    assert "Preparar el acta" in read(first.get_absolute_url(), world.coordination)
    assert ruled(world, world.call, at).document["awards"][-1]["folio"] == "P-0005"
    first.instrument.refresh_from_db()
    assert first.instrument.state == state


@pytest.mark.postgres
def test_changes_a_published_ruling_only_by_a_signed_addendum(at: datetime) -> None:
    world = closed(at)
    first, chief = ruled(world, world.call, at), world.coordination
    page, (gained, lost) = first.get_absolute_url(), (f"/nl/diplomas/{one.public_id}" for one in world.applications[4:])
    with clock.frozen(at):
        assert browse(chief).get(f"{page}adenda/").status_code == 403
        browse(world.jurors[0]).post(locate(world), WHY)
        assert "P-0006. Antes: 47.50" in read(page)
        assert (order(world)[4:], Client().get(f"{gained}/").status_code) == ([6, 5], 404)
        assert [one.what for one in list_owed_results(chief, at)] == ["Recaba las firmas de la adenda y publícala"]
        assert browse(chief).post(f"{page}adenda/publicar/").status_code == 403
        act = amend(world, at).addendum
        assert act
        assert [act.public_id in read(page, who) for who in (None, world.jurors[1])] == [False, True]
        worker.drain()
        mail.outbox.clear()

        assert browse(chief).post(f"{page}adenda/publicar/").status_code == 302

        worker.drain()
        shown = read(page)
        assert f"Mención honorífica: {world.applications[5].title} (P-0006)" in shown
        assert (f"{gained}/" in shown, f"{lost}/" in shown, act.public_id in shown) == (True, False, True)
        assert "ya no es válido" in read(f"{lost}/")
        assert [Client().get(f"{one}.pdf").status_code for one in (gained, lost)] == [200, 404]
    assert [one["title"] for one in read_rows() if not one["award"]] == [world.applications[5].title]
    assert sum("una adenda cambió" in one.body for one in mail.outbox) == 2
    assert (queries.rulings().get().text, list_owed_results(chief, at)) == (first.text, [])
    Ruling.objects.update(addenda=[])
    assert Client().get(page).status_code == 409


def test_after_the_ruling_leaves_ties_to_lots_and_no_place_to_what_has_no_score(at: datetime) -> None:
    world = worlds_scoring.revealed(at)
    worlds_scoring.close(world.jury, world.jurors, at)
    worlds_scoring.break_ties(world.jury, at)
    ruling = ruled(world, world.call, at)
    excuse(world, at, number=3)
    amend(world, at)
    for seat in range(4):
        excuse(world, at, seat)
    with pytest.raises(Denied):
        actions.publish_addendum(ruling=ruling, actor=world.coordination, at=at)

    ruling = actions.publish_addendum(ruling=amend(world, at), actor=world.coordination, at=at)

    assert all(one in read(ruling.get_absolute_url()) for one in ("se sorteó", "no le queda ninguna calificación"))
    assert [one["prize"] for one in ruling.results["awards"]] == [1, 2, 3, None, None]
    assert queries.explain_results(ruling, world.applications[5:])[0]["is_unscored"]
