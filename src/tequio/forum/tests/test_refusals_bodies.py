"""What a body, its seats and their holders refuse."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse

from tequio.forum import actions
from tequio.forum.joining import actions as joining
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests.worlds_bodies import draft_body, letter, nominate, seated
from tequio.forum.tests.worlds_calling import drafted
from tequio.people.tests import worlds as people
from tequio.plans.tests import worlds as plans
from tests.refusals import assert_barred, refused

DAY = timedelta(days=1)


@pytest.fixture
def world(db, at):
    return seated(at)


def test_a_body_needs_a_name_of_its_own_and_a_day_that_has_come(world, at):
    draft = draft_body(world, at, name="Borrador", founded_on=at.date())
    for values, words, field in (
        ({"name": " "}, "cannot be blank", "name"),
        ({"name": "COALICION por los datos"}, "has this name", "name"),
        ({"founded_on": at.date() + DAY}, "has not come yet", "founded_on"),
        ({"kind": "commission"}, "from the page of the body", "kind"),
        ({"kind": "national", "joined": [draft]}, "which are public", "joined"),
    ):
        with refused(words, field):
            draft_body(world, at, **{"name": "Mesa"} | values)


def test_a_commission_follows_its_body_and_has_no_commissions(world, at):
    body = draft_body(world, at, name="Mesa")
    commission = draft_body(world, at, name="Comisión de datos", kind="commission", parent=body)
    with refused("government's bodies, not for another commission", "parent"):
        draft_body(world, at, kind="commission", parent=commission)
    with refused("Publish first the body"):
        actions.WORKFLOW.publish(item=commission, **world.who)
    with refused("“Comisión de datos” belongs to it"):
        actions.WORKFLOW.delete(item=body, **world.who)
    actions.WORKFLOW.publish(item=body, **world.who)
    assert actions.WORKFLOW.publish(item=commission, **world.who).is_public


@pytest.mark.slow
def test_a_commitment_in_draft_has_neither_a_body_nor_a_page_of_suggestions(db, at, client):
    world = plans.drafts(at)
    with refused("public commitments", "commitment"):
        draft_body(world, at, commitment=world.lab)
    address = reverse("forum:suggestions", args=["nl", world.lab.public_id])
    assert client.get(address).status_code == 404
    plans.publish(world, at)
    assert client.get(address).status_code == 200


def test_offices_and_letters_of_another_place_are_not_taken(world, at):
    other = people.mexico(at)
    foreign = letter(other, at, "MX/1/2023")
    appeal = joining.draft_appeal(body=world.body, values={"title": "Súmate", "text": "Ven."}, **world.who)
    joining.WORKFLOW.publish(item=appeal, **world.who)
    with refused("a role in this government", "secretary"):
        actions.change_body(body=world.body, values={"secretary": other.liaison.office}, **world.who)
    with refused("one of this government's letters", "letter"):
        actions.nominate_substitute(seat=world.seats[0], letter=foreign, values={"title": "Suplente"}, **world.who)
    with refused("belongs to another government", "letter"):
        sessions.add_paper(session=drafted(world, at), title="Oficio", letter=foreign, **world.who)
    with refused("another letter of the register", "letter"):
        joining.register_interest(appeal=appeal, letter=foreign, values={}, **world.who)


def test_only_a_public_body_is_dissolved_and_on_a_day_of_its_life(world, at):
    body = draft_body(world, at, name="Mesa", founded_on=at.date())
    dissolve = partial(actions.dissolve_body, body=body, reason="Terminó.", **world.who)
    with refused("never public"):
        dissolve()
    actions.WORKFLOW.publish(item=body, **world.who)
    for day in (at.date() - DAY, at.date() + DAY):
        with refused("between its foundation and today", "on"):
            dissolve(on=day)
    assert dissolve().dissolved_on == at.date()


def test_a_body_has_only_so_many_seats(world, monkeypatch):
    monkeypatch.setattr(actions.seats, "MOST_SEATS", 4)
    actions.add_seat(body=world.body, values={"label": "Cuarto", "sector": "academia"}, **world.who)
    with refused("at most 4 seats"):
        actions.add_seat(body=world.body, values={"label": "Quinto", "sector": "academia"}, **world.who)


def test_nobody_takes_a_seat_after_its_last_day(world, at):
    seat = world.seats[2]
    change = partial(actions.change_seat, seat=seat, reason="Se retiró.", **world.who)
    with refused("took this seat after that day", "ends_on"):
        change(values={"ends_on": at.date() - 31 * DAY})
    change(values={"ends_on": at.date() - 30 * DAY})
    with refused("no longer part of the body"):
        actions.seat_holder(seat=seat, values={"title": "Dirección"}, **world.who)
    with refused("no longer part of the body"):
        nominate(world, seat, at)
    assert_barred(world.coordination, seat.address("nominate_substitute"), "no longer part of the body")


def test_a_holder_is_seated_on_possible_days_and_corrected_with_a_reason(world, at):
    for field, value, words in (
        ("capacity", "guest", "a titular member and a substitute"),
        ("named_on", at.date() + DAY, "has not come yet"),
        ("since", at.date() + DAY, "has not come yet"),
        ("term_ends_on", at.date() - DAY, "ends before it begins"),
    ):
        with refused(words, field):
            actions.seat_holder(seat=world.seats[0], values={"title": "Dirección", field: value}, **world.who)
    with refused("Say why", "why"):
        actions.correct_holder(holder=world.titulars[0], values={"title": "Dirección"}, **world.who)


def test_only_a_present_term_with_an_end_is_renewed_and_to_a_later_day(world, at):
    renew = partial(actions.renew_term, reason="Se ratificó.", **world.who)
    with refused("has no last day"):
        renew(holder=world.titulars[0])
    said = {"title": "Dirección", "term_ends_on": at.date()}
    holder = actions.seat_holder(seat=world.seats[0], values=said, **world.who)
    with refused("does not hold the seat now"):
        renew(holder=world.titulars[0])
    for until in (None, at.date()):
        with refused("after the present term ends", "until"):
            renew(holder=holder, until=until)
    assert renew(holder=holder, until=at.date() + DAY).term_ends_on == at.date() + DAY


def test_an_accreditation_stays_once_another_substitute_is_named(world, at):
    holder = actions.confirm_holder(holder=nominate(world, world.seats[0], at), **world.who)
    nominate(world, world.seats[0], at, "SC/13/2023")
    with refused("cannot be taken back"):
        actions.reopen_nomination(holder=holder, **world.who)
