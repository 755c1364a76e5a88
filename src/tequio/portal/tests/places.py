"""Many places at once, for the pages that show them all."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

from django.utils.text import slugify

from tequio.kit.actor import SYSTEM
from tequio.people import actions
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone


def found_place(
    world: SimpleNamespace, name: str, at: datetime, *ends: date | None, parent: Jurisdiction | None = None, **more: str
) -> Jurisdiction:
    """Found a state, or a municipality of one, with a commitment of one step for each last day.

    Only the founding is a fact, so no page may be opened before this returns.
    """
    level = "municipality" if parent else "state"
    place = actions.create_jurisdiction(
        name=name, slug=slugify(name), level=level, parent=parent, actor=SYSTEM, at=at, **more
    )
    plan = ActionPlan.objects.create(
        jurisdiction=place, name=f"Plan de {name}", start=date(2020, 1, 1), end=date(2030, 1, 1), state="published"
    )
    for number, end in enumerate(ends, start=1):
        promised = Commitment.objects.create(
            plan=plan, template=world.lab.template, title=f"Promesa {number} de {name}", state="published"
        )
        Milestone.objects.create(commitment=promised, title="Único paso", end=end, precision="day")
    return place
