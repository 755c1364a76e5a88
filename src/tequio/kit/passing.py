"""What every room states when a thing of an institution that ended passes to a successor (C17)."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import Shown
from tequio.kit.topic import Topic


class PassedOn(Fact):
    """Since a day a successor answers for a thing, or for the part that an institution had in it. All are urns."""

    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that since %(on)s %(successor)s takes the place of %(ended)s in “%(thing)s”.")

    thing: str
    ended: str
    successor: str
    succession: str
    on: date


def show_heir(where: str) -> tuple[Shown, ...]:
    """Say that a list of the API names the successor as the thing's `heir`."""
    return (Shown(where, key={"urn": "thing"}, says={"heir": "successor"}),)
