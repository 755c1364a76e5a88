"""Worlds with publication plans, built by calling actions."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

from tequio.catalogue.planning import actions
from tequio.catalogue.planning.models import PlanLine, PublicationPlan


def add_line(world: SimpleNamespace, plan: PublicationPlan, at: datetime, reason: str = "", **more: Any) -> PlanLine:
    """Add a dataset to a plan: one that does not exist yet, due at the end of the year, unless told otherwise."""
    title = "" if "dataset" in more else "Padrón de museos"
    values = {"title": title, "due_on": date(plan.year, 12, 15), "frequency": "annual"} | more
    return actions.save_line(plan=plan, values=values, reason=reason, actor=world.liaison, at=at)


def draft_plan(world: SimpleNamespace, at: datetime, year: int = 0, start: str = "empty") -> PublicationPlan:
    """Begin a plan of the liaison's institution."""
    body = world.institutions.culture
    return actions.draft_plan(institution=body, year=year or at.year, start=start, actor=world.liaison, at=at)


def add_plans(world: SimpleNamespace, at: datetime) -> None:
    """Add a public plan for this year, with a line that is kept and one that is only planned, and next year's draft."""
    plan = draft_plan(world, at)
    add_line(world, plan, at, dataset=world.dataset)
    world.plan_line = add_line(world, plan, at)
    world.publication_plan = actions.WORKFLOW.publish(item=plan, actor=world.liaison, at=at)
    world.publication_plan_draft = draft_plan(world, at, at.year + 1, "last")
