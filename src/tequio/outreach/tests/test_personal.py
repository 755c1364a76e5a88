"""The register erases a message that came from an address."""

from __future__ import annotations

from datetime import datetime

import pytest

from tequio.outreach.inbox import actions
from tequio.outreach.inbox.models import Message
from tequio.outreach.inbox.vocab import Arrival
from tequio.people.tests import worlds
from tests.dumping import dump_database
from tests.erasing import erase_items

pytestmark = [pytest.mark.postgres, pytest.mark.django_db]


def test_her_message_loses_its_words_and_keeps_its_times(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    came = [Arrival("mail", at, f"Dice {name}.", f"{name} <{name}@example.org>") for name in ("zenaida", "otro")]
    actions.enter_messages(jurisdiction=world.jurisdiction, arrivals=came, actor=world.coordination, at=at)

    assert erase_items("network-messages", "zenaida@example.org", at) == ["Dice zenaida."]

    assert set(Message.objects.values_list("text", "received_at")) == {("", at), ("Dice otro.", at)}
    assert "zenaida" not in dump_database()
