"""The draft of a workshop's report, ready to be published, for the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.reports.workshops import actions


def build(world: SimpleNamespace, at: datetime) -> None:
    """Write it for the workshop of today."""
    by = {"workshop": world.workshop, "actor": world.coordination, "at": at}
    counts = {"government": {"women": 12, "men": 9, "other": 0, "unsaid": 0}}
    actions.save_draft(values={"course": "Trabajamos en equipos.", "counts": counts}, **by)
    actions.prepare_preview(**by)
