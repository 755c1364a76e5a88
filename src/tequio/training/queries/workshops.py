"""What a workshop says: in its gathering's text, and as a programme."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from datetime import time
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import find_named
from tequio.kit.text import list_words
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.plans.vocab import State
from tequio.training.models import Segment, Workshop
from tequio.training.queries import workshop_of
from tequio.training.vocab import COLUMNS, SEGMENT

DAY = 24 * 60
_SPEAKERS = {
    Sector.GOVERNMENT: gettext_lazy("from government"),
    Sector.AUTONOMOUS: gettext_lazy("from autonomous bodies"),
    Sector.OVERSIGHT: gettext_lazy("from the oversight body for transparency"),
    Sector.CIVIL_SOCIETY: gettext_lazy("from civil society"),
    Sector.ACADEMIA: gettext_lazy("from academia"),
    Sector.PRIVATE: gettext_lazy("from the private sector"),
    Sector.CITIZENS: gettext_lazy("from citizens"),
    Sector.STUDENTS: gettext_lazy("from students"),
    Sector.INTERNATIONAL: gettext_lazy("from international bodies"),
    Sector.MEDIA: gettext_lazy("from the media"),
}


@dataclass(frozen=True)
class Line:
    """A part of a programme, the time at which it begins if that follows, and the institution that speaks."""

    segment: Segment
    begins: str
    institution: Institution | None


def write_annex(gathering: Gathering) -> dict[str, Any]:
    """Return what a workshop adds to the text of its gathering."""
    if not (workshop := workshop_of(gathering)):
        return {}
    told = {name: getattr(workshop, name) for name in COLUMNS} | {
        "stage": workshop.stage.public_id if workshop.stage else None,
        "starts": tell_time(workshop.starts) or None,
        "programme": list(workshop.segments.values(*SEGMENT)),
    }
    return {"workshop": told}


def tell_time(starts: time | None, later: int = 0) -> str:
    """Write the time so many minutes after a beginning; nothing without one, or on another day."""
    minute = starts.hour * 60 + starts.minute + later if starts else DAY
    return f"{minute // 60:02}:{minute % 60:02}" if minute < DAY else ""


def say_duration(minutes: int) -> str:
    """Say how long something lasts."""
    hours, rest = divmod(minutes, 60)
    if not rest:
        return ngettext("%(n)s hour", "%(n)s hours", hours) % {"n": hours}
    return f"{hours} h {rest} min" if hours else f"{rest} min"


def read_programme(workshop: Workshop) -> list[Line]:
    """Return the programme in order. After a part of unknown length no time is told."""
    segments, lines, gone = list(workshop.segments.all()), [], 0
    known = dict(find_named(workshop.jurisdiction, [one.organisation for one in segments]))
    for one in segments:
        lines.append(Line(one, tell_time(workshop.starts, gone), known[one.organisation]))
        gone += one.minutes or DAY
    return lines


def say_speakers(lines: list[Line]) -> str:
    """Say how many parts each sector speaks in."""
    counts = Counter(one.segment.sector for one in lines)
    if not (spoken := [(counts[code], whose) for code, whose in _SPEAKERS.items() if counts[code]]):
        return ""
    (first, whose), *others = spoken
    opening = ngettext("%(n)s intervention %(whose)s", "%(n)s interventions %(whose)s", first)
    said = [opening % {"n": first, "whose": whose}, *(f"{n} {whose}" for n, whose in others)]
    return _("The programme has %(interventions)s.") % {"interventions": list_words(said, _("and"))}


def describe_workshop(workshop: Workshop) -> list[tuple[str, str]]:
    """Return what its page and its report say of it beside day and place, each with its term."""
    said = (
        (_("For whom"), workshop.audience),
        (_("Duration"), say_duration(workshop.minutes)),
        (_("Unit that facilitates"), workshop.facilitator),
        (_("University that takes part"), workshop.university),
    )
    return [(term, words) for term, words in said if words]


def commitments_to_serve(place: Jurisdiction) -> QuerySet[Commitment]:
    """Return the public commitments of a place."""
    return Commitment.objects.filter(plan__jurisdiction=place, plan__state=State.PUBLISHED, state=State.PUBLISHED)


def commitments_served(gathering: Gathering) -> QuerySet[Commitment]:
    """Return the public commitments that a workshop is about, the first to be linked first."""
    return commitments_to_serve(gathering.jurisdiction).filter(occasions__gathering=gathering).order_by("occasions__pk")
