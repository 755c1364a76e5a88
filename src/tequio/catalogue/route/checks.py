"""What stands in the way of another step, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.route.vocab import MOST_OWN_STEPS, Seen
from tequio.kit.policy import Refused


def check_room(steps: int) -> None:
    """Raise Refused if a route of so many steps takes no more."""
    if steps - len(Seen) >= MOST_OWN_STEPS:
        raise Refused(None, _("You can add up to %(most)s steps: remove one first.") % {"most": MOST_OWN_STEPS})
