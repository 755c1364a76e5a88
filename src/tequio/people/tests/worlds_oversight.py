"""Lines between institutions for tests, on any world of `worlds.place`."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

from tequio.kit.actor import SYSTEM
from tequio.people.actions import add_institution
from tequio.people.models import Institution, JudgingRule, OversightLine
from tequio.people.oversight import actions


def body(world: SimpleNamespace, name: str, at: datetime, sector: str = "government") -> Institution:
    """Add an institution."""
    return add_institution(jurisdiction=world.jurisdiction, name=name, sector=sector, actor=SYSTEM, at=at)


def line(one: Institution, kind: str, other: Institution, at: datetime, **more: Any) -> OversightLine:
    """State a line that holds since 2020."""
    values = {"starts_on": date(2020, 1, 1), "source": "Ley de muestra, artículo 1"} | more
    return actions.state_line(institution=one, kind=kind, other=other, values=values, actor=SYSTEM, at=at)


def rule(world: SimpleNamespace, reach: str, at: datetime) -> JudgingRule | None:
    """Set the rule of a place."""
    return actions.set_judging_rule(
        jurisdiction=world.jurisdiction, reach=reach, reason="Nadie más revisa.", actor=world.coordination, at=at
    )
