"""An agreement is followed until it is closed: on desks, on agendas, in reminders."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import pytest

from tequio.forum.acts.actions import add_addendum
from tequio.forum.floor import actions as floor
from tequio.forum.followup import actions, queries, slots
from tequio.forum.tests import worlds, worlds_acts
from tequio.forum.tests.worlds_floor import agreed, held, noting, opened
from tequio.kit.policy import Denied, Refused
from tequio.notices.tasks.reminders import gather_duties
from tequio.tracking.tests import worlds as plans

DAY = timedelta(days=1)


@pytest.fixture
def owed(db, at):
    board = worlds.governed(at)
    world = board.world
    agreement = held(board, at, responsible=world.institutions.culture, due_on=at.date() + 30 * DAY).agreements.get()
    return SimpleNamespace(world=world, board=board, agreement=agreement, by={"agreement": agreement, "at": at})


def desk(officer, at):
    return [(one.uid.rpartition(":")[2], one.due) for one in slots.list_agreements_owed(officer, at)]


@pytest.mark.slow
@pytest.mark.postgres
def test_it_stands_on_the_desk_by_its_next_milestone_and_returns_on_each_agenda_until_closed(owed, at):
    world, by, day = owed.world, owed.by, at.date()
    milestone = actions.set_milestone(text="Un borrador", on=day + 9 * DAY, actor=world.liaison, **by)
    assert (desk(world.liaison, at), desk(world.other_liaison, at)) == ([("fulfil", day + 9 * DAY)], [])
    actions.report_agreement(kind="reached", ends=milestone, text="Se envió.", actor=world.liaison, **by)
    assert desk(world.liaison, at) == [("fulfil", day + 30 * DAY)]
    actions.report_agreement(kind="reported", text="Ya está publicado.", actor=world.liaison, **by)
    assert (desk(world.liaison, at), desk(world.coordination, at)) == ([], [("close", None)])
    assert [one.urn for one in slots.list_open_matters(owed.board.body, at + 90 * DAY)] == [owed.agreement.urn]
    actions.settle_agreement(kind="fulfilled", text="Se comprobó.", actor=world.coordination, **by)
    assert (slots.list_open_matters(owed.board.body, at + 90 * DAY), desk(world.coordination, at)) == ([], [])
    actions.settle_agreement(kind="pending", text="La página ya no abre.", actor=world.coordination, **by)
    assert desk(world.liaison, at) == [("fulfil", day + 30 * DAY)]


@pytest.mark.slow
def test_who_owes_it_is_reminded_and_the_coordination_hears_of_the_delay(owed, at):
    def heard(days):
        found = gather_duties(owed.world.jurisdiction, at + days * DAY, soon=5, long=7)
        uid = f"{owed.agreement.urn}:fulfil"
        return {one.user: (uid in one.soon, uid in one.late, uid in dict(list(one.elsewhere))) for one in found}

    liaison, coordination = owed.world.liaison.user, owed.world.coordination.user
    assert heard(27)[liaison] == (True, False, False)
    assert (heard(40)[liaison], heard(40)[coordination]) == ((False, True, False), (False, False, True))


@pytest.mark.slow
def test_nobody_closes_their_own_and_only_the_body_leaves_one_without_effect(owed, at):
    world, board = owed.world, owed.board
    with pytest.raises(Denied):
        actions.settle_agreement(kind="fulfilled", text="Listo.", actor=world.liaison, **owed.by)
    own = held(board, at + DAY, responsible=world.institutions.coordination).agreements.get()
    decision = held(board, at + 2 * DAY).agreements.get()
    for agreement, kind in ((own, "fulfilled"), (owed.agreement, "dropped")):
        by = {"agreement": agreement, "kind": kind, "text": "Así fue.", "actor": world.coordination, "at": at + 3 * DAY}
        with pytest.raises(Refused):
            actions.settle_agreement(**by)
        actions.settle_agreement(decision=decision, **by)
        assert queries.state_of(agreement) == kind
    assert queries.state_of(decision) == "on-record"


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("kind", "is_closed_anew"), [("dropped", False), ("fulfilled", False), ("fulfilled", True)])
def test_striking_the_decision_that_closed_it_opens_it_again(owed, at, client, kind, is_closed_anew):
    later = at + 2 * DAY
    session = opened(owed.board, later)
    decision = agreed(owed.board, session, later)
    by = {"agreement": owed.agreement, "text": "Así fue.", "actor": owed.world.coordination, "at": later}
    actions.settle_agreement(kind=kind, decision=decision, **by)
    for again in ("pending", "fulfilled") if is_closed_anew else ():
        actions.settle_agreement(kind=again, **by)

    floor.strike_step(step=decision.steps.get(), text="No se votó eso.", **noting(owed.board, session, later))

    assert queries.state_of(owed.agreement) == ("fulfilled" if is_closed_anew else "pending")
    assert ("Se anuló la decisión" in client.get(owed.agreement.get_absolute_url()).text) != is_closed_anew


@pytest.mark.slow
@pytest.mark.postgres
def test_its_page_leads_to_the_addenda_of_its_act(db, at, client):
    board = worlds.governed(at)
    act = worlds_acts.frozen(board, at)
    address = act.session.agreements.get().get_absolute_url()
    before = client.get(address)
    addendum = add_addendum(act=act, values=worlds_acts.CORRECTION, number=1, actor=board.keeper, at=at)

    after = client.get(address)

    assert "adenda" not in before.text
    assert f'<a href="{addendum.get_absolute_url()}">{addendum}: Acuerdo Primero</a>' in after.text


@pytest.mark.slow
def test_an_observation_after_the_period_is_kept_and_marked_and_the_matter_enters_the_next_agenda(db, at):
    board = worlds.governed(at)
    world = board.world
    agreement = held(board, at, observations_until=at.date() + 13 * DAY).agreements.get()
    assert desk(world.liaison, at) == [("observe", at.date() + 13 * DAY)]
    said = {"agreement": agreement, "seat": board.seats[1], "text": "Falta una columna.", "actor": world.liaison}
    assert [actions.observe_agreement(at=at + days * DAY, **said).is_late for days in (13, 14)] == [False, True]
    assert desk(world.liaison, at) == []
    with pytest.raises(Refused):
        actions.observe_agreement(at=at, **said | {"seat": board.seats[2]})
    with pytest.raises(Denied):
        actions.observe_agreement(at=at, **said | {"actor": world.monitoring})
    assert slots.list_open_matters(board.body, at + 60 * DAY)[0].text.startswith("Observaciones al acuerdo Primero")


@pytest.mark.slow
def test_an_agenda_quotes_whole_sentences_of_a_long_agreement(db, at):
    board = worlds.governed(at)
    held(board, at, text="Se revisará el presupuesto.\n" * 30, observations_until=at.date())
    assert slots.list_open_matters(board.body, at + DAY)[0].text.endswith(" presupuesto. […]»")


@pytest.mark.postgres
def test_what_is_reported_in_the_browser_stands_on_its_page_as_text(owed, client):
    client.force_login(owed.world.liaison.user)
    page = client.post(
        owed.agreement.address("report_agreement"), {"kind": "progress", "text": "<b>Va</b>"}, follow=True
    )
    assert "&lt;b&gt;Va&lt;/b&gt;" in page.text
    assert "Acuerdo Primero de la I sesión ordinaria" in client.get("/nl/acuerdos/?state=pending").text
    assert "Acuerdo Primero" not in client.get("/nl/acuerdos/?state=fulfilled").text


@pytest.mark.slow
def test_an_intervention_about_an_axis_is_a_suggestion_on_its_page_once_the_session_ends(db, at, client):
    world = plans.nuevo_leon(at)
    board = worlds.secretariat(world, at)
    by = noting(board, session := opened(board, at), at)
    floor.keep_intervention(
        attendee=session.attendees.first(), text="Que incluya a la niñez.", about=world.lab.urn, **by
    )
    assert slots.tell_suggestions(world.lab, worlds.STRANGER, at) is None
    floor.close_session(**by)
    card = slots.tell_suggestions(world.lab, worlds.STRANGER, at)
    assert card.url in client.get(world.lab.get_absolute_url()).text
    assert "Que incluya a la niñez." in client.get(card.url).text
