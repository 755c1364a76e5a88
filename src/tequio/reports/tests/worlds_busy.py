"""A place in which one thing of each kind happened on 12 June 2023, and how its sections are read."""

from __future__ import annotations

from copy import copy
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.utils import translation

from tequio.catalogue.tests import worlds as catalogue
from tequio.consultations.tests import worlds as calls
from tequio.contributions.tests import worlds as talk
from tequio.diagnostics.tests import worlds as diagnostics
from tequio.forum.tests import worlds as forum
from tequio.forum.tests import worlds_floor
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit.days import keep_digits
from tequio.paper.writing import Table
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY
from tequio.plans import actions as plans
from tequio.plans.tests import worlds as planned
from tequio.reports.sections import SECTIONS
from tequio.reports.sections.telling import Figure, Gap, Proof, Scope
from tequio.tracking.actions import assess_commitment
from tequio.tracking.evaluations.actions import link_gathering
from tequio.tracking.tests import worlds as steps

TODAY, DAWN = date(2023, 6, 12), datetime(2023, 6, 12, 6, tzinfo=UTC)


@partial(kept, with_files=True)
def busy(at: datetime) -> Any:
    """Of the lab's steps one is verified, one only claimed, one stuck, and one was moved and never reported on."""
    world = planned.nuevo_leon(at)
    world.by = by = {"actor": world.coordination, "at": at}
    world.done, world.moved, world.stuck, world.claimed = (
        planned.milestone(world.lab, one) for one in ("Reglas", "Directorio", "Convenios", "Inventario")
    )
    steps.finish(world.done, world.liaison, world.coordination, at)
    steps.hand_in(world.claimed, world.liaison, at, title="Sin revisar")
    steps.report(world.claimed, "finished", world.liaison, at)
    steps.report(world.stuck, "stuck", world.liaison, at, "Falta una firma.")
    plans.move_milestone(milestone=world.moved, start=world.moved.start, end=date(2023, 5, 1), reason="Llovió.", **by)
    assess_commitment(
        commitment=world.lab,
        track="society",
        completion="limited",
        opened="marginal",
        explanation="Falta mucho.",
        references="Dos entrevistas.",
        actor=world.monitoring,
        at=at,
    )
    world.met = gatherings.report(
        gatherings.session(world, at, kind="forum", title="Foro", on=TODAY, precision="day"), world, at
    )
    link_gathering(commitment=world.lab, gathering=world.met, **by)
    world.board = forum.secretariat(world, at, seats=5)
    world.session = worlds_floor.held(
        world.board, at, present=4, responsible=world.institutions.culture, due_on=TODAY + DAY
    )
    world.call, world.dataset = calls.published(world, at), catalogue.published(world, at)
    world.answered, world.waiting = (talk.ask(world, world.lab, at, text=f"¿Duda {n}?")[0] for n in range(2))
    talk.answer(world.answered, world.liaison, at)
    area = diagnostics.asking(world, at, caveat="Son pocas.")
    diagnostics.answer(area.recipients.first(), at)
    world.study = diagnostics.publish(world, area.diagnosis, at)
    world.half = Scope(
        world.jurisdiction,
        date(2024, 3, 1),
        date(2023, 1, 1),
        date(2023, 6, 30),
        institution=world.institutions.culture,
    )
    world.of_plan = replace(world.half, plan=world.plan)
    world.of_lab = replace(world.of_plan, commitment=world.lab)
    world.of_day = replace(world.half, first=TODAY, last=TODAY)
    return world


@pytest.fixture
def world(db: None, at: datetime, settings: Any, tmp_path: Path) -> SimpleNamespace:
    settings.FILES_ROOT = tmp_path
    made = busy(at)
    translation.activate("en")
    return made


def around(scope: Any) -> Any:
    """Return reports of the day before, of that day alone, and of the day after."""
    return [replace(scope, first=one, last=one) for one in (TODAY - DAY, TODAY, TODAY + DAY)]


def without(scope: Any, part: Any) -> Any:
    place = copy(scope.place)
    place.unused_parts = [part]
    return replace(scope, place=place)


@keep_digits  # as a report collects them
def tell(name: str, scope: Any) -> Any:
    return list(SECTIONS[name](scope))


def figures(told: Any) -> Any:
    return " ".join(one.value.replace("\xa0", "") for one in told if isinstance(one, Figure))


def open_proofs(told: Any) -> Any:
    """Return what is told, with what goes to the annex in its place."""
    return [block for one in told for block in (one.blocks if isinstance(one, Proof) else (one,))]


def rows(told: Any) -> Any:
    return [row for one in open_proofs(told) if isinstance(one, Table) for row in one.rows]


def gaps(told: Any) -> Any:
    return [one.says for one in told if isinstance(one, Gap)]


def printed(told: Any) -> Any:
    return repr([one for one in told if not isinstance(one, Gap)])
