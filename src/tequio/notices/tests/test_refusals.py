"""The coordination is told that…"""

from __future__ import annotations

from functools import partial

from tequio.notices.actions.reminders import MOST_DAYS, set_reminder_rule
from tequio.people.tests import worlds
from tests.refusals import refused


def test_reminders_come_within_some_days_of_a_deadline(db, at):
    world, days = worlds.nuevo_leon(at), {"days_before": 0, "days_after": MOST_DAYS}
    rule = partial(set_reminder_rule, jurisdiction=world.jurisdiction, is_on=True, actor=world.coordination, at=at)
    for field, wrong in (("days_before", -1), ("days_after", MOST_DAYS + 1)):
        with refused("Between 0 and", field):
            rule(**days | {field: wrong})
    assert rule(**days).days_after == MOST_DAYS
