"""How the demo lets people arrive at a workshop, and seats them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.gatherings.registration.actions import take_notes
from tequio.training.queries import all_workshops
from tequio.training.seating import actions


def tell_seating(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Check in everybody who registered, as a telephone would, and arrange the tables."""
    workshop = all_workshops().get(gathering__jurisdiction=plan.jurisdiction, gathering__title=told["title"])
    seating = workshop.gathering.seating
    notes = [{"key": one.public_id, "code": one.code, "is_undone": False} for one in seating.registrations.all()]
    take_notes(seating=seating, notes=notes, **who)
    actions.arrange_tables(workshop=workshop, **who)


TELLERS = {"workshop_seated": tell_seating}
