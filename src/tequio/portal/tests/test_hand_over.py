"""Whoever leaves is replaced in one page: the office ends and its successor is invited, or neither."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.jobs import worker
from tequio.kit.policy import Denied, Refused
from tequio.people import actions, queries
from tequio.people.models import Invitation, Tenure
from tequio.record import queries as record
from tequio.tracking.tests import worlds
from tests.smtp import Mailbox

pytestmark = pytest.mark.slow

Enter = Callable[[Any], Client]
NEXT = "sigue@nl.example"


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(that_day)


@pytest.fixture
def tenure(world: SimpleNamespace) -> Tenure:
    return Tenure.objects.get(user=world.liaison.user)


def test_a_hand_over_takes_one_form(
    world: SimpleNamespace, tenure: Tenure, client_of: Enter, that_day: datetime, smtp: Mailbox
) -> None:
    browser = client_of(world.coordination)
    form = reverse("people:end-office", args=["nl", tenure.public_id])
    handover = reverse("portal:handover", args=["nl", tenure.public_id])
    # Two pages are opened, the list of offices or what is handed over, and the form; then it is sent. It took six.
    for start in (reverse("people:people", args=["nl"]), handover):
        assert f'href="{form}"' in browser.get(start).content.decode()
    assert handover in browser.get(form).content.decode()
    answer = browser.post(form, {"reason": "Cambio de puesto.", "successor": NEXT}, follow=True)

    assert [url for url, _status in answer.redirect_chain] == [reverse("people:people", args=["nl"])]
    assert NEXT in answer.content.decode()
    tenure.refresh_from_db()
    assert tenure.cut_on == that_day.date()
    invitation = Invitation.objects.get(email=NEXT)
    assert invitation.office == tenure.office
    assert record.feed(type="people.office-ended").count() == 1
    assert [one.type for one in record.trail_of(tenure.office.urn)].count("people.invitation-made") == 1
    assert f'href="{form}"' not in browser.get(handover).content.decode()

    worker.drain()
    (letter,) = [str(one.get_body(("plain",)).get_content()) for one in smtp.mails if one["To"] == NEXT]
    token = re.search(r"/invitacion/([^/\s]+)", letter)
    assert token
    assert handover in letter
    stranger = Client()
    assert stranger.get(handover).status_code == 403
    accept = reverse("people:invitation", args=[token[1]])
    assert stranger.post(accept, {"password": "una frase larga y propia"}).status_code == 302
    assert stranger.get(handover).status_code == 200


@pytest.mark.parametrize("successor", ["", "the same", "no es un correo"])
def test_an_invitation_that_is_refused_leaves_the_office_as_it_was(
    world: SimpleNamespace, tenure: Tenure, client_of: Enter, that_day: datetime, successor: str
) -> None:
    form = reverse("people:end-office", args=["nl", tenure.public_id])
    typed = tenure.user.email.upper() if successor == "the same" else successor
    answer = client_of(world.coordination).post(form, {"reason": "Cambio de puesto.", "successor": typed})

    tenure.refresh_from_db()
    assert (answer.status_code, tenure.cut_on is None) == ((422, True) if successor else (302, False))
    assert not Invitation.objects.exists()
    assert not successor or "Cambio de puesto." in answer.content.decode()


@pytest.mark.postgres
def test_an_office_that_may_not_end_invites_nobody(world: SimpleNamespace, tenure: Tenure, at: datetime) -> None:
    last = Tenure.objects.get(user=world.coordination.user)
    with pytest.raises(Refused):
        actions.end_office(tenure=last, reason="Me voy.", successor=NEXT, actor=world.coordination, at=at)
    with pytest.raises(Denied):
        actions.end_office(tenure=tenure, reason="Me voy.", successor=NEXT, actor=world.liaison, at=at)

    assert not Invitation.objects.exists()
    assert queries.tenures_of(world.liaison.user, on=at.date())


def test_a_successor_who_acts_for_another_office_finds_the_list_too(
    world: SimpleNamespace, tenure: Tenure, client_of: Enter, that_day: datetime
) -> None:
    handover = reverse("portal:handover", args=["nl", tenure.public_id])
    assert client_of(world.other_liaison).get(handover).status_code == 403
    held = {"institution": tenure.office.institution, "role": "liaison", "title": tenure.office.title}
    actions.grant_office(user=world.other_liaison.user, **held, actor=world.coordination, at=that_day)

    assert client_of(world.other_liaison).get(handover).status_code == 200
