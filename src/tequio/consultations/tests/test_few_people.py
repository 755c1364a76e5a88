"""What is read before and after a change, or where a place asks for larger groups, tells of no few people."""

from __future__ import annotations

import csv
import io
from datetime import datetime
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.consultations.deliveries import actions as deliveries
from tequio.consultations.proposals import actions, queries
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import open_call, propose, support
from tequio.consultations.tests.worlds_sums import confirmed_programme, rated_survey
from tequio.kit.policy import Refused
from tequio.questionnaires.models import Rules


@pytest.mark.slow
@pytest.mark.postgres
def test_one_more_proposal_does_not_tell_who_its_author_is(world: Any, at: datetime, client: Client) -> None:
    call = open_call(world, at)
    made, _token = propose(call, at)
    support(made, range(10), at, profile={"sex": "women"})
    support(made, range(10, 19), at, profile={"sex": "men"})
    before = queries.weigh_participants(call)

    propose(call, at, "Rampas", name="Vecina del centro", profile={"sex": "women"})

    assert queries.weigh_participants(call) == before
    assert (before.total, {one.count for one in before.sides[0].shares} <= {None, 5, 10}) == (20, True)
    assert "6 a 14" in client.get(call.get_absolute_url()).text


@pytest.mark.slow
def test_a_merging_does_not_tell_the_few_who_supported_the_other(world: Any, at: datetime, client: Client) -> None:
    readings = []
    for few in (1, 2, 3):
        call = open_call(world, at)
        kept, twin, other = (propose(call, at, title)[0] for title in ("Luz", "Lámparas", "Bancas"))
        for one, people in ((kept, range(6)), (twin, range(10, 10 + few)), (other, range(8))):
            support(one, people, at)
        actions.merge_proposal(proposal=twin, kept=kept, actor=world.coordination, at=at)
        rows = client.get(call.address("call_proposals_json")).json()["records"]
        readings.append([(one["number"], one["supports"]) for one in rows])

    assert readings == [[(1, 5), (3, 5), (2, None)]] * 3
    assert "5 a 9" in client.get(kept.get_absolute_url()).text


@pytest.mark.slow
def test_every_sum_obeys_the_smallest_group_of_its_place(world: Any, at: datetime, client: Client) -> None:
    Rules.objects.create(jurisdiction=world.jurisdiction, least=10)
    rated_survey(world, at, readers=9)
    confirmed_programme(world, at, folios=40, answers=["none"] * 8 + ["whole"] * 27)
    call = worlds.asking(world, at)
    for _person in range(7):
        worlds.answer(world, call, at)

    (rating,), (programme,) = (client.get(f"/api/v1/{one}").json()["items"] for one in ("ratings", "programmes"))
    (listed,) = csv.DictReader(io.StringIO(client.get(reverse("questionnaires:questionnaires_csv", args=["nl"])).text))

    assert (rating["readers"], programme["answered"], programme["none"], listed["received"]) == (0, 30, None, "")


def test_the_first_who_confirms_a_delivery_binds_how_long_it_is_kept(world: Any, at: datetime) -> None:
    made = confirmed_programme(world, at, answers=["none"])
    said = {name: getattr(made, name) for name in ("institution", "title", "support", "closes_on")}

    with pytest.raises(Refused):
        deliveries.publish_programme(programme=made, kept_days=made.kept_days + 1, **said, actor=world.liaison, at=at)
