"""Where an overseer stands, and the plain words for a watcher that is not apart from the watched."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from tequio.people.models import Institution, Jurisdiction, Office, OversightLine
from tequio.people.queries.lines import Chart, Step, Tie
from tequio.people.queries.people import DEFAULT_REVIEWERS, DEFAULT_REVIEWERS_OF_COORDINATION
from tequio.people.vocab import MONITORING, SUCCEEDS, Branch, LineKind, Sector


@dataclass(frozen=True)
class Closeness:
    """A sentence that anybody understands, and the lines that it rests on."""

    headline: str
    tie: Tie


@dataclass(frozen=True)
class Position:
    """The lines of one institution today, or on its last day."""

    body: Institution
    is_overseer: bool
    heads: Sequence[OversightLine]
    appointers: Sequence[OversightLine]
    watched: Sequence[OversightLine]
    watchers: Sequence[OversightLine]
    warnings: Sequence[Closeness]
    has_office: bool

    @property
    def independence(self) -> str:
        """What the directory calls it, if such a body needs no head."""
        if self.body.branch == Branch.AUTONOMOUS:
            return str(Branch.AUTONOMOUS.label)
        return "" if self.body.sector in (Sector.GOVERNMENT, Sector.OVERSIGHT) else self.body.get_sector_display()


def overseeing_roles(place: Jurisdiction) -> set[str]:
    """Return the roles that monitor, or review evidence, in a place."""
    of_coordination = place.reviewers_of_coordination or DEFAULT_REVIEWERS_OF_COORDINATION
    return {MONITORING, *(place.reviewers or DEFAULT_REVIEWERS), *of_coordination}


def list_overseers(place: Jurisdiction, chart: Chart, today: date) -> list[Position]:
    """Return who oversees in a place today: by its sector, by an office, or by a line; two queries."""
    offices = Office.objects.filter(institution=OuterRef("pk"), role__in=overseeing_roles(place))
    watching = {
        one.institution.current_id for one in chart.lines if one.kind == LineKind.WATCHES and one.last_day >= today
    }
    oversees = Q(sector=Sector.OVERSIGHT) | Q(has_office=True) | Q(pk__in=watching)
    listed = Institution.objects.listed().filter(jurisdiction=place, merged_into=None)
    bodies: Iterable[Any] = listed.annotate(has_office=Exists(offices)).filter(oversees)
    found = [find_position(one, chart, today, has_office=one.has_office) for one in bodies if one.exists_until >= today]
    return sorted(found, key=lambda one: (not one.warnings, not one.watched))


def find_position(body: Institution, chart: Chart, today: date, *, has_office: bool) -> Position:
    """Return where an institution stands. Whoever watches its head watches it too."""
    day = min(today, body.exists_until)
    lines = [one for one in chart.lines if one.starts_on <= day <= one.last_day]
    own = [one for one in lines if one.institution.current_id == body.pk]
    heads, appointers, watched = (
        list({one.other.current_id: one for one in own if one.kind == kind}.values()) for kind in LineKind
    )
    above = {head for head, _way in chart.list_heads(body.pk, Tie((), day, day))}
    watchers = {
        one.institution.current_id: one
        for one in lines
        if one.kind == LineKind.WATCHES and one.other.current_id in above and one.institution.current_id != body.pk
    }
    pairs = [(body, one.other.current) for one in watched]
    warnings = [
        Closeness(said.headline, Tie((Step(one, LineKind.WATCHES, other, day), *said.tie.steps)))
        for one, other in pairs or [(line.institution.current, body) for line in watchers.values()]
        if (said := find_closeness(chart, one.pk, [other.pk], day))
    ]
    is_overseer = has_office or bool(watched) or body.sector == Sector.OVERSIGHT
    warnings.sort(key=lambda one: one.headline)
    return Position(body, is_overseer, heads, appointers, watched, list(watchers.values()), warnings, has_office)


def find_closeness(
    chart: Chart, watcher: int, bodies: Collection[int], day: date, *, has_ended: bool = False
) -> Closeness | None:
    """Say how near a watcher stood to some institutions on a day, whatever the rule allows.

    Successions are read only where one of those `has_ended`.
    """
    days, find = Tie((), day, day), chart.find_ties if has_ended else chart.find_command
    others = sorted(set(bodies) - {watcher})
    found = [Closeness(_name_tie(tie, watcher, one), tie) for one in others for tie in find(watcher, one, days)]
    found = found or [said for one in others for said in _find_appointments(chart, watcher, one, days)]
    return min(found, key=lambda one: len(one.tie.steps), default=None)


def _find_appointments(chart: Chart, watcher: int, body: int, days: Tie) -> Iterator[Closeness]:
    for step in chart.appointers.get(watcher, ()):
        appointed = days.extend(step)
        for head, way in chart.list_heads(body, appointed) if appointed else ():
            if head == step.other.pk:
                yield Closeness(_("The watched side appoints its own watcher."), way)


def _name_tie(tie: Tie, watcher: int, body: int) -> str:
    if tie.steps[0].kind == SUCCEEDS:
        return _("The watcher is on the side that inherited this work.")
    if tie.steps[-1].other.pk == body:
        return _("The watcher belongs to the watched.")
    if tie.steps[-1].other.pk == watcher:
        return _("The watcher commands the watched.")
    return _("The watcher and the watched answer to the same head.")
