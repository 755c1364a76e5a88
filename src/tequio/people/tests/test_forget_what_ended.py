"""What ran out of its time is deleted: sessions, counters, invitations, accounts that nobody confirmed."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest
from allauth.account.models import EmailAddress
from django.contrib.sessions.models import Session
from django.test import Client

from tequio.kit import clock
from tequio.people import actions, tasks
from tequio.people.models import Invitation, User
from tequio.people.vocab import INVITATION_DAYS, UNTAKEN_DAYS

pytestmark = pytest.mark.postgres


def test_sessions_end(world: SimpleNamespace) -> None:
    for user in (world.liaison.user, world.citizen.user):
        Client().force_login(user)
    ended = Session.objects.order_by("pk").first()
    assert ended is not None
    Session.objects.filter(pk=ended.pk).update(expire_date=clock.now() - timedelta(seconds=1))
    tasks.forget_what_ended.func()
    assert Session.objects.count() == 1
    assert not Session.objects.filter(pk=ended.pk).exists()


def test_an_invitation_is_kept_until_long_after_it_ran_out(world: SimpleNamespace, at: datetime) -> None:
    body, by = world.institutions.culture, world.coordination
    actions.invite(institution=body, role="liaison", email="nueva@nl.example", actor=by, at=at)
    for days, left in ((INVITATION_DAYS + UNTAKEN_DAYS - 1, 1), (INVITATION_DAYS + UNTAKEN_DAYS + 1, 0)):
        with clock.frozen(at + timedelta(days=days)):
            tasks.forget_what_ended.func()
        assert Invitation.objects.count() == left


def test_only_accounts_that_nobody_confirmed_are_deleted(world: SimpleNamespace, at: datetime) -> None:
    people = User.objects.count()
    made = User.objects.create(email="nadie@nl.example", date_joined=at)
    EmailAddress.objects.create(user=made, email=made.email, verified=False, primary=True)
    by_hand = User.objects.create(email="consola@nl.example", date_joined=at)
    EmailAddress.objects.create(user=world.citizen.user, email="otra@nl.example", verified=False)
    with clock.frozen(at + timedelta(days=UNTAKEN_DAYS - 1)):
        tasks.forget_what_ended.func()
    assert User.objects.count() == people + 2
    with clock.frozen(at + timedelta(days=UNTAKEN_DAYS + 1)):
        tasks.forget_what_ended.func()
    assert User.objects.count() == people + 1
    assert User.objects.filter(pk=by_hand.pk).exists(), "who made it without an address knows why"
