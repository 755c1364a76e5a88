"""The facts of absences. The files of attendance hold each reason; the interface has no list of them."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import Body, Keyed, Shown, Source, just, read_source
from tequio.kit.topic import Topic


def _show_reason(value: Source) -> tuple[Shown, ...]:
    def say(body: Body) -> Any:
        return Keyed({"{session} {seat}".format_map(body["data"]): read_source(value, body)})

    return (Shown("bodies", says={"justifications": say}),)


class AbsenceJustified(Fact):
    """A seat had a reason to miss a session; `why` is its SHA-256."""

    name = "forum.absence-justified"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded why a member missed a session.")
    shown = _show_reason("why")

    seat: str
    session: str
    why: str


class JustificationWithdrawn(Fact):
    """An absence is no longer justified."""

    name = "forum.justification-withdrawn"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s took back the justification of an absence.")
    shown = _show_reason(just(None))

    seat: str
    session: str


class AbsencesNoticed(Fact):
    """A seat reached, at a session, as many absences in a row as the procedure of its body allows."""

    name = "forum.absences-noticed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that a member reached the limit of absences in a row: %(absences)s.")
    shown = ()

    seat: str
    session: str
    absences: int
