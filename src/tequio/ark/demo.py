"""How the demo offers its arks: each is written when somebody asks, so that nobody waits for it at the start."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.ark import actions
from tequio.plans.models import ActionPlan


def tell_ark(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Promise the ark of a plan's place."""
    actions.promise_ark(place=plan.jurisdiction, **who)


TELLERS = {"ark": tell_ark}
