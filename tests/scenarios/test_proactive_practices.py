"""Between the bank, the pledges and the guides…"""

from __future__ import annotations

import re
from datetime import datetime
from types import SimpleNamespace

import pytest

from tequio.agreements import actions as pledging
from tequio.agreements.tests import worlds as pledges
from tequio.drafting.tests import worlds as guides
from tequio.kit.policy import Refused
from tequio.people.tests import worlds as people
from tequio.practices.bank import queries
from tequio.practices.tests import worlds_bank as worlds
from tequio.practices.tests.test_bank import BANK, browse, read, read_rows

pytestmark = [pytest.mark.slow, pytest.mark.postgres, pytest.mark.django_db]


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    return people.nuevo_leon(at)


def test_only_its_pledge_says_how_a_pledged_practice_stands(world: SimpleNamespace, at: datetime) -> None:
    pledge = pledges.published(world, at)
    said = worlds.PROACTIVE | {"pledged": pledge.practices.get(number=2).key}
    with pytest.raises(Refused, match="carta"):
        worlds.draft(world, at, **said, progress="pending")
    sheet = worlds.published(world, at, **said)
    with pytest.raises(Refused, match="ya tiene"):
        worlds.draft(world, at, **said)

    turned = pledges.letter(world, at, practices=pledges.TITLES[::-1])
    pledging.WORKFLOW.change(item=pledge, values=turned, reason="Otro orden.", actor=world.coordination, at=at)
    pledging.report_practice(
        pledge=pledge, number=1, progress="published", url="https://nl.example/g", actor=world.liaison, at=at
    )

    assert [(one["progress"], one["link"]) for one in read_rows()] == [("published", "https://nl.example/g")]
    assert pledge.get_absolute_url() in read(sheet.get_absolute_url())
    pledging.WORKFLOW.withdraw(item=pledge, reason="Se repite.", actor=world.coordination, at=at)
    assert [(one["progress"], one["link"]) for one in read_rows()] == [("", "")]


def test_a_proactive_practice_tells_its_four_steps_and_leads_to_its_exercise(
    world: SimpleNamespace, at: datetime
) -> None:
    guide = guides.issued(world, at)
    exercise = queries.list_exercises(world.jurisdiction)[0]
    steps = {"identify": "Contamos.", "generate": "Juntamos.", "publish": "Subimos.", "spread": "Avisamos."}
    said = worlds.WORDS | worlds.PROACTIVE | steps | {"progress": "in-progress", "exercises": exercise.urn}

    answer = browse(world.liaison).post(
        f"{BANK}nueva/proactiva/", said | {"institution": world.institutions.culture.pk}, follow=True
    )

    assert re.search(".*".join([*steps.values(), guide.address("exercises")]), answer.content.decode(), re.DOTALL)
