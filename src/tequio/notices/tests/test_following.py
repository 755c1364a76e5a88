"""Whoever follows something…"""

from __future__ import annotations

from datetime import timedelta

import pytest

from tequio.kit import secret
from tequio.kit.policy import Denied, Refused
from tequio.notices import actions
from tequio.notices.models import CalendarKey, Follow, Reader
from tequio.people.tests import worlds
from tequio.people.tests.worlds import STRANGER, SYSTEM


@pytest.fixture
def world(db, at):
    return worlds.nuevo_leon(at)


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
