"""How the demo tells training: the sum of what its subjects tell."""

from __future__ import annotations

from collections.abc import Callable

from tequio.training.cards import demo as cards
from tequio.training.certificates import demo as certificates
from tequio.training.invitations import demo as invitations
from tequio.training.reporting import demo as reporting
from tequio.training.seating import demo as seating
from tequio.training.surveys import demo as surveys

TELLERS: dict[str, Callable[..., None]] = {
    **invitations.TELLERS,
    **seating.TELLERS,
    **reporting.TELLERS,
    **cards.TELLERS,
    **surveys.TELLERS,
    **certificates.TELLERS,
}
