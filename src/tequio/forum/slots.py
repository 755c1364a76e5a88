"""What this room says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.forum.acts import slots as acts
from tequio.forum.approvals import slots as approvals
from tequio.forum.charter import slots as charter
from tequio.forum.console import slots as console
from tequio.forum.floor import slots as floor
from tequio.forum.followup import slots as followup
from tequio.forum.importing import slots as importing
from tequio.forum.joining import slots as joining
from tequio.forum.ledger import slots as ledger
from tequio.forum.rotation import slots as rotation
from tequio.forum.sessions import slots as sessions
from tequio.forum.standards import slots as standards
from tequio.kit.part import Part, parts

PART = Part(
    "forum",
    _("Bodies and their sessions"),
    _("Call and hold the sessions of a secretariat or a coalition, sign their acts and follow their agreements."),
    ("organos", "sesiones", "acuerdos", "actas", "requisitos-minimos", "sumarse"),
    lambda place: place.bodies.exists(),
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: [PART])
    sessions.fill()
    floor.fill()
    approvals.fill()
    followup.fill()
    joining.fill()
    charter.fill()
    rotation.fill()
    acts.fill()
    console.fill()
    ledger.fill()
    standards.fill()
    importing.fill()
