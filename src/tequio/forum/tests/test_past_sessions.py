"""A session whose hour has passed is not called: it is published as a past one, if somebody means that."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from tequio.forum.tests import worlds, worlds_calling
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock

pytestmark = pytest.mark.slow


def test_a_call_sent_after_its_hour_asks_before_it_publishes_a_past_session(db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    session = worlds_calling.drafted(worlds.secretariat(world, at), at, starts_at=at - timedelta(days=1))

    def send(button: str) -> str:
        with clock.frozen(at):
            answer = browser(world.coordination).post(session.address("call_session"), {button: ""})
        session.refresh_from_db()
        return answer.text

    assert "No sale ningún correo" in send("call")
    assert not session.is_public
    send("save")
    assert (session.is_public, session.called_at) == (True, None)
