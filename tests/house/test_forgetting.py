"""All tests ask from one address: none may pay for what the one before it spent."""

from __future__ import annotations

from itertools import count

import pytest
from django.test import RequestFactory

from tequio.catalogue.queries import copies
from tequio.portal.api import root
from tequio.tables.query.lanes import SPENT
from tequio.tables.query.refused import Refused
from tequio.web.api import PER_MINUTE

pytestmark = pytest.mark.parametrize("turn", ["first", "next"])


def test_each_has_a_whole_share_of_the_interface(
    turn: str, rf: RequestFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as still:
        still.setattr("time.time", lambda: 90.0)
        allowed = [root.throttle.allow_request(rf.get("/")) for _ in range(PER_MINUTE + 1)]

    assert allowed == [True] * PER_MINUTE + [False]


def test_none_owes_time_of_the_sandbox(turn: str, monkeypatch: pytest.MonkeyPatch) -> None:
    seats = copies._LANES.seats
    monkeypatch.setattr(seats, "_clock", count(step=4 * SPENT).__next__)

    with seats.take("somebody"):
        pass

    with pytest.raises(Refused) as no, seats.take("somebody"):
        pass
    assert no.value.code == "spent"
