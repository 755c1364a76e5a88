"""What stands in the way of a nomination, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.forum.models import Seat
from tequio.kit.policy import Refused


def check_seat_stands(seat: Seat, at: datetime) -> None:
    """Raise Refused once a seat has ended."""
    if seat.ends_on and seat.ends_on < seat.body.jurisdiction.day_of(at):
        raise Refused(None, _("This seat was no longer part of the body on that day."))
