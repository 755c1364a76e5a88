"""How a place stands with what its plan, its consultations and its monitoring prove."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from tequio.kit.cache import cached, copy_as_cached
from tequio.kit.requirement import Standing
from tequio.people.models import Jurisdiction
from tequio.reports.proofs.queries import cocreation, monitoring, publishing
from tequio.reports.proofs.queries.cycle import read_cycle


def read_standings(place: Jurisdiction, today: date) -> list[Standing]:
    """Say how a place stands with all that no room below proves alone."""
    cycle = copy_as_cached(cached(read_cycle, place, today))
    found = [*publishing.judge_cycle(cycle), *cached(cocreation.judge_cycle, cycle), *monitoring.judge_cycle(cycle)]
    return [replace(one, reported_until=cycle.reported_until) for one in found]
