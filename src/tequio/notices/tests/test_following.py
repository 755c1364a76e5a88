"""Whoever follows something…"""

from __future__ import annotations

from datetime import timedelta
from unittest.mock import Mock

import pytest
from django.http import HttpResponse

from tequio.kit import clock, secret
from tequio.kit.policy import Denied, Refused
from tequio.notices import actions, queries, reactions, tasks
from tequio.notices.actions import following
from tequio.notices.models import CalendarKey, Follow, Reader
from tequio.people.models import Institution
from tequio.people.queries import Officer
from tequio.people.tests.worlds import STRANGER, SYSTEM
from tequio.record import queries as record
from tests.refusals import denied

EMAIL, SECOND = "vecina@example.org", timedelta(seconds=1)


@pytest.fixture
def asked(world, at):
    return {"subject": world.jurisdiction.urn, "rhythm": "daily", "language": "es-mx", "at": at}


def test_is_one_reader_however_the_address_is_typed(asked):
    for email in ("vecina@example.org", " Vecina@example.org "):
        actions.ask_to_follow(email=email, actor=STRANGER, **asked)

    assert list(Follow.objects.values_list("reader__address", "confirmed_at")) == [("vecina@example.org", None)]


@pytest.mark.parametrize("field", ["email", "rhythm"])
def test_is_told_which_field_is_wrong(asked, field):
    with pytest.raises(Refused) as refusal:
        actions.ask_to_follow(**asked | {"email": "vecina@example.org", field: "cuando sea"}, actor=STRANGER)

    assert refusal.value.field == field
    assert not Reader.objects.exists()


def test_confirms_by_a_link_that_only_the_site_makes_and_that_works_once(world, asked, at):
    actions.ask_to_follow(email="vecina@example.org", actor=STRANGER, **asked)
    with pytest.raises(Denied):
        actions.write_confirmation(follow=Follow.objects.get(), actor=world.coordination, at=at)
    token = actions.write_confirmation(follow=Follow.objects.get(), actor=SYSTEM, at=at)
    follow = Follow.objects.get(token_hash=secret.hash_of(token))

    for hours in (1, 2):
        actions.confirm_follow(follow=follow, actor=STRANGER, at=at + timedelta(hours=hours))

    assert Follow.objects.values_list("token_hash", "confirmed_at").get() == (None, at + timedelta(hours=1))


def test_is_forgotten_after_three_days_without_confirming(asked, at):
    for email in ("vecina@example.org", "otra@example.org"):
        actions.ask_to_follow(email=email, actor=STRANGER, **asked)
    actions.confirm_follow(follow=Follow.objects.earliest("pk"), actor=STRANGER, at=at)

    assert [actions.forget_unconfirmed(actor=SYSTEM, at=at + timedelta(days)) for days in (2, 3)] == [0, 1]
    assert Reader.objects.get().address == "vecina@example.org"


def test_alone_changes_or_ends_it(world, asked, at):
    follow = actions.follow(actor=world.liaison, **asked)
    assert actions.follow(actor=world.liaison, **asked) == follow

    for action, given, left in (
        (actions.choose_rhythm, {"reader": follow.reader, "rhythm": "weekly"}, [("weekly", follow.pk)]),
        (actions.unfollow, {"follow": follow}, [("weekly", None)]),
        (actions.leave, {"reader": follow.reader}, []),
    ):
        with pytest.raises(Denied):
            action(**given, actor=world.coordination, at=at)
        action(**given, actor=world.liaison, at=at)
        assert list(Reader.objects.values_list("rhythm", "follows")) == left


def test_is_refused_one_thing_too_many(world, asked, monkeypatch):
    monkeypatch.setattr("tequio.notices.actions.following.MOST_FOLLOWED", 1)
    actions.follow(actor=world.liaison, **asked)

    with pytest.raises(Refused):
        actions.follow(actor=world.liaison, **asked | {"subject": world.liaison.office.institution.urn})


def test_has_one_calendar_address_that_nobody_else_opens_or_closes(world, at):
    own = {"officer": world.liaison, "at": at}
    tokens = [actions.open_calendar(**own, actor=world.liaison) for _time in range(2)]
    for action in (actions.open_calendar, actions.close_calendar):
        with pytest.raises(Denied):
            action(**own, actor=world.coordination)
    assert CalendarKey.objects.get().token_hash == secret.hash_of(tokens[1])

    actions.close_calendar(**own, actor=world.liaison)

    assert not CalendarKey.objects.exists()


