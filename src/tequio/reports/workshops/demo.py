"""How the demo tells the draft of a workshop's report."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.reports.workshops.actions import save_draft
from tequio.training.queries import workshops_of


def tell_draft(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Leave a report half written."""
    workshop = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["title"])
    save_draft(workshop=workshop, values=told["values"], **who)


TELLERS = {"workshop_report_drafted": tell_draft}
