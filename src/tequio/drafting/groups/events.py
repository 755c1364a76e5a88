"""The facts of focus groups: how many met, and when. What they said is stated by `contributions`."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Body, Keyed, Shown
from tequio.kit.topic import Topic


def _say_group(body: Body) -> Keyed:
    data = body["data"]
    told = {name: data[name] for name in ("held_on", "participants")} if "held_on" in data else None
    return Keyed({str(data["number"]): told})


_SHOWN = (Shown("documents", says={"focus_groups": _say_group}),)


class FocusGroupRecorded(Fact):
    """A focus group of a document was recorded, or corrected."""

    name = "drafting.focus-group-recorded"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s recorded focus group %(number)s of %(subject)s. Participants: %(participants)s.")
    shown = _SHOWN

    number: int
    held_on: date
    participants: int


class FocusGroupRemoved(Fact):
    """A focus group in which nothing was said was taken off the list."""

    name = "drafting.focus-group-removed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s removed focus group %(number)s of %(subject)s, which had no comments.")
    shown = _SHOWN

    number: int


class GroupLinkWritten(Trace):
    """The participants of a focus group got a link, and the one before stopped working."""

    name = "drafting.group-link-written"
    sentence = _("%(actor)s made a link for focus group %(number)s.")

    number: int