def ask(asked, **more):
    actions.ask_to_follow(**asked | {"email": EMAIL, "actor": STRANGER} | more)
    return Follow.objects.latest("pk")


def test_begins_at_the_newest_entry_in_a_language_of_the_site(world, asked, at):
    newest = record.newest_number()
    actions.confirm_follow(follow=ask(asked, language="en", rhythm="weekly"), actor=STRANGER, at=at)
    actions.follow(actor=world.liaison, **asked | {"language": "fr", "rhythm": "at-once"})
    assert list(Follow.objects.values_list("reader__language", "reader__rhythm")) == [
        ("en", "weekly"),
        ("es-mx", "at-once"),
    ]
    assert set(Follow.objects.values_list("since_entry", "reader__told_entry", "confirmed_at")) == {
        (newest, newest, at)
    }
    with denied("not public"):
        ask(asked, subject=record.urn("dataset", "0" * 10))
    with denied("not public"):
        actions.follow(actor=world.liaison, **asked | {"subject": record.urn("dataset", "0" * 10)})
    with denied("Sign in"):
        actions.follow(actor=STRANGER, **asked)


def test_is_asked_again_after_an_hour_and_the_old_link_ends(asked, at, monkeypatch):
    monkeypatch.setattr(following, "MOST_FOLLOWED", 1)
    actions.write_confirmation(follow=ask(asked), actor=SYSTEM, at=at)
    later = at + timedelta(hours=1)
    assert ask(asked, at=later - SECOND).asked_at == at
    again = ask(asked, at=later)
    assert (again.asked_at, again.token_hash) == (later, None)
    assert [one.data["follow"] for one in record.trail_of(again.reader.urn)] == [again.pk] * 3


def test_is_asked_only_so_often_a_day_and_for_so_many_things(world, asked, at, monkeypatch):
    monkeypatch.setattr(following, "ASKED_PER_DAY", 1)
    monkeypatch.setattr(following, "MOST_FOLLOWED", 2)
    first, culture = ask(asked), world.institutions.culture.urn
    assert ask(asked, subject=culture, at=at + timedelta(1) - SECOND) == first
    assert ask(asked, subject=culture, at=at + timedelta(1)).subject == culture
    assert ask(asked, subject=world.institutions.participation.urn, at=at + timedelta(2)).subject == culture


def test_gets_a_link_by_mail_that_lasts_three_days(asked, at, monkeypatch):
    monkeypatch.setattr(reactions, "queue_letter", queued := Mock())
    follow, end = ask(asked, language="en"), at + timedelta(3)
    reactions.send_confirmation(Mock(data={"follow": follow.pk}))
    (letter,), how = queued.call_args
    token = letter.text.partition("/avisos/confirmar/")[2].partition("/")[0]
    assert (letter.to, "Good day" in letter.text, how) == (EMAIL, True, {"is_asked": True, "until": end})
    assert [queries.follow_by_token(token, at=one) for one in (end - SECOND, end)] == [follow, None]
    assert queries.follow_by_token("another", at=at) is None


def test_keeps_the_address_while_something_is_confirmed_and_it_takes_mail(world, asked, at, monkeypatch):
    kept, end = actions.confirm_follow(follow=ask(asked), actor=STRANGER, at=at), at + timedelta(3)
    ask(asked, subject=world.institutions.culture.urn)
    assert [one.follow for one in queries.follows_of(kept.reader)] == [kept]
    monkeypatch.setattr(following, "suspended_since", lambda some: dict.fromkeys(some, at + SECOND))
    monkeypatch.setattr(following, "forget_mails", forgotten := Mock())
    with clock.frozen(end):
        tasks.forget_unconfirmed.call()
    assert Follow.objects.get() == kept
    by_account = actions.follow(actor=world.liaison, **asked)
    assert actions.forget_unconfirmed(actor=SYSTEM, at=end + SECOND) == 1
    assert (Reader.objects.get(), forgotten.call_args.kwargs["to"]) == (by_account.reader, EMAIL)


