"""What stands in the way of deleting a draft, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.kit.policy import Refused
from tequio.kit.row import find_holders

NOTED = _("It is noted as a session about a commitment: take that back on the commitment’s page first.")


def check_unused(gathering: Gathering) -> None:
    """Raise Refused while something else keeps a draft from being deleted."""
    if find_holders(gathering):
        raise Refused(None, NOTED)
