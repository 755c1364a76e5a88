"""What people write on social networks weighs on the board of needs (R158)."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.diagnostics.tests import worlds_requests
from tequio.kit.clock import frozen
from tequio.outreach.inbox import actions as inbox
from tequio.outreach.inbox.vocab import Arrival
from tequio.people.tests import worlds as people

pytestmark = pytest.mark.slow

BOARD = "/nl/practicas-candidatas/tablero/"


def test_frequent_topics_of_the_inbox_join_the_requests_once_published(db: None, at: datetime, client: Client) -> None:
    world = people.nuevo_leon(at)
    by = {"jurisdiction": world.jurisdiction, "actor": world.coordination, "at": at}
    topics = ["Baches"] * 21 + ["Sueldos"] * 11 + ["Panteones"] * 4
    arrivals = [Arrival("x", at, f"Soy Zenaida {n}", "Zenaida", topic=one) for n, one in enumerate(topics)]
    with frozen(at):
        client.force_login(world.coordination.user)
        worlds_requests.published(world, at, {"Sueldos": 30})
        inbox.enter_messages(arrivals=arrivals, **by)
        before = client.get(BOARD)
        inbox.publish_response_times(**by)
        after = client.get(BOARD)
        source = Client().get(after.context["groups"][1].terms[0].signal.url)

    assert [(one.title, one.total) for one in before.context["groups"]] == [("Sueldos", 30)]
    assert [(one.title, one.total) for one in after.context["groups"]] == [("Sueldos", 35), ("Baches", 10)]
    assert "10 × 10 ÷ 20 = 5.0" in " ".join(after.text.split())
    for page in (after, source):
        assert [word for word in ("Baches", "Panteones", "Zenaida") if word in page.text] == ["Baches"]
