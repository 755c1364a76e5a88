"""What the programme adds to the standing world."""

from __future__ import annotations

from datetime import datetime, time, timedelta
from types import SimpleNamespace

from tequio.lab.programme import actions
from tequio.lab.programme.models import Mentor
from tequio.lab.tests import worlds, worlds_programme


def build(world: SimpleNamespace, at: datetime) -> None:
    """A team with a credit, a request and a mentor; a space with a booking."""
    world.lab_team = team = worlds_programme.make_team(world, at)
    world.lab_space = space = worlds_programme.make_space(world, at)
    world.lab_mentor = worlds.publish(world, at, Mentor, world.monitoring, title="Mapas", programme=space.programme)
    founder = worlds_programme.join(team, world.citizen, at, name="Fundadora", is_credited=True)
    actions.review_credit(member=founder, name=founder.name, actor=world.coordination, at=at)
    worlds_programme.join(team, world.civil_society, at)
    actions.assign_mentor(team=team, mentor=world.lab_mentor, actor=world.coordination, at=at)
    day = at.date() + timedelta(days=7 - at.weekday())
    world.lab_booking = actions.book_space(
        space=space, on=day, starts=time(10), ends=time(12), people=3, needs="Rampa", actor=world.citizen, at=at
    )
