"""The coordination is told that…"""

from __future__ import annotations

import pytest
from django.urls import reverse

from tequio.people.models import Tenure
from tequio.plans.actions import withdraw_plan
from tequio.plans.tests import worlds
from tequio.portal.launch.actions import launch_plan
from tests.refusals import denied


@pytest.fixture
def world(db, that_day):
    return worlds.nuevo_leon(that_day)


@pytest.mark.slow
def test_a_handover_comes_in_no_format_but_its_own(world, client_of):
    address = reverse("portal:take_handover", args=["nl", Tenure.objects.get(user=world.monitoring.user).public_id])
    client = client_of(world.coordination)
    assert [client.post(address, {"form": form}).status_code for form in ("pdf", "csv")] == [404, 200]


def test_a_withdrawn_plan_is_not_launched_again(world, at):
    withdraw_plan(plan=world.plan, reason="Se revisa.", actor=world.coordination, at=at)
    with denied("This plan was withdrawn"):
        launch_plan(plan=world.plan, commitments=[], actor=world.coordination, at=at)
