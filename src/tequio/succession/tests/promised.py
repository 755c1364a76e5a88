"""Culture ends on 13 June 2023. Of its seven steps one is kept, one is late, and five are in time."""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

from django.test import Client
from django.utils.html import strip_tags

from tequio.kit import clock
from tequio.people import actions as people
from tequio.people.queries import duties
from tequio.people.tests.kept import kept
from tequio.succession.holdings import held_kinds
from tequio.succession.tests.worlds import end
from tequio.tracking.tests import worlds

DAY = datetime(2023, 6, 13, 15, tzinfo=UTC)
LATER = datetime(2023, 7, 5, 15, tzinfo=UTC)


@kept
def before(at: datetime) -> SimpleNamespace:
    """The eve: `heir` acts for `archive`, which holds nothing yet."""
    world = worlds.nuevo_leon(at)
    world.culture = world.institutions.culture
    world.archive = people.add_institution(
        jurisdiction=world.jurisdiction, name="Archivo Estatal", sector="government", actor=world.coordination, at=at
    )
    world.heir = worlds.also(world, "liaison", world.archive, at)
    world.kept, world.late, world.open = (worlds.milestone(world.lab, one) for one in ("Reglas", "Direct", "Convenios"))
    worlds.finish(world.kept, world.liaison, world.coordination, at)
    return world


def succeed(world: SimpleNamespace, ended: Any = None, successor: Any = None, at: datetime = DAY, **more: Any) -> None:
    """End an institution, and see that it holds nothing afterwards."""
    ended = ended or world.culture
    end(ended, successor or world.archive, actor=world.coordination, at=at, **more)
    ended.refresh_from_db()
    world.lab.refresh_from_db()
    assert [kind.code for kind in held_kinds() if list(kind.find(ended, ended.ended_on))] == []


def owed_by(officer: Any, at: datetime = DAY) -> dict[str, Any]:
    """What stands on a desk, and of which its office is reminded, with the day due."""
    return {one.uid: one.due for answer in duties.ask(officer, at) for one in answer}


def read_page(url: str, at: datetime = DAY) -> str:
    """The words of a public page."""
    with clock.frozen(at):
        answer = Client().get(url, follow=True)
        assert answer.status_code == 200
        return " ".join(strip_tags(answer.getvalue().decode()).split())
