"""Each message enters once, waits for its own team, and stays in the figures."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from django.db.models import Q

from tequio.kit import clock
from tequio.outreach.inbox import actions, forms, policies, queries, slots, tasks
from tequio.outreach.inbox.actions._keeping import note_reply
from tequio.outreach.inbox.cli import deliver_mail
from tequio.outreach.inbox.lists import MESSAGES, REPLIES, say_wait
from tequio.outreach.inbox.models import Message, MessageBatch, ReplyTally
from tequio.outreach.inbox.vocab import Arrival
from tequio.outreach.tests.worlds_neighbours import manage, neighbours
from tequio.people.models import Jurisdiction
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import DAY, HOUR, SECOND, alter, read_columns
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = neighbours(at)
    with clock.frozen(at):
        yield world


def enter(world, texts, **more):
    arrivals = [Arrival(**{"network": "x", "received_at": world.by["at"], "text": one} | more) for one in texts]
    actions.enter_messages(arrivals=arrivals, **world.here)
    return [Message.objects.get(jurisdiction=world.jurisdiction, text=one) for one in texts]


def handle(world, *chosen, **values):
    actions.handle_messages(chosen=chosen, values=values, **world.here)


def test_a_message_is_known_again_to_the_minute_and_takes_its_first_reply(world, at):
    def bring(*arrivals):
        counts = manage(world, actions.enter_messages, arrivals=arrivals, **world.here)
        return counts["new"], counts["known"], counts["replied"]

    one = Arrival("x", at - DAY, "Hola", "@Ana", "https://example.org/1", "a" * 80, line=2)
    assert bring(one, replace(one, author="ana", text="HOLA", received_at=one.received_at + 59 * SECOND)) == (1, 1, 0)
    message = Message.objects.get()
    assert read_columns(message, "author link topic entered_at") == ("@Ana", one.link, one.topic, at)
    late, first = replace(one, reply="Luego", answered_at=at), replace(one, reply="Ya", answered_at=at - HOUR)
    assert [bring(one), bring(one, late, first), bring(late)] == [(0, 1, 0), (0, 2, 1), (0, 1, 0)]
    assert read_columns(message, "fate reply answered_at batch") == ("answered", "Ya", at - HOUR, None)
    assert len(traces(world.jurisdiction, "outreach.messages-entered")) == 2
    others = [
        {"network": "mail"},
        {"author": "Luis"},
        {"received_at": at - DAY + 60 * SECOND},
        {"received_at": at - 3653 * DAY},
    ]
    assert bring(*(replace(one, line=0, **more) for more in others)) == (4, 0, 0)
    assert (MessageBatch.objects.count(), list(queries.batches_of(world.jurisdiction))) == (1, [])
    with refused("ten years ago", "received_at"):
        enter(world, "a", received_at=at - 3653 * DAY - SECOND)


def test_undoing_deletes_the_uncounted_and_sets_the_counted_aside_until_they_return(world, at):
    counted, worked, _uncounted = enter(world, "abc", line=2, topic="Agua", reply="Sí", answered_at=at)
    enter(world.elsewhere, "a", line=2)
    alter(counted, is_counted=True)
    handle(world, worked, topic="AGUA.")
    (batch,) = queries.batches_of(world.jurisdiction)
    manage(world, actions.undo_batch, batch=batch)
    actions.reopen_message(message=counted, **world.by)
    assert read_columns(counted, "text topic answered_at fate dismissal") == ("", "", None, "set-aside", "undone")
    assert (read_columns(worked, "text topic"), Message.objects.count(), MessageBatch.objects.count()) == (
        ("b", "Agua"),
        3,
        1,
    )
    assert traces(world.jurisdiction, "outreach.message-batch-undone") == [{"deleted": 1, "set_aside": 1}]
    actions.arrange_inbox(team=[], answer_days=5, **world.here)
    assert [read_columns(one, "due_on answer_days is_counted") for one in enter(world, "ac")] == [
        (date(2023, 6, 15), 3, True),
        (date(2023, 6, 19), 5, False),
    ]


def test_an_office_owes_its_own_and_what_is_nobodys(world, at):
    office, place = world.liaison.office, world.jurisdiction
    manage(world, actions.arrange_inbox, team=[office], answer_days=3, **world.here)
    assert traces(place, "outreach.inbox-arranged") == [{"answer_days": 3, "team": [office.urn]}]
    own, chiefs, done, free = enter(world, "abcd")
    (foreign,) = enter(world.elsewhere, "a")
    handle(world, own, done, office=office)
    handle(world, chiefs, office=world.coordination.office)
    handle(world, done, foreign, reply="Sí")
    alter(free, due_on=at.date())
    assert [
        list(queries.messages_owed(one))
        for one in (world.liaison, world.coordination, world.monitoring, world.elsewhere.coordination)
    ] == [[free, own], [free, chiefs], [], [foreign]]
    (duty,) = slots.list_owed_replies(world.liaison, at)
    assert (duty.what[0], duty.due, slots.list_owed_replies(world.monitoring, at)) == ("2", at.date(), [])
    assert [
        bool(policies.can_work_inbox(one, place))
        for one in (world.liaison, world.elsewhere.coordination, world.citizen)
    ] == [True, False, False]
    assert set(forms.TeamForm(None, place=place).fields["team"].queryset) == {
        one.office for one in (world.liaison, world.other_liaison, world.civil_society, world.monitoring)
    }
    listed = list(MESSAGES.find(place, is_internal=True))
    assert (listed[0], listed[-1], list(MESSAGES.find(place))) == (free, done, [])
    alter(world.institutions.culture, ended_on=at.date())
    assert (own in queries.messages_owed(world.coordination), office in queries.team_of(place.pk)) == (True, False)
    alter(world.institutions.culture, ended_on=None)
    alter(foreign, office=world.elsewhere.liaison.office)
    actions.arrange_inbox(team=[], answer_days=3, **world.here)
    assert set(Message.objects.filter(office=None)) == {own, free}


def test_the_queue_goes_round_and_a_closed_message_returns_without_its_reply(world, at):
    a, b, c, d, e = enter(world, "abcde")
    ring = [alter(e, due_on=at.date()), alter(d, received_at=at - HOUR), b, c, alter(a, due_on=at.date() + 9 * DAY)]
    assert [queries.find_next(world.coordination, one) for one in ring] == [*ring[1:], e]
    handle(world, d, reply=" Sí ")
    manage(world, actions.handle_messages, chosen=[a, b, c], values={"dismissal": "spam"}, **world.here)
    assert queries.find_next(world.coordination, e) is None
    handle(world, e, topic="Agua")
    assert [read_columns(one, "reply answered_at office") for one in (d, e)] == [
        ("Sí", at, world.coordination.office.pk),
        ("", None, None),
    ]
    for values in ({"reply": "No"}, {"dismissal": "spam"}):
        with refused("Somebody closed"):
            handle(world, d, **values)
    for one in (a, d, e):
        manage(world, actions.reopen_message, message=one)
        assert read_columns(one, "fate dismissal reply answered_at office") == ("waiting", "", "", None, None)
    assert (read_columns(b, "fate"), len(traces(world.jurisdiction, "outreach.messages-handled"))) == (
        "set-aside",
        5,
    )


def test_a_reply_is_backdated_after_an_hour_or_across_its_term(at):
    message = Message(
        jurisdiction=Jurisdiction(time_zone="UTC"), received_at=at + SECOND, due_on=at.date(), is_erased=True
    )
    midnight = at + 9 * HOUR
    for given, noted, is_so in (
        (midnight - SECOND, midnight, True),
        (midnight, midnight, False),
        (at, at + HOUR, False),
        (at, at + HOUR + SECOND, True),
    ):
        note_reply(message, "Sí", given, noted)
        assert message.is_backdated is is_so
    assert (message.answered_at, message.reply) == (at + SECOND, "")
    for given in (at - SECOND, at + HOUR + SECOND):
        with refused("cannot be dated before its message", "answered_at"):
            note_reply(message, "Sí", given, at + HOUR)


def test_figures_go_by_the_days_of_the_place_and_are_published_when_they_change(world, at):
    today, place = at.date(), world.jurisdiction
    (foreign,) = enter(world.elsewhere, "a")
    *answered, due, overdue, spam, more = enter(world, "abcdefg")
    for one, wait in zip(answered, (SECOND, 14 * HOUR + SECOND, 15 * HOUR), strict=True):
        alter(one, fate="answered", answered_at=at + wait, due_on=today, is_backdated=wait == SECOND)
    alter(due, due_on=today, answer_days=9, network="mail")
    alter(overdue, due_on=today - DAY, received_at=datetime(2023, 6, 1, 5, tzinfo=UTC))
    handle(world, spam, more, dismissal="spam")
    assert manage(world, actions.publish_response_times, **world.here) == 4
    whole = {
        "month": "",
        "network": "",
        "received": 7,
        "answered": 3,
        "in_time": 2,
        "backdated": 1,
        "waiting": 2,
        "overdue": 1,
        "set_aside": 2,
        "reasons": {"spam": 2},
        "median_minutes": 841,
        "answer_days": 9,
    }
    assert facts("outreach.replies-counted")[-1] == whole
    assert read_columns(queries.total_of(place), " ".join(whole)) == tuple(whole.values())
    assert [(one.month, one.network, one.received) for one in REPLIES.find(place)] == [
        ("2023-06", "mail", 1),
        ("2023-06", "x", 5),
        ("2023-05", "x", 1),
    ]
    assert "3 de 7" in slots.show_replies(place, world.citizen, at).told["way"].sentence
    assert (Message.objects.get(is_counted=False), queries.total_of(foreign.jurisdiction)) == (foreign, None)
    assert [actions.publish_response_times(**world.here | {"at": at + n * DAY}) for n in (1, 2)] == [2, 0]
    assert (queries.inbox_of(place).counted_on, len(traces(place, "outreach.inbox-counted"))) == (today + 2 * DAY, 2)
    actions.publish_response_times(**world.elsewhere.here)
    assert ReplyTally.objects.count() == 6
    with denied("Messages are private"):
        actions.publish_tally(tally=queries.total_of(place), figures={}, actor=world.liaison, at=at)


def test_words_are_erased_after_180_days_also_where_the_inbox_is_unused(world, at):
    old, new = enter(world, "ab", author="Ana", link="https://example.org", reply="Sí", answered_at=at, line=2)
    alter(new, entered_at=at + SECOND)
    alter(world.elsewhere.jurisdiction, unused_parts=[])
    deliver_mail("puebla", BytesIO(b"From: a@example.org\n\nHola"))
    manage(world, actions.erase_messages, which=Q(text="Hola"), **world.here)
    foreign = Message.objects.get(text="Hola")
    alter(foreign.jurisdiction, unused_parts=["outreach"])
    for slug in ("puebla", "nada"):
        with denied("No government of that name"):
            deliver_mail(slug, BytesIO())
    with clock.frozen(at + 180 * DAY):
        tasks.keep_inboxes.call()
        tasks.keep_inboxes.call()
    assert read_columns(old, "author text link reply batch answered_at") == ("", "", "", "", None, at)
    assert (Message.objects.get(is_erased=False), queries.total_of(foreign.jurisdiction)) == (new, None)
    assert traces(world.jurisdiction, "outreach.messages-erased") == [{"count": 1}]


def test_topics_are_heard_from_five_messages_that_were_meant(world):
    handle(world, enter(world, "abcde", topic="Agua")[0], dismissal="no-question")
    handle(world, enter(world, "fghij", topic="Raro")[0], dismissal="spam")
    enter(world, "0123456789", topic="Salud")
    enter(world, "klmno")
    enter(world.elsewhere, "abcde", topic="Luz")
    Message.objects.update(is_counted=True)
    assert [(one.name, one.messages) for one in queries.list_heard_topics(world.jurisdiction.pk)] == [
        ("Salud", 10),
        ("Agua", 5),
    ]
    assert list(queries.topics_of(world.jurisdiction)) == ["agua", "raro", "salud"]


def test_a_rate_is_whole_only_if_none_is_left_and_a_wait_drops_its_zeros():
    assert [ReplyTally(answered=n, received=1000).rate for n in (667, 999, 1000)] == [67, 99, 100]
    assert [say_wait(n).replace("\xa0", "") for n in (None, 0, 60, 1563)] == ["sin dato", "0min", "1h", "1d 2h 3min"]
