"""Properties of quorum and majority, against a reckoning that is written apart and looks back through the history."""

from __future__ import annotations

import math
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.forum.floor import actions, verdict
from tequio.forum.floor.queries import read_floor
from tequio.forum.floor.verdict import Chair, Move, Rules
from tequio.forum.models import Holder
from tequio.forum.queries.procedure import count_needed
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds, worlds_bodies
from tequio.forum.tests.worlds_floor import noting, opened, voted
from tequio.forum.vocab import Majority
from tequio.kit.policy import Refused
from tests.chance import IS_SOAK, dice, tries

KINDS = ("arrival", "arrival", "departure", "recusal", "accreditation")


def fills(history, seat, person, *, remote_counts):
    """Person 0 is the titular; of the substitutes, 1 sits until another is accredited."""
    mine = [(kind, afar) for kind, s, p, afar, _item in history if (s, p) == (seat, person) and kind in KINDS[:3]]
    named = [p for kind, s, p, *_ in history if (kind, s) == ("accreditation", seat)]
    is_there = bool(mine) and mine[-1][0] == "arrival" and (remote_counts or not mine[-1][1])
    return is_there and person in (0, [1, *named][-1])


def moves_of(history):
    for n, (kind, seat, person, afar, item) in enumerate(history):
        named = [p for k, s, p, *_ in history[:n] if (k, s) == ("accreditation", seat)]
        capacity, sits = "substitute" if person else "titular", person in (0, [1, *named][-1])
        yield Move(kind, seat * 10 + person, str(seat), capacity, afar, sits, item)


@pytest.mark.slow
@tries(300)
@given(
    seats=st.lists(st.tuples(st.booleans(), st.booleans()), min_size=4, max_size=4),
    history=st.lists(
        st.tuples(st.sampled_from(KINDS), st.integers(0, 3), st.integers(0, 3), st.booleans(), st.integers(1, 2)),
        min_size=8,
        max_size=60,
    ),
    remote_counts=st.booleans(),
    recused_counts=st.booleans(),
)
def test_quorum_is_right_at_every_moment(seats, history, remote_counts, recused_counts):
    history = [one for one in history if one[0] != "accreditation" or one[2]]
    chairs = tuple(Chair(str(n), "", "", counts, votes) for n, (counts, votes) in enumerate(seats))
    rules, room = (
        Rules(chairs, "majority", 3, remote_counts=remote_counts, recused_counts=recused_counts),
        verdict.Room(),
    )
    for n, move in enumerate(moves_of(history), 1):
        room.take(move)
        there = {(s, p) for s in range(4) for p in range(4) if fills(history[:n], s, p, remote_counts=remote_counts)}
        free = there - {(s, p) for kind, s, p, _afar, item in history[:n] if (kind, item) == ("recusal", 1)}
        quorum = room.reckon(rules, [1])
        assert list(quorum.voters) == sorted({str(s) for s, _p in free if seats[s][1]})
        assert list(quorum.counted) == sorted({str(s) for s, _p in (there if recused_counts else free) if seats[s][0]})


def test_a_threshold_is_the_least_number_that_reaches_its_share():
    shares = {"third": Fraction(1, 3), "half": Fraction(1, 2), "two-thirds": Fraction(2, 3), "all": Fraction(1)}
    for seats in range(1, 60):
        assert count_needed("majority", seats) == min(n for n in range(seats + 1) if n > seats - n)
        assert {name: count_needed(name, seats) for name in shares} == {
            k: math.ceil(v * seats) for k, v in shares.items()
        }


@pytest.mark.parametrize("majority", Majority.values)
def test_of_every_way_to_vote_never_both_sides_win_and_one_more_in_favour_never_hurts(majority):
    rules = Rules(tuple(Chair(str(n), "", "") for n in range(9)), "majority", 5, majority)
    for voters, yes, no in ((v, y, n) for v in range(1, 10) for y in range(v + 1) for n in range(v - y + 1)):
        least = {"simple": no + 1, "present": voters // 2 + 1, "seats": 5, "unanimity": voters}
        wins = verdict.approves(rules, voters, yes, no)
        assert wins == (yes >= least.get(majority, math.ceil(Fraction(2, 3) * voters)))
        assert not (wins and verdict.approves(rules, voters, no, yes))
        assert not wins or yes == voters or verdict.approves(rules, voters, yes + 1, max(no - 1, 0))


@pytest.mark.slow
@pytest.mark.postgres
def test_a_random_session_through_the_actions_freezes_what_a_clerk_would_count(db, at):
    chance, world = dice(21), worlds.nuevo_leon(at)
    board = worlds.secretariat(world, at, seats=4, quorum="half")
    session = opened(board, at, present=4)
    by, item = noting(board, session, at), session.items.first()
    holders, expected = list(board.titulars), []
    there, sitting, recused = set(holders), set(holders), set()
    for _turn in range(600 if IS_SOAK else 60):
        what, who = chance.choice(("come", "come", "leave", "recuse", "name", "vote", "vote")), chance.choice(holders)
        present = {one.seat_id for one in there & sitting}
        voters = {one.seat_id for one in (there & sitting) - recused}
        if what == "come" and who in sitting:
            actions.note_arrival(holder=who, **by)
            there.add(who)
        elif what == "leave" and who in there:
            actions.note_departure(attendee=session.attendees.get(holder=who), **by)
            there.remove(who)
        elif what == "recuse" and who in there and len(recused) < 2:
            actions.note_recusal(attendee=session.attendees.get(holder=who), item=item, **by)
            recused.add(who)
        elif len(present) < 2:
            with pytest.raises(Refused):
                voted(board, session, at, item=item)
        elif voters:
            vote = voted(board, session, at, item=item)
            expected.append((len(present), len(voters)))
            if what == "name":
                holders.append(new := worlds_bodies.nominate(world, who.seat, at))
                actions.note_arrival(holder=new, **by)
                actions.accredit_substitute(holder=new, vote=vote, **by)
                sitting -= set(Holder.objects.filter(seat=who.seat, capacity="substitute"))
                there, sitting = there | {new}, sitting | {new}
    votes = read_floor(Session.objects.get(pk=session.pk)).votes
    assert [(one.frozen["present"], one.yes) for one in votes] == expected != []
