"""How the demo invites invented people to a workshop, and lets them register."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.gatherings.registration import actions as registration
from tequio.people.queries import Visitor
from tequio.training.invitations import actions, queries
from tequio.training.queries import all_workshops

Told = Mapping[str, Any]


def tell_invitations(plan: Any, told: Told, who: Told) -> None:
    """Open registration and invite: rows of an institution, how many are invited, and how many of them register."""
    met = all_workshops().get(gathering__jurisdiction=plan.jurisdiction, gathering__title=told["title"]).gathering
    seating = registration.offer_registration(gathering=met, places=told["places"], closes_on=met.on, **who)
    profiles = list(queries.profiles_of(plan.jurisdiction))
    rows = [(body, n < coming) for body, invited, coming in told["people"] for n in range(invited)]
    people = {
        queries.Mapped(
            f"persona{n}@taller.example", f"Persona de muestra {n:02}", body, profiles[n % len(profiles)]
        ): comes
        for n, (body, comes) in enumerate(rows, start=1)
    }
    actions.map_people(seating=seating, people=list(people), **who)
    actions.send_invitations(seating=seating, **who)
    for n, one in enumerate(filter(people.get, people)):
        said = {
            "name": one.name,
            "email": one.email,
            "other_institution": one.institution,
            "sex": ("women", "men")[n % 2],
        }
        registration.register_person(seating=seating, values=said, actor=Visitor(), at=who["at"])


TELLERS = {"workshop_invited": tell_invitations}