def test_follows_the_successor_too_if_the_follow_was_confirmed(world, at):
    ended, heir, later = world.institutions.culture, world.institutions.participation, at + SECOND
    merged = Institution.objects.create(jurisdiction=world.jurisdiction, name="Artes", merged_into=ended)
    held = {
        "a": {merged: at, ended: None},
        "b": {ended: at, heir: None},
        "c": {ended: at, heir: at},
        "d": {ended: None, heir: None},
    }
    for name, follows in (held | {"e": {world.jurisdiction: at}}).items():
        reader = Reader.objects.create(address=f"{name}@example.org", told_at=at)
        for thing, since in follows.items():
            reader.follows.create(subject=thing.urn, asked_at=at, confirmed_at=since)
    with pytest.raises(Denied):
        actions.pass_followers(ended=ended, successor=heir, actor=world.liaison, at=later)
    actions.pass_followers(ended=ended, successor=heir, actor=world.coordination, at=later)
    assert Follow.objects.filter(confirmed_at=later).count() == 2
    found = Follow.objects.filter(subject=heir.urn).order_by("reader").values_list("confirmed_at", "since_entry")
    assert list(found) == [(later, record.newest_number())] * 2 + [(at, 0), (None, 0)]


def test_is_shown_only_their_own_follows_and_calendars(world, asked, at):
    own, other, place = world.liaison, world.other_liaison, world.jurisdiction
    reader = actions.follow(actor=own, **asked).reader
    token, _other = (actions.open_calendar(officer=one, actor=one, at=at) for one in (own, other))
    actions.close_calendar(officer=other, actor=other, at=at)
    actions.switch_reminders(user=own.user, is_off=True, actor=own, at=at)
    ask(asked)
    assert [queries.reader_of(one) for one in (own, other, STRANGER)] == [reader, None, None]
    assert [queries.is_following(one, place.urn) for one in (own, other, STRANGER)] == [True, False, False]
    assert not queries.is_following(own, world.institutions.culture.urn)
    assert queries.key_by_token(token) == queries.calendar_key(own) == CalendarKey.objects.get()
    assert queries.key_by_token("another") is queries.calendar_key(other) is queries.reader_by_token("a:b") is None
    assert queries.urn_of("office", own.office.public_id) is queries.urn_of("dataset", "0" * 10) is None
    assert not any(queries.personal_data(other.user).values())
    assert queries.personal_data(own.user) == {
        "follows": [{"subject": place.urn, "since": at.isoformat()}],
        "mails": "daily",
        "reminders_off": True,
        "calendars": [{"office": own.office.urn, "made_at": at.isoformat()}],
    }


def test_without_an_account_changes_it_only_by_the_links_of_the_mails(world, asked, at, client, monkeypatch):
    monkeypatch.setattr(following, "forget_mails", forgotten := Mock())
    monkeypatch.setattr("tequio.notices.views.page", lambda *_given, status=200, **_told: HttpResponse(status=status))
    other = ask(asked, email="otra@example.org").reader
    client.post(f"/seguir/institution/{world.institutions.culture.public_id}/", {"email": EMAIL, "rhythm": "daily"})
    first = Follow.objects.get(reader__address=EMAIL)
    link = f"/avisos/confirmar/{actions.write_confirmation(follow=first, actor=SYSTEM, at=at)}/"
    assert [one(link).status_code for one in (client.get, client.post, client.post)] == [200, 302, 404]
    second = actions.confirm_follow(follow=ask(asked), actor=STRANGER, at=at)
    with denied("not your subscriptions"):
        actions.leave(reader=first.reader, actor=STRANGER, at=at)
    client.get(first.reader.leave_url)
    client.post(first.reader.manage_url, {"rhythm": "weekly", "stop": first.pk})
    assert Reader.objects.values_list("rhythm", "follows").get(address=EMAIL) == ("weekly", second.pk)
    client.post(first.reader.leave_url)
    assert (Reader.objects.get(), forgotten.call_args.kwargs["to"]) == (other, EMAIL)
    assert list(map(forgotten.call_args.kwargs["is_about"], (link, "Hola"))) == [True, False]


def test_has_a_calendar_for_each_office_apart_from_whoever_shares_it(world, at):
    own, other = world.liaison, world.other_liaison
    for one in (own, Officer(own.user, other.office), Officer(other.user, own.office)):
        actions.open_calendar(officer=one, actor=one, at=at)
    actions.close_calendar(officer=own, actor=own, at=at)
    assert (CalendarKey.objects.count(), queries.calendar_key(own)) == (2, None)


def test_with_an_account_follows_at_once_and_switches_reminders(world, client):
    client.force_login(user := world.liaison.user)
    client.post(f"/seguir/jurisdiction/{world.jurisdiction.public_id}/", {"rhythm": "weekly"})
    for is_off in (True, False):
        client.post("/mi-cuenta/avisos/recordatorios/", {"is_off": int(is_off)})
        assert {"mails": "weekly", "reminders_off": is_off}.items() <= queries.personal_data(user).items()
