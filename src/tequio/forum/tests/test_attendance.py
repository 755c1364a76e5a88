"""How each seat attended, when it is told of its absences, and what Popolo says of it all."""

from __future__ import annotations

from fractions import Fraction
from functools import partial
from types import SimpleNamespace

from tequio.formalities.tests.checks import AT, TODAY, each, holds, in_silence, stated, unless, what_if
from tequio.forum.ledger import actions, exports, lists, queries, reactions
from tequio.forum.tests import halls
from tequio.kit.canonical import hash_text
from tequio.people.models import Tenure
from tequio.people.tests.rows import DAY, HOUR, clone, put
from tests.refusals import refused

w = halls.ended


def miss(w, days):
    """Add a session to which nobody came."""
    return clone(w.session, starts_at=AT + days * DAY, number=days + 1)


def marks(w):
    return each(queries.read_roll(w.seat).marks, "presence")


def test_a_seat_attends_by_whoever_was_accredited_and_only_in_its_time(w):
    arrival, ask = w.came[1].steps.get(), partial(marks, w)
    named = clone(w.holder, capacity="substitute")
    second = clone(arrival, number=90, key="a", attendee=clone(w.came[1], holder=named, key="a"))
    assert ask() == ["titular"]
    assert what_if(ask, w.session, state="open") == what_if(ask, w.seat, starts_on=TODAY + DAY) == []
    put(arrival, is_struck=True)
    holds(queries.read_roll(w.seat), attended=1, run=[])
    put(second, is_accredited=False)
    assert ask() == ["absent"]
    clone(second, number=91, key="b", kind="accreditation", holder=named, attendee=None)
    assert ask() == ["substitute"]


def test_only_a_missed_session_is_justified_and_that_ends_a_run(w):
    last, first, second = miss(w, 3), miss(w, 1), miss(w, 2)
    justify = partial(actions.justify_absence, seat=w.seat, reason="Asamblea.", **w.who)
    for session in (w.session, w.far.session):
        with refused("did not miss"):
            justify(session=session)
    justify(session=first)
    justify(session=second, seat=w.seats[0], reason="Viaje.")
    justify(session=second, reason="Otra.")
    justify(session=second)
    stated(w.body, "absence-justified", seat=w.seat.urn, session=second.urn, why=hash_text("Asamblea."))
    with in_silence():
        justify(session=second)
        actions.withdraw_justification(session=last, seat=w.seat, **w.who)
    roll, find = queries.read_roll(w.seat), partial(lists.ATTENDANCE.find, w.place)
    assert (each(roll.run, "session"), roll.share, roll.recent) == ([last], Fraction(1, 4), roll.marks)
    assert each(find(text="asamblea"), "on") == [TODAY + 2 * DAY, TODAY + DAY]
    actions.withdraw_justification(session=second, seat=w.seat, **w.who)
    stated(w.body, "justification-withdrawn", session=second.urn)
    assert each(find(presence="excused"), "reason") == ["Viaje.", "Asamblea."]
    unless(partial(find, body="datos"), w.body, is_public=False, name="Mesa")


def test_a_seat_is_told_once_for_each_run_and_never_of_a_retold_session(w, monkeypatch):
    def close(session):
        reactions.notice_absent_seats(SimpleNamespace(subject=session.urn, at=AT))
        return len(sent)

    sent = halls.catch_mail(monkeypatch, "ledger.actions")
    w.body.seats.exclude(pk=w.seat.pk).update(ends_on=TODAY)
    put(w.body, most_absences=2)
    first, second = miss(w, 1), miss(w, 2)
    assert close(first) == what_if(partial(close, second), second, is_retold=True) == 0
    assert not what_if(partial(close, second), w.body, most_absences=0)
    assert [close(second), close(miss(w, 3)), close(last := miss(w, 4))] == [1, 1, 2]
    stated(w.body, "absences-noticed", seat=w.seat.urn, session=last.urn, absences=4)
    holds(queries.read_roll(w.seat).notice, session=last, given_on=TODAY, addresses=1)
    with in_silence():
        actions.notice_absences(seat=w.seat, **w.who)
    assert len(reactions.REACTIONS) == 3


def test_only_who_sits_and_acts_today_is_written_to(w):
    ask = partial(queries.find_addresses, w.seat, AT)
    unless(ask, w.holder, ended_at=AT, office=None)
    unless(ask, w.other_liaison.user, is_active=False)
    unless(ask, Tenure.objects.get(user=w.other_liaison.user), starts_on=TODAY + DAY)
    assert what_if(ask, w.holder, email="a@example.org") == ["a@example.org", w.other_liaison.user.email]


def test_popolo_tells_days_roles_and_sessions_and_nothing_private(w):
    put(w.body, founded_on=TODAY - DAY, short_name="CD")
    put(w.seat, facilitates=True, starts_on=TODAY, ends_on=TODAY + 9 * DAY)
    put(w.holder, sex="women", term_ends_on=TODAY + 5 * DAY)
    put(w.titulars[0], ended_at=AT)
    put(w.titulars[2], since=None)
    clone(w.holder, since=None, capacity="substitute")
    put(w.session, starts_at=AT - HOUR, closed_at=AT + HOUR)
    clone(w.came[1].steps.get(), number=90, key="a", kind="intervention", is_struck=True)
    for state in ("draft", "not-held", "cancelled"):
        put(miss(w, 1), state=state)
    told, nine = exports.write_popolo(w.body, str), "2023-06-12T15:00:00Z"
    assert [len(one) for one in told.values()] == [4, 3, 3, 2, 3, 2, 2, 0]
    holds(told["organizations"][0], founding_date="2023-06-11", dissolution_date=None, other_names=[{"name": "CD"}])
    assert each(told["posts"], "role") == ["chair", "facilitator", "member"]
    holds(told["posts"][1], start_date="2023-06-12", end_date="2023-06-21")
    assert each(told["persons"], "gender") == [None, "female", None]
    assert each(told["memberships"], "end_date") == ["2023-06-12", "2023-06-17"]
    holds(told["memberships"][1], start_date="2023-05-13", post_id=w.seat.urn, on_behalf_of_id=w.seat.institution.urn)
    assert each(told["events"], "status") == ["confirmed", "cancelled", "cancelled"]
    holds(told["events"][0], start_date=nine, end_date="2023-06-12T16:00:00Z", location="Sala de juntas")
    assert each(told["events"][0]["attendees"], "id") == each(w.titulars, "urn")
    holds(told["motions"][1], text="El acta", classification="act", requirement="present")
    unless(lambda: exports.write_popolo(w.body, str)["vote_events"][0]["end_date"] == nine, w.session, is_retold=True)
