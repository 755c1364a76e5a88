"""How the demo tells coordination in turns, and contact points."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from tequio.forum.models import Body
from tequio.forum.rotation import actions

Told = Mapping[str, Any]


def tell_contacts(plan: Any, told: Told, who: Told) -> None:
    """Name the contact point of each seat, in their order."""
    body = Body.objects.get(jurisdiction=plan.jurisdiction, kind=told["body"])
    for seat, address in zip(body.seats.all(), told["addresses"], strict=True):
        actions.save_contact_point(
            seat=seat, values={"role": told["role"], "channel": "email", "value": address}, **who
        )


def tell_turns(plan: Any, told: Told, who: Told) -> None:
    """Plan turns until a day, or until the end of the year after that of the line."""
    body = Body.objects.get(jurisdiction=plan.jurisdiction, kind=told["body"])
    ahead = (who["at"] + timedelta(days=366)).date().replace(month=12, day=31)
    actions.plan_rotation(
        body=body,
        seats=[body.seats.get(institution__name=name) for name in told["among"]],
        starts_on=date.fromisoformat(told["starts_on"]),
        ends_on=date.fromisoformat(told["ends_on"]) if "ends_on" in told else ahead,
        duties="\n".join(told["duties"]),
        reason=told.get("reason", ""),
        **who,
    )


TELLERS = {"contact_points": tell_contacts, "turns": tell_turns}
