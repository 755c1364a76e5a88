"""What the actions of seating, cards, surveys and certificates share."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused
from tequio.kit.text import tidy
from tequio.training.models import Workshop
from tequio.training.queries import all_workshops


def hold_workshop(workshop: Workshop) -> Workshop:
    """Lock its gathering, as the door does, and read it anew."""
    return lock_row(all_workshops(), workshop.pk, of=("gathering",))


def name_workshop(workshop: Workshop) -> dict[str, Any]:
    """Return what every event of a workshop is about."""
    return {"tenant": workshop.jurisdiction.urn, "subject": workshop.urn}


def take_line(field: str, typed: str, most: int) -> str:
    """Return some words as one line. Raises Refused for none, or too many."""
    if not (line := " ".join(tidy(typed).split())):
        raise Refused(field, _("Write something here."))
    if len(line) > most:
        raise Refused(field, _("Shorten this to %(most)s characters.") % {"most": most})
    return line
