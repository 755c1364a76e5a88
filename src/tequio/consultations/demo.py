"""How the demo tells consultations: the sum of what each subject tells."""

from __future__ import annotations

from tequio.consultations.clarity import demo as clarity
from tequio.consultations.deliveries import demo as deliveries
from tequio.consultations.proposals import demo as proposals
from tequio.consultations.selection import demo as selection

TELLERS = {
    **clarity.TELLERS,
    **deliveries.TELLERS,
    **proposals.TELLERS,
    **selection.TELLERS,
}
