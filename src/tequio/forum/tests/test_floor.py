"""The floor: quorum at every moment, votes counted once, agreements, and undoing."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from zoneinfo import ZoneInfo

import pytest

from tequio.forum.floor import actions
from tequio.forum.floor.models import Vote
from tequio.forum.floor.queries import read_floor
from tequio.forum.sessions.models import Item, Session
from tequio.forum.tests import worlds, worlds_bodies
from tequio.forum.tests.worlds_floor import agreed, held, noting, opened, voted
from tequio.kit.policy import Denied, Refused
from tequio.people.tests.kept import kept
from tests.races import do_together

pytestmark = pytest.mark.postgres


def floor_of(session):
    return read_floor(Session.objects.get(pk=session.pk))


@pytest.fixture
def room(db, at):
    return _build(at)


@kept
def _build(at):
    board = worlds.governed(at)
    world = board.world
    session = opened(board, at)
    return SimpleNamespace(world=world, board=board, session=session, by=noting(board, session, at))


@pytest.mark.slow
def test_four_of_nine_are_no_quorum_whoever_else_came_and_a_second_call_needs_three(db, at):
    board = worlds.governed(at)
    session = worlds.called(board, at)
    by = noting(board, session, at)
    for holder in board.titulars[:4]:
        actions.note_arrival(holder=holder, **by)
    actions.note_arrival(capacity="guest", title="Integrante del comité", **by)
    with pytest.raises(Refused, match=r"4.*5"):
        actions.open_session(**by)
    step = actions.declare_not_held(**by)
    assert (step.frozen["present"], step.frozen["seats"], floor_of(session).session.state) == (4, 9, "not-held")
    assert read_floor(Session(body=board.body, starts_at=at, first_call=session)).rules.needed == 3


def test_nothing_is_noted_before_the_day_nor_by_who_does_not_keep_the_body(db, at):
    board = worlds.governed(at)
    world = board.world
    session = worlds.called(board, at, starts_at=at + timedelta(days=30))
    with pytest.raises(Refused):
        actions.note_arrival(holder=board.titulars[0], **noting(board, session, at))
    with pytest.raises(Denied):
        actions.note_arrival(holder=board.titulars[1], session=session, actor=world.liaison, at=session.starts_at)


def test_the_same_key_and_the_same_arrival_count_once(room):
    first = actions.note_arrival(holder=room.board.titulars[7], key="a", **room.by)
    assert actions.note_arrival(holder=room.board.titulars[7], key="a", **room.by) == first
    assert actions.note_arrival(holder=room.board.titulars[7], key="b", **room.by) == first
    assert floor_of(room.session).quorum.present == 8
    with pytest.raises(Refused):
        actions.close_session(key="a", **room.by)


@pytest.mark.slow
def test_a_vote_keeps_its_quorum_whatever_happens_afterwards(room, at):
    vote = voted(room.board, room.session, at)
    for attendee in floor_of(room.session).attendees[:3]:
        actions.note_departure(attendee=attendee, **room.by)
    room.board.body.seats.update(counts=False)
    vote.refresh_from_db()
    assert (vote.yes, vote.frozen["present"], vote.frozen["needed"], vote.is_unanimous) == (7, 7, 5, True)
    with pytest.raises(Refused, match=r"4.*5"):
        voted(room.board, room.session, at)


def test_a_vote_closed_twice_or_over_other_voters_is_not_counted_again(room):
    vote = actions.open_vote(question="¿Se aprueba?", method="secret", **room.by).vote
    seen = floor_of(room.session).quorum.voters
    actions.note_arrival(holder=room.board.titulars[8], **room.by)
    for wrong in ({"totals": {"yes": 8}, "seen": seen}, {"totals": {"yes": 7}}, {"totals": {"yes": 9, "no": -1}}):
        with pytest.raises(Refused):
            actions.close_vote(vote=vote, **wrong, **room.by)
    step = actions.close_vote(vote=vote, totals={"yes": 5, "no": 3}, key="k", **room.by)
    assert actions.close_vote(vote=vote, totals={"no": 8}, key="k", **room.by) == step
    with pytest.raises(Refused, match=r"5.*3"):
        actions.close_vote(vote=vote, totals={"no": 8}, **room.by)
    assert list(Vote.objects.values_list("yes", "no", "result", "ballots")) == [(5, 3, "approved", {})]


@pytest.mark.slow
def test_a_recusal_holds_for_its_point_and_the_letters_below_it(room, at):
    point, other = room.session.items.filter(parent=None)[3:5]
    below = Item.objects.create(session=room.session, parent=point, order=1, text="Un contrato")
    actions.note_recusal(attendee=floor_of(room.session).attendees[1], item=point, **room.by)
    votes = [voted(room.board, room.session, at, item=one) for one in (below, other)]
    assert [(one.yes, one.frozen["present"], len(one.frozen["recused"])) for one in votes] == [(6, 7, 1), (7, 7, 0)]


def test_a_tie_asks_for_the_casting_vote_where_the_body_has_one(db, at):
    board = worlds.secretariat(worlds.nuevo_leon(at), at, tie="casting")
    by = noting(board, opened(board, at, present=6), at)
    vote = actions.open_vote(question="¿Se aprueba?", method="roll-call", **by).vote
    ballots = {seat.public_id: "yes" if n < 3 else "no" for n, seat in enumerate(board.seats[:6])}
    with pytest.raises(Refused) as refusal:
        actions.close_vote(vote=vote, ballots=ballots, **by)
    vote = actions.close_vote(vote=vote, ballots=ballots, casting="yes", **by).vote
    assert (refusal.value.field, vote.yes, vote.no, vote.result) == ("casting", 3, 3, "approved")


@pytest.mark.slow
def test_a_substitute_counts_from_the_accreditation_on_and_not_beside_her_titular(room, at):
    absent, there = (worlds_bodies.nominate(room.world, room.board.seats[n], at) for n in (8, 0))
    counts = []
    for holder in (absent, there):
        actions.note_arrival(holder=holder, **room.by)
        counts.append((vote := voted(room.board, room.session, at)).yes)
        step = actions.accredit_substitute(holder=holder, vote=vote, **room.by)
    assert [*counts, floor_of(room.session).quorum.present] == [7, 8, 8]
    actions.strike_step(step=step, text="Era otra persona.", **room.by)
    there.refresh_from_db()
    assert there.is_waiting


@pytest.mark.slow
def test_agreements_are_numbered_as_taken_cite_a_later_one_and_rest_on_their_vote(room, at):
    first = agreed(room.board, room.session, at)
    second = actions.take_agreement(values={"text": "Se da cuenta."}, **room.by).agreement
    actions.correct_agreement(agreement=first, cites=[second], **room.by)
    assert [(one.ordinal, one.kind) for one in (first, second)] == [("Primero", "decision"), ("Segundo", "informative")]
    assert list(first.cites.all()) == [second]
    vote = actions.open_vote(question="Otra cosa", method="totals", **room.by).vote
    actions.close_vote(vote=vote, totals={"yes": 3, "abstain": 4}, **room.by)
    with pytest.raises(Refused):
        actions.take_agreement(values={"text": "Se aprueba."}, vote=vote, **room.by)


def test_only_what_nothing_rests_on_is_struck_out_and_it_stays_in_the_log(room, at):
    agreed(room.board, room.session, at)
    arrival, *_, result, agreement = floor_of(room.session).steps
    for step, why in ((arrival, "No vino."), (result, "Error."), (agreement, "")):
        with pytest.raises(Refused):
            actions.strike_step(step=step, text=why, **room.by)
    for step in (agreement, result):
        actions.strike_step(step=step, text="Se anotó por error.", **room.by)
    floor = floor_of(room.session)
    assert (floor.votes, floor.agreements, sum(one.is_struck for one in floor.log)) == ([], [], 3)
    assert agreed(room.board, room.session, at).ordinal == "Primero"


def test_a_suspended_session_takes_no_vote_and_goes_on_only_with_quorum(room, at):
    actions.suspend_session(text="Receso", **room.by)
    with pytest.raises(Refused):
        voted(room.board, room.session, at)
    for attendee in floor_of(room.session).attendees[:3]:
        actions.note_departure(attendee=attendee, **room.by)
    with pytest.raises(Refused):
        actions.resume_session(**room.by)
    actions.note_arrival(holder=room.board.titulars[0], **room.by)
    assert actions.resume_session(**room.by).frozen["present"] == 5


@pytest.mark.slow
def test_suspended_until_another_day_the_roll_is_called_again(room, at):
    actions.strike_step(step=actions.suspend_session(resumes_at=at + timedelta(days=2), **room.by), **room.by)
    assert floor_of(room.session).quorum.present == 7
    actions.suspend_session(resumes_at=at + timedelta(days=7), **room.by)
    by = room.by | {"at": at + timedelta(days=7)}
    with pytest.raises(Refused, match="quórum"):
        actions.resume_session(**by)
    for holder in room.board.titulars[2:7]:
        actions.note_arrival(holder=holder, **by)
    assert actions.resume_session(**by).frozen["present"] == len(floor_of(room.session).arrivals) == 5


@pytest.mark.slow
@pytest.mark.parametrize("named", [None, timedelta(minutes=10)])
def test_resumed_on_another_day_of_the_place_the_roll_is_called_again_whatever_was_foreseen(room, at, named):
    midnight = at.astimezone(ZoneInfo(room.session.jurisdiction.time_zone)).replace(hour=0, minute=0) + timedelta(1)
    actions.suspend_session(**room.by)
    late = room.by | {"at": midnight - timedelta(minutes=20)}
    assert actions.resume_session(**late).frozen["present"] == 7
    actions.suspend_session(resumes_at=named and late["at"] + named, **late)
    actions.note_arrival(holder=room.board.titulars[8], **late)
    by = room.by | {"at": midnight + timedelta(hours=9)}
    with pytest.raises(Refused, match="quórum"):
        actions.resume_session(**by)
    for holder in room.board.titulars[2:7]:
        actions.note_arrival(holder=holder, **by)
    assert actions.resume_session(**by).frozen["present"] == len(floor_of(room.session).arrivals) == 5
    assert voted(room.board, room.session, midnight + timedelta(hours=25)).yes == 5


def test_a_session_is_closed_at_its_true_hour_but_never_before_what_happened_in_it(room, at):
    voted(room.board, room.session, at + timedelta(minutes=30, seconds=20))
    later = room.by | {"at": at + timedelta(days=1)}
    actions.strike_step(step=actions.close_session(**later), **later)
    for wrong in (at + timedelta(minutes=29), at + timedelta(days=2)):
        with pytest.raises(Refused):
            actions.close_session(ended_at=wrong, **later)
    step = actions.close_session(ended_at=at + timedelta(minutes=30), **later)
    assert floor_of(room.session).session.closed_at == step.when == at + timedelta(minutes=30, seconds=20)
    assert step.noted_at == later["at"]


@pytest.mark.slow
def test_once_its_act_is_frozen_nothing_of_a_session_changes(db, at):
    board = worlds.governed(at)
    session = held(board, at)
    Session.objects.filter(pk=session.pk).update(sealed_at=at)
    floor, by = floor_of(session), noting(board, session, at)
    with pytest.raises(Refused):
        actions.correct_agreement(agreement=floor.agreements[0], values={"text": "Otra cosa."}, **by)
    with pytest.raises(Refused):
        actions.strike_step(step=floor.steps[-1], **by)


@pytest.mark.slow
def test_two_secretaries_at_once_lose_nothing_and_count_a_vote_once(transactional_db, at):
    board = worlds.governed(at)
    session = opened(board, at)
    by = noting(board, session, at)
    vote = actions.open_vote(question="¿Se aprueba?", method="totals", **by).vote

    def arrive(group):
        for n in range(5):
            actions.note_arrival(capacity="guest", title=f"Invitada {group}.{n}", **by)

    def close(yes):
        try:
            return actions.close_vote(vote=vote, totals={"yes": yes, "no": 7 - yes}, **by).vote.yes
        except Refused:
            return None

    do_together(partial(arrive, 1), partial(arrive, 2))
    outcomes = do_together(partial(close, 4), partial(close, 5))

    floor = floor_of(session)
    assert set(outcomes) == {None, floor.votes[0].yes}
    assert [one.number for one in floor.log] == list(range(1, 21))
