"""Cycles, materials and a reported workshop for the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.training import actions
from tequio.training.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add one of each that is public, and the drafts of a cycle and a material."""
    world.cycle, world.cycle_draft = worlds.cycle(world, at), worlds.cycle(world, at, title="Otro ciclo", publish=False)
    past = worlds.draft(world, at, -9, title="Taller de limpieza", stage=world.cycle.stages.first(), is_outreach=True)
    rows = [{"title": "Charla", "minutes": 30, "organisation": world.institutions.culture.name, "sector": "government"}]
    world.workshop_reported = actions.save_programme(
        workshop=past, rows=rows, revision=0, actor=world.coordination, at=at
    )
    world.material = worlds.material(world, at, past)
    world.material_draft = worlds.material(world, at, past, title="Apuntes sin publicar", publish=False)
    world.workshop_report = worlds.report(world, past, at)
