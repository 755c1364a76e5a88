"""A programme for tests, upon people's Nuevo León."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.lab.programme import actions
from tequio.lab.programme.models import Challenge, Member, Programme, Space, Team
from tequio.lab.programme.vocab import WEEK
from tequio.lab.tests.worlds import publish

LINK = "https://sala.example/clave-secreta"


def find_programme(world: SimpleNamespace, at: datetime) -> Any:
    """Return the programme of a place, published now if it had none."""
    found = Programme.objects.filter(jurisdiction=world.jurisdiction).first()
    roots = {"commitment": getattr(world, "lab", None), "institution": world.institutions.culture}
    return found or publish(world, at, Programme, title="dataLABNL", summary="Soluciones con datos abiertos.", **roots)


def make_call(world: SimpleNamespace, at: datetime, **more: Any) -> Any:
    """Publish a call, permanent unless told."""
    told = {"title": "Datos para tu colonia", "opens_on": world.jurisdiction.day_of(at)} | more
    return publish(world, at, Challenge, programme=find_programme(world, at), **told)


def make_team(world: SimpleNamespace, at: datetime, by: Any = None, **more: Any) -> Any:
    """Publish a team that `world.citizen` founds, with its call."""
    told = {"title": "Las del agua", "summary": "Avisar de los cortes.", "seeks": "Alguien que haga mapas."} | more
    return publish(world, at, Team, by or world.citizen, challenge=make_call(world, at), **told)


def join(team: Team, who: Any, at: datetime, **more: Any) -> Member:
    """Ask to join from afar."""
    return actions.join_team(team=team, **{"name": "Cartógrafa", "presence": "remote"} | more, actor=who, at=at)


def make_space(world: SimpleNamespace, at: datetime, **more: Any) -> Any:
    """Publish a room for twelve with a link, open on weekdays but for lunch."""
    told = {"title": "Sala de datos", "venue": "Calle Uno 1", "capacity": 12, "accessibility": "Sin escalones."}
    hours = dict.fromkeys(WEEK[:5], "9:00 a 14:00, 16:00 a 20:00")
    space = publish(world, at, Space, programme=find_programme(world, at), **told | hours | more)
    actions.set_link(space=space, link=LINK, actor=world.coordination, at=at)
    return space
