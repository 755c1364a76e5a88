"""What this room says in the pages of others."""

from __future__ import annotations

from tequio.consultations.clarity import slots as clarity
from tequio.consultations.cocreation import slots as cocreation
from tequio.consultations.deliveries import slots as deliveries
from tequio.consultations.priorities import slots as priorities
from tequio.consultations.proposals import slots as proposals
from tequio.consultations.selection import slots as selection


def fill() -> None:
    """Speak in the slots of the rooms below."""
    cocreation.fill()
    priorities.fill()
    selection.fill()
    proposals.fill()
    clarity.fill()
    deliveries.fill()
