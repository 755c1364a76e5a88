"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.gatherings.queries import REPORT, Panel
from tequio.gatherings.registration.queries import erasers
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now
from tequio.training.certificates import actions
from tequio.training.models import Workshop
from tequio.training.queries import panels, tools
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    tools.add(lambda workshop: [Link(_("Certificates of attendance"), workshop.address("certificates"))])
    panels.add(offer_verifying)
    erasers.add(lambda people: actions.erase_holders(people=people, actor=SYSTEM, at=now()))


def offer_verifying(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a workshop that issued certificates to where they are verified."""
    del actor, at
    return Panel(REPORT + 35, "training/certificates/_panel.html", {}) if workshop.certificates.exists() else None
