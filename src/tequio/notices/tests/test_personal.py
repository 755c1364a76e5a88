"""The register erases what somebody follows, her reminders and her calendar links."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest

from tequio.notices import actions
from tequio.notices.models import CalendarKey, Reader, Reminding
from tequio.people.tests.worlds import STRANGER
from tequio.record import queries as record
from tests.dumping import dump_database
from tests.erasing import erase_items

pytestmark = pytest.mark.postgres


def test_a_reader_goes_with_the_traces_of_what_she_followed(world: Any, at: datetime) -> None:
    asked: dict[str, Any] = {"subject": world.jurisdiction.urn, "rhythm": "daily", "language": "es-mx", "at": at}
    for email in ("vecina@example.org", "otro@example.org"):
        actions.ask_to_follow(email=email, actor=STRANGER, **asked)
    by_account = actions.follow(actor=world.liaison, **asked).reader

    for email in ("vecina@example.org", world.liaison.user.email):
        assert len(erase_items("subscriptions", email, at)) == 1

    assert Reader.objects.get().address == "otro@example.org"
    assert "vecina@" not in dump_database()
    assert set(record.trail_of(by_account.urn).values_list("type", flat=True)) == {"notices.reader-left"}


def test_only_her_reminders_and_calendar_links_go(world: Any, at: datetime) -> None:
    for officer in (world.liaison, world.coordination):
        actions.switch_reminders(user=officer.user, is_off=True, actor=officer, at=at)
        actions.open_calendar(officer=officer, actor=officer, at=at)

    for code in ("reminders", "calendar-links"):
        assert len(erase_items(code, world.liaison.user.email, at)) == 1

    assert Reminding.objects.get().user == CalendarKey.objects.get().user == world.coordination.user
