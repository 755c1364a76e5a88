"""Places are offered on stated terms and passed on in turn, and whoever is listed is told in time."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock, patch

import pytest
from django.test import Client

from tequio.gatherings.events import GatheringCancelled, GatheringCorrected
from tequio.gatherings.models import Gathering
from tequio.gatherings.reactions import REACTIONS
from tequio.gatherings.registration import actions, exports, forms, policies, queries, slots, tasks
from tequio.gatherings.registration.actions import _letters, _listing, places
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.tests.worlds_forum import enlist, forum, offer, register
from tequio.kit import clock
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.record import queries as record
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)


@pytest.fixture
def mails(monkeypatch: pytest.MonkeyPatch) -> list[tuple[int, str]]:
    """Who is to be written to, and of what."""
    asked: list[tuple[int, str]] = []
    monkeypatch.setattr(places, "send_standing", SimpleNamespace(enqueue=lambda *said: asked.append(said)))
    monkeypatch.setattr(_listing, "send_standing", places.send_standing)
    return asked


def test_terms_reach_their_limits_and_only_the_reminder_changes_in_private(world: Any, at: datetime) -> None:
    met = forum(world, at, days=2)
    terms = partial(offer, world, met, at, places=10_000, closes_on=TODAY, keep_days=365)
    for field, wrong in (
        ("places", 4),
        ("places", 10_001),
        ("keep_days", 366),
        ("remind_days", -1),
        ("remind_days", 31),
    ):
        with refused("Write a number", field):
            terms(**{field: wrong})
    seating = terms(remind_days=30)
    assert read_columns(seating, "places closes_on keep_days remind_days") == (10_000, TODAY, 365, 30)
    assert last_fact(met) == ("registration-offered", {"places": 10_000, "closes_on": "2023-06-12", "keep_days": 365})

    terms(remind_days=0)
    assert (read_columns(terms(), "remind_days"), last_trace(met)) == (0, ("reminder-set", {"days": 0}))
    assert record.count_entries("gatherings.registration-offered") == 1
    assert read_columns(terms(keep_days=1), "keep_days") == 1
    enlist(terms(), 5)
    enlist(seating, standing="walk-in")
    assert read_columns(terms(closes_on=TODAY - DAY), "closes_on") == TODAY - DAY
    assert read_columns(terms(places=5), "places") == 5
    assert forms.TermsForm(gathering=met).initial == {
        "asks_groups": False,
        "places": 5,
        "closes_on": TODAY,
        "keep_days": 365,
        "remind_days": 0,
    }
    offer(world, forum(world, at), at, keep_days=7)
    assert [queries.usual_keep_days(one.jurisdiction) for one in (world, world.far)] == [7, 30]


def test_a_free_place_goes_to_the_first_who_still_waits(world: Any, at: datetime, mails: Any) -> None:
    met = forum(world, at)
    seating = offer(world, met, at)
    placed = enlist(seating, 4)
    for standing in ("walk-in", "waiting"):
        enlist(seating, standing=standing, has_arrived=True)
    last, first, second, third = (register(seating, at, n)[0] for n in range(4))
    assert (last.standing, first.standing) == ("placed", "waiting")
    assert mails == [(one.pk, "registered") for one in (last, first, second, third)]
    assert last_trace(met) == ("person-registered", {"registration": third.public_id, "standing": "waiting"})
    cancel = partial(actions.cancel_registration, has_link=True, actor=STRANGER, at=at)
    with denied("Only coordination"):
        cancel(registration=last, has_link=False)

    cancel(registration=last)
    assert mails[4:] == [(first.pk, "moved-up")]
    assert last_trace(met) == ("registration-cancelled", {"registration": last.public_id})
    offer(world, met, at, places=6)
    cancel(registration=placed[0], at=at + DAY)
    put(met, state="cancelled")
    cancel(registration=placed[1])
    assert (mails[5:], list(queries.waiting_list(seating))) == ([(second.pk, "moved-up")], [third])

    put(met, state="announced")
    register(seating, at, 5)
    assert read_columns(third, "standing") == "placed"


def test_the_public_is_invited_while_anybody_may_register(world: Any, at: datetime) -> None:
    met = forum(world, at, days=2)
    seating = offer(world, met, at, closes_on=TODAY + DAY)
    invited = partial(slots.list_open_registrations, world.jurisdiction)
    panel = partial(slots.invite_to_register, met, STRANGER)
    for more, is_full in ((4, False), (1, True)):
        enlist(seating, more)
        assert [panel(at).told[one] for one in ("is_open", "is_full", "may_keep")] == [True, is_full, False]
    assert Client().get(met.address("register")).context["is_full"]
    assert not panel(at + 2 * DAY).told["is_open"]
    assert [(one.subject, one.closes_on) for one in invited(TODAY + DAY)] == [(met.urn, TODAY + DAY)]
    assert invited(TODAY + 2 * DAY) == slots.list_open_registrations(world.far.jurisdiction, TODAY) == []
    put(met, on=TODAY)
    assert ([one.closes_on for one in invited(TODAY)], invited(TODAY + DAY)) == ([TODAY], [])
    for hidden in ({"is_for_servants": True}, {"is_for_servants": False, "state": "cancelled"}):
        put(met, **hidden)
        assert invited(TODAY) == []
    assert (panel(at), slots.invite_to_register(met, world.coordination, at).told["may_keep"]) == (None, True)


def test_what_may_be_done_with_a_list_follows_from_the_day_the_state_and_its_erasure(world: Any, at: datetime) -> None:
    for state, days, erased_at, allowed in (
        ("announced", 1, None, "register carry"),
        ("announced", 0, None, "register carry check_in send_notes"),
        ("announced", -1, None, "carry check_in send_notes erase_names"),
        ("announced", 0, at, ""),
        ("reported", 0, None, "send_notes erase_names"),
        ("reported", 0, at, ""),
        ("cancelled", 1, None, "erase_names"),
    ):
        met = Gathering(jurisdiction=world.jurisdiction, state=state, on=TODAY + days * DAY)
        seating = Seating(gathering=met, closes_on=TODAY + DAY, erased_at=erased_at)
        assert bool(policies.can_register(seating, at)) is ("register" in allowed)
        for actor, may in ((world.coordination, True), (world.liaison, False)):
            assert bool(policies.can_offer_registration(actor, met)) is (may and state == "announced")
            assert bool(policies.can_carry_list(actor, seating)) is (may and "carry" in allowed)
            for step in ("check_in", "send_notes", "erase_names"):
                assert bool(getattr(policies, f"can_{step}")(actor, seating, at)) is (may and step in allowed)


def test_the_reminder_leaves_once_for_each_day_from_nine_on(world: Any, at: datetime, mails: Any) -> None:
    met = forum(world, at, days=2)
    seating = offer(world, met, at, remind_days=2)
    [placed], _waiting = enlist(seating), enlist(seating, standing="waiting")
    due = [bool(queries.find_unreminded(at + timedelta(hours=n))) for n in (-24, -1, 0, 38, 48)]
    assert due == [False, False, True, True, False]

    tasks.remind_of_gatherings.call()
    actions.remind_registered(seating=seating, **world.by)

    assert (mails, read_columns(seating, "reminded_of")) == ([(placed.pk, "reminder")], met.on)
    put(met, on=TODAY + DAY)
    assert queries.find_unreminded(at) == [seating]
    put(met, state="cancelled")
    assert queries.find_unreminded(at) == []
    assert [one.job for one in tasks.timetable()] == [tasks.erase_expired_names, tasks.remind_of_gatherings]


def test_a_change_is_told_to_every_address_until_the_gathering_is_over(world: Any, at: datetime, mails: Any) -> None:
    met, other = forum(world, at), forum(world, at)
    seating = offer(world, met, at)
    listed = enlist(seating) + enlist(seating, standing="waiting")
    enlist(seating, email="")
    [tell] = REACTIONS[GatheringCorrected]

    tell(Mock(subject=other.urn, at=at))
    tell(Mock(subject=met.urn, at=at + DAY))
    assert (mails, REACTIONS[GatheringCancelled]) == ([], [tell])
    tell(Mock(subject=met.urn, at=at))
    tell(Mock(subject=put(met, state="reported").urn, at=at))
    assert mails == [(one.pk, "changed") for one in listed]


def test_a_mail_says_how_things_stand_when_it_leaves(world: Any, at: datetime) -> None:
    met = forum(world, at)
    seating = put(offer(world, met, at), reminded_of=TODAY)
    [placed], waiting = enlist(seating, code="abc123"), enlist(seating, 3, standing="waiting", language="en")

    def send(person: Registration, news: str) -> Any:
        with patch.object(_letters, "deliver_letter") as deliver:
            _letters.send_standing.call(person.pk, news)
        return deliver.call_args and (deliver.call_args.args[0], deliver.call_args.kwargs["is_asked"])

    letter, is_asked = send(waiting[1], "registered")
    assert ("number 2 " in letter.text, letter.calendar, letter.promotes, is_asked) == (True, "", None, True)
    letter, is_asked = send(placed, "reminder")
    assert ("ABC-123" in letter.text, "VEVENT" in letter.calendar, is_asked) == (True, True, False)
    assert (letter.to, letter.promotes) == (placed.email, (world.jurisdiction.urn, met.urn))
    with clock.frozen(at + DAY):
        assert send(placed, "reminder") is None
    for change in ({"on": TODAY + DAY}, {"on": TODAY, "state": "cancelled"}):
        put(met, **change)
        assert send(placed, "reminder") is None
    assert send(placed, "changed")
    assert send(put(placed, email=""), "changed") is None


def test_a_calendar_gets_the_hours_of_the_place_or_else_the_whole_day(world: Any) -> None:
    met = Gathering(jurisdiction=world.jurisdiction, on=TODAY, url="https://example.org/sala", revision=2)
    whole, hour = exports.make_meeting(met), partial(datetime, 2023, 6, 12, tzinfo=UTC)
    met.hours, met.venue, met.state = "10:00 a 12:00", "Kiosco", "cancelled"
    timed = exports.make_meeting(met)

    told = [
        (one.starts_at, one.ends_at, one.is_all_day, one.where, one.revision, one.is_cancelled)
        for one in (whole, timed)
    ]
    assert told == [(hour(6), hour(6) + DAY, True, met.url, 2, False), (hour(16), hour(18), False, "Kiosco", 3, True)]
