"""How the demo tells populations: what `demo/people/` says."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.people import actions


def tell_population(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the figures of the place's people."""
    actions.publish_population(jurisdiction=plan.jurisdiction, **told, **who)


TELLERS = {"population": tell_population}
