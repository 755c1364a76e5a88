"""After a call or a report came back, or a first day moved, the monitor…"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

import pytest

from tequio.consultations.actions import correct_first_day
from tequio.consultations.tests import worlds as consultations
from tequio.practices import actions as practices
from tequio.practices.models import Call
from tequio.practices.tests import worlds as awards
from tequio.reports.actions import WORKFLOW
from tequio.reports.models import Report
from tequio.reports.tests import worlds as reports
from tequio.tracking.tests import worlds as followed
from tests.scenarios.test_corrections_held import look as look

pytestmark = pytest.mark.slow


def test_accepts_a_report_that_left_twice_and_not_that_this_is_hidden(look: Callable[[], str], at: datetime) -> None:
    world = followed.nuevo_leon(at)
    report = reports.publish(world, reports.write(world, reports.begin(world, at), at, presentation="Así fue."), at)
    by: dict[str, Any] = {"item": report, "actor": world.coordination, "at": at}
    for reason in ("Sobra.", "Se repite."):
        WORKFLOW.withdraw(reason=reason, erase=False, **by)
        assert look() == ""
        WORKFLOW.restore(reason="Era otro.", **by)
        assert look() == ""

    Report.objects.update(returns=[])
    assert report.urn in look()


def test_accepts_both_calls_and_not_that_they_hide_what_stood_before(look: Callable[[], str], at: datetime) -> None:
    world = awards.open_call(at)
    by: dict[str, Any] = {"reason": "Error.", "actor": world.coordination, "at": at}
    asked = consultations.published(world, at, opens_on=at.date() + timedelta(days=9))
    practices.cancel_call(call=world.call, **by)
    assert look() == ""
    practices.restore_call(call=world.call, **by)
    correct_first_day(consultation=asked, opens_on=at.date(), **by)
    assert look() == ""

    Call.objects.update(changes=[])
    type(asked).objects.update(moves=[])
    accused = look()
    assert (world.call.public_id in accused, asked.public_id in accused) == (True, True)
