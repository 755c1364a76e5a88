"""Many places at once, for the pages that show them all."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

from django.utils.text import slugify

from tequio.kit.actor import SYSTEM
from tequio.people import actions
from tequio.people.models import Jurisdiction
from tequio.people.tests.kept import kept
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.tracking.tests import worlds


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


@kept
def five_places(at: datetime) -> SimpleNamespace:
    """On 12 June 2023: two late commitments in Nuevo León, one each in León and Celaya, and two that are in time."""
    made = worlds.nuevo_leon(at)
    made.gto = found_place(made, "Guanajuato", at)
    made.celaya = found_place(made, "Celaya", at, date(2023, 6, 11), date(2023, 6, 12), parent=made.gto)
    made.leon = found_place(made, "León", at, date(2019, 1, 31), parent=made.gto)
    made.sonora = found_place(made, "Sonora", at, date(2024, 1, 1))
    made.yesterday, made.today, made.oldest, made.ahead = Commitment.objects.exclude(plan=made.plan).order_by("pk")
    made.by = {"actor": made.coordination, "at": at}
    return made
