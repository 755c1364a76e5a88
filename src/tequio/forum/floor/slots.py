"""What this subject does in the actions of others."""

from __future__ import annotations

from tequio.forum import queries as bodies
from tequio.forum.floor.models import Attendee
from tequio.forum.models import Holder


def fill() -> None:
    """Speak in the slots below."""
    bodies.correctors.add(correct_attendees)


def correct_attendees(holder: Holder) -> None:
    """Give a holder's corrected name and post to the sessions whose act is not frozen yet."""
    Attendee.objects.filter(holder=holder, session__sealed_at=None).update(name=holder.name, title=holder.title)
