"""When an institution ends, of what it was asked…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.contributions import actions, policies
from tequio.contributions.matrix.actions import assign_points
from tequio.contributions.matrix.vocab import MOST_PER_FACT
from tequio.contributions.models import Point, thread_url
from tequio.contributions.tests import worlds, worlds_matrix
from tequio.succession.tests.promised import DAY, LATER, before, owed_by, read_page, succeed
from tequio.succession.tests.worlds import end
from tequio.tracking.queries.questions import questions_to

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return before(at)


def waiting_for(world: SimpleNamespace, body: Any) -> list[Any]:
    return [one.contribution for one in questions_to(body, [world.lab], at=LATER).waiting]


def test_what_waits_passes_with_its_day_and_what_was_answered_stays(world: SimpleNamespace, at: datetime) -> None:
    done, *asked = (
        worlds.ask(world, one, at, text=f"¿Y el punto {n}?")[0]
        for n, one in enumerate((world.culture, world.culture, world.lab, world.kept))
    )
    worlds.answer(done, world.liaison, at)
    succeed(world)

    assert [owed_by(world.heir)[f"{one.urn}:answer"] for one in asked] == [done.due_on] * 3
    assert (waiting_for(world, world.culture), waiting_for(world, world.archive)) == ([], asked)
    assert [questions_to(one, [], at=DAY).answered for one in (world.culture, world.archive)] == [[done], []]
    for one in asked:
        worlds.answer(one, world.heir, DAY)
    assert [questions_to(one, [], at=DAY).answered for one in (world.culture, world.archive)] == [[done], asked[:1]]


def test_a_new_question_on_its_old_page_reaches_who_answers_today(world: SimpleNamespace) -> None:
    succeed(world)
    asked, _token = worlds.ask(world, world.culture, DAY)
    assert waiting_for(world, world.archive) == [asked]
    assert "Archivo Estatal, que hoy responde" in read_page(thread_url(world.jurisdiction, world.culture.urn))
    assert not policies.can_answer(world.other_liaison, asked)

    succeed(world, world.archive, world.institutions.participation, LATER)
    assert owed_by(world.other_liaison, LATER)[f"{asked.urn}:answer"] == asked.due_on


def test_a_question_may_go_to_another_than_the_main_successor(world: SimpleNamespace, at: datetime) -> None:
    asked, other = worlds.ask(world, world.culture, at)[0], world.institutions.participation
    end(
        world.culture,
        world.archive,
        other,
        choices={f"questions:{asked.public_id}": other},
        actor=world.coordination,
        at=DAY,
    )

    assert (waiting_for(world, world.archive), waiting_for(world, other)) == ([], [asked])
    assert [f"{asked.urn}:answer" in owed_by(one) for one in (world.heir, world.other_liaison)] == [False, True]
    worlds.answer(asked, world.other_liaison, DAY)


@pytest.mark.postgres
def test_assigned_points_pass_however_many_and_however_late(world: SimpleNamespace, at: datetime) -> None:
    by, due = {"actor": world.coordination, "at": at}, date(2023, 6, 20)
    world.thread = actions.open_thread(
        thing=world.sheet.urn,
        subject=world.sheet.urn,
        jurisdiction=world.jurisdiction,
        purpose="review",
        deadline=due,
        **by,
    )
    points = worlds_matrix.crowd(world, MOST_PER_FACT + 2, at)
    for some in (points[:2], points[2:]):
        assign_points(thread=world.thread, points=some, institution=world.culture, due_on=due, **by)
    worlds_matrix.rule(points[0], world.liaison, at)
    succeed(world, at=LATER)

    assert Point.objects.get(assignee=world.culture) == points[0]
    assert Point.objects.filter(assignee=world.archive, due_on=due).count() == MOST_PER_FACT + 1
    worlds_matrix.rule(points[1], world.heir, LATER)
