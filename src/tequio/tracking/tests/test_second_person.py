"""Whoever holds an office in the institution that handed in a piece, or held one then…"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.totp.internal.auth import TOTP
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people import actions as people
from tequio.people.models import Tenure
from tequio.people.tests.worlds import SECRET
from tequio.tracking.tests import both, worlds

pytestmark = pytest.mark.slow

Enter = Callable[[Any], Client]
DECISIONS = ("accepted", "returned")
LATER = timedelta(days=3)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(at)


@pytest.fixture(params=both.KINDS)
def kind(request: pytest.FixtureRequest, world: SimpleNamespace, at: datetime) -> both.Kind:
    return both.of(request.param, world, at)


@pytest.fixture(params=["still there", "left since"])
def hat(request: pytest.FixtureRequest, world: SimpleNamespace, kind: both.Kind, at: datetime) -> SimpleNamespace:
    """A colleague of who hands in a piece, who acts as coordination in another institution."""
    colleague = worlds.also(world, "liaison", world.institutions.culture, at)
    acting = worlds.also(world, "coordination", world.institutions.participation, at, user=colleague.user)
    TOTP.activate(acting.user, SECRET)  # no coordination enters without a second factor
    piece = kind.hand_in(world.liaison)
    if request.param == "left since":
        tenure = Tenure.objects.get(office=colleague.office, user=colleague.user)
        people.end_office(tenure=tenure, reason="Se fue.", actor=world.coordination, at=at + timedelta(days=1))
    return SimpleNamespace(acting=acting, piece=piece)


@pytest.mark.parametrize("decision", DECISIONS)
def test_may_neither_accept_nor_return_it_from_another_one(
    kind: both.Kind, hat: SimpleNamespace, at: datetime, decision: str
) -> None:
    with pytest.raises(Denied) as no:
        kind.review(hat.piece, decision, hat.acting, at + LATER)

    assert "institución" in str(no.value.reason)
    hat.piece.refresh_from_db()
    assert hat.piece.state == "submitted"


@pytest.mark.one_database
def test_is_refused_by_the_page_which_shows_no_form_and_lists_nothing(
    kind: both.Kind, world: SimpleNamespace, hat: SimpleNamespace, at: datetime, client_of: Enter
) -> None:
    here, queue = kind.thing.get_absolute_url(), reverse("tracking:to_review", args=["nl"])
    with clock.frozen(at + LATER):
        browser = client_of(hat.acting)
        browser.post(reverse("people:choose-office"), {"office": hat.acting.office.public_id})
        for decision in (*DECISIONS, ""):
            sent = {f"{hat.piece.public_id}-decision": decision, f"{hat.piece.public_id}-reason": "Falta."}
            answer = browser.post(kind.url(hat.piece), sent)
            assert answer.status_code == 403 or "-decision" not in answer.content.decode()
        pages = [browser.get(url) for url in (here, queue, reverse("portal:desk"))]
        others = [client_of(world.coordination).get(url) for url in (here, queue, reverse("portal:desk"))]

    hat.piece.refresh_from_db()
    assert hat.piece.state == "submitted"
    assert [one.status_code for one in pages] == [200, 200, 200]
    assert kind.url(hat.piece) not in pages[0].content.decode()
    assert kind.url(hat.piece) in others[0].content.decode()
    for mine, theirs in zip(pages[1:], others[1:], strict=True):
        assert hat.piece.public_id not in mine.content.decode()
        assert hat.piece.public_id in theirs.content.decode()
