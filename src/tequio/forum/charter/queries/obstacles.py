"""What stands in the way of signing rules, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.forum import queries as bodies
from tequio.forum.charter.models import Charter
from tequio.forum.vocab import Capacity
from tequio.kit.policy import Refused


def list_signatories(charter: Charter, at: datetime) -> list[dict[str, Any]]:
    """Return a line for the titular of each seat. Raises Refused without any."""
    place = charter.body.jurisdiction
    lines = [
        {"title": one.title, "institution": seat.label, "name": one.name, "office": one.office}
        for seat in bodies.seats_on(charter.body, place.day_of(at)).prefetch_related("holders__office")
        for one in seat.holders.all()
        if one.capacity == Capacity.TITULAR and one.sits_at(at, place)
    ]
    if not lines:
        raise Refused(None, _("Nobody could sign: no seat has a titular member."))
    return lines
