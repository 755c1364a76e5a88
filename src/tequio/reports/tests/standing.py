"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.reports.queries.passages import mark_figures
from tequio.reports.tests import standing_partnership, standing_proofs, standing_workshops, standing_yearbook, worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a report in draft and a published one, and something of each subject."""
    told = worlds.write(world, worlds.begin(world, at), at, presentation="Así fue.\n- Con datos\n- Con la gente")
    world.final_report = worlds.publish(world, told, at)
    world.report_figures = mark_figures(world.final_report.draft)
    for subject in (standing_partnership, standing_proofs, standing_workshops, standing_yearbook):
        subject.build(world, at)
    world.report_draft = worlds.write(world, worlds.begin(world, at), at, presentation="Así empezó.")
