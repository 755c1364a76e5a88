"""What seating says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.gatherings.registration import queries as registration
from tequio.training import queries as training
from tequio.training.seating import actions, queries
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    registration.seats.add(queries.name_seats)
    registration.joiners.add(lambda kept, gone, actor, at: actions.join_seats(kept=kept, gone=gone, actor=actor, at=at))
    training.tools.add(lambda workshop: [Link(_("Tables and teams"), workshop.address("seats"))])
