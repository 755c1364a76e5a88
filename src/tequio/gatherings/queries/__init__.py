"""Reads of gatherings and of what they leave."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Q, QuerySet
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.gatherings.models import Attendance, Gathering, Lesson
from tequio.gatherings.vocab import COUNTS, LESSON_HEADINGS, REPORT_NAMES, LessonKind, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.days import write_period
from tequio.kit.event import json_value
from tequio.kit.month import Precision, end_of
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST
from tequio.kit.when import When
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import InstitutionNames, Officer, Request, institution_and_merged
from tequio.people.vocab import COORDINATION, FACILITATION
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.ways import Link

MANAGERS = (COORDINATION, FACILITATION)
# What a gathering was about, as (words, address): filled by the rooms above.
concerned: Slot[[Gathering, Actor], list[tuple[str, str]]] = Slot("gatherings.queries.concerned")


@dataclass(frozen=True)
class Panel:
    """A section that somebody else adds to a page: its template, which reads `told`. The lowest `order` comes first."""

    order: int
    template: str
    told: Mapping[str, Any]


HEAD = -2  # the order of a panel that stands in the head of the page: the one thing to do
TERMS = -1  # the order of a panel that adds terms to the list of day and place
BESIDE = 10  # up to this order a panel stands beside that list: what can be done here
REPORT = 50  # the order of the report among the panels of a gathering
# More sections of a gathering's page: filled by this room's subjects and by the rooms above.
panels: Slot[[Gathering, Actor, datetime], Panel | None] = Slot("gatherings.panels")
# The same, for whoever has several.
panel_sets: Slot[[Gathering, Actor, datetime], Sequence[Panel]] = Slot("gatherings.panel_sets")
# The counts of a report as the door knows them, by sector and sex, without small numbers.
door_counts: Slot[[Gathering], Mapping[str, Mapping[str, int]]] = Slot("gatherings.door_counts")
# How many on its list look like another one.
door_doubles: Slot[[Gathering], int] = Slot("gatherings.door_doubles")
# The expressions of `registers_until` and `is_full`, given the way from a row to its gathering: filled by registration.
places_left: Slot[[str], Mapping[str, Any]] = Slot("gatherings.places_left")
# How many people got word of a gathering by mail, and are told when it changes: filled by whoever wrote to them.
audiences: Slot[[Gathering], int] = Slot("gatherings.audiences")

# The smallest count of people that a place tells, where it chose one: filled by a room above.
least_counts: Slot[[Jurisdiction], int] = Slot("gatherings.least_counts")


@dataclass(frozen=True)
class Host:
    """A room above to which a gathering is more: its word for it, its list, and the page on which it is changed.

    The report asks `list_fields` too; `report` takes these with the arguments of `report_gathering`, and calls it.
    Where it has a page of its own for the report, `find_report_form` gives its address.
    """

    kind: Any
    listed: Link
    edit_url: str
    list_fields: Callable[[], Mapping[str, Any]]
    report: Callable[..., Any]
    read_pdf: Callable[[], bytes | None]
    find_report_form: Callable[[], str] = str


hosts: Slot[[Gathering], Host | None] = Slot("gatherings.hosts")
# What a host adds to the text that the record cites.
annexes: Slot[[Gathering], Mapping[str, Any]] = Slot("gatherings.annexes")


@dataclass(frozen=True)
class Headcount:
    """How many people took part: by sector, and in all."""

    rows: Sequence[Attendance]
    totals: dict[str, int]

    @property
    def total(self) -> int:
        """Everybody."""
        return sum(self.totals.values())


def manages(actor: Actor, jurisdiction: int) -> bool:
    """Tell whether an actor writes the gatherings of a place: coordination or facilitation."""
    return isinstance(actor, Officer) and actor.role in MANAGERS and actor.jurisdiction_id == jurisdiction


def gatherings_of(jurisdiction: Jurisdiction, actor: Actor) -> QuerySet[Gathering]:
    """Return the gatherings of a place that an actor may see."""
    found = Gathering.objects.filter(jurisdiction=jurisdiction).select_related("jurisdiction", "convener")
    return found if manages(actor, jurisdiction.pk) else found.exclude(state=State.DRAFT)


def find_gathering(request: Request, public_id: str) -> Gathering:
    """Return the gathering of an address, if its reader may see it; else raise Http404."""
    return get_object_or_404(gatherings_of(request.jurisdiction, request.actor), public_id=public_id)


def panels_of(gathering: Gathering, actor: Actor, at: datetime) -> dict[str, list[Panel]]:
    """Return the sections that stand `before` a gathering's report, and `after` it."""
    more = [one for answer in panel_sets.ask(gathering, actor, at) for one in answer]
    found = sorted([*filter(None, panels.ask(gathering, actor, at)), *more], key=lambda one: one.order)
    return {
        "head": [one for one in found if one.order == HEAD],
        "terms": [one for one in found if one.order == TERMS],
        "beside": [one for one in found if TERMS < one.order <= BESIDE],
        "before": [one for one in found if BESIDE < one.order < REPORT],
        "after": [one for one in found if one.order >= REPORT],
    }


def count_audience(gathering: Gathering) -> int:
    """Count who is told by mail of a change, if the gathering is still to come after it."""
    return sum(audiences.ask(gathering)) if gathering.is_public and not gathering.is_reported else 0


def warn_of_mails(gathering: Gathering, at: datetime) -> list[Link]:
    """Return what a page says before a change, if people will be told of it."""
    people = count_audience(gathering) if gathering.is_coming(at) else 0
    return [Link(_say_audience(people), "")] if people else []


def describe_move(gathering: Gathering, to: When, at: datetime) -> str:
    """Return the question before a gathering gets another day; none, if nobody got word of the first."""
    if (to.on, to.precision) == (gathering.on, gathering.precision) or not (people := count_audience(gathering)):
        return ""
    days = {"old": write_period(gathering.on, gathering.precision), "new": write_period(to.on, to.precision)}
    said = _("Until now: %(old)s. New date: %(new)s.") % days
    if end_of(to.on, to.precision) < gathering.jurisdiction.day_of(at):
        return " ".join([said, _("That date has passed, so nobody will be told.")])
    return f"{said} {_say_audience(people)}"


def _say_audience(people: int) -> str:
    return ngettext(
        "%(n)s person will be told by email, with your reason.",
        "%(n)s people will be told by email, with your reason.",
        people,
    ) % {"n": f"{people:,}"}


def host_of(gathering: Gathering) -> Host | None:
    """Return the room to which a gathering is more, if there is one."""
    return next(filter(None, hosts.ask(gathering)), None)


def find_named(place: Jurisdiction, names: Sequence[str]) -> list[tuple[str, Institution | None]]:
    """Return each name with the institution of the public directory that it means, if any; one query at most."""
    known = InstitutionNames(place) if any(names) else None
    found = [(name, known.find(name) if known else None) for name in names]
    return [(name, one if one and one.is_listed else None) for name, one in found]


def find_least(place: Jurisdiction) -> int:
    """Return the smallest count of people that is told in a place."""
    return max([LEAST, *least_counts.ask(place)])


def offer_counts(gathering: Gathering) -> Mapping[str, Mapping[str, int]]:
    """Return the counts with which a report that was not written yet begins."""
    return {} if gathering.is_reported else next(filter(None, door_counts.ask(gathering)), {})


def coming_on(today: date) -> Q:
    """Say which gatherings are announced for a day, month or year that has not passed."""
    coming = Q(on__gte=today) | Q(precision=Precision.YEAR, on__year=today.year)
    coming |= Q(precision=Precision.MONTH, on__gte=today.replace(day=1))
    return coming & Q(state=State.ANNOUNCED)


def with_places(found: QuerySet[Any], through: str = "") -> QuerySet[Any]:
    """Add until when each gathering takes registrations, and whether it is full; `through` leads a row to its own."""
    for answer in places_left.ask(through):
        found = found.annotate(**answer)
    return found


def with_details(found: QuerySet[Gathering]) -> QuerySet[Gathering]:
    """Add all that its page shows, in a fixed number of queries."""
    return with_places(found).prefetch_related("attendance", "moments", "lessons__owner")


def headcount(gathering: Gathering) -> Headcount:
    """Count the participants of a gathering."""
    rows = list(gathering.attendance.all())
    return Headcount(rows, {name: sum(getattr(row, name) for row in rows) for name in COUNTS})


def lessons_of(jurisdiction: Jurisdiction) -> QuerySet[Lesson]:
    """Return what was learned in a place, the newest first."""
    found = Lesson.objects.public().filter(jurisdiction=jurisdiction)
    return found.select_related("gathering__jurisdiction", "jurisdiction", "owner", "heir")


def lessons_owed(institution: int) -> QuerySet[Lesson]:
    """Return the recommendations that an institution has to see to."""
    return (
        Lesson.objects.public()
        .open()
        .filter(Lesson.answered_by(institution_and_merged(institution)))
        .select_related("gathering", "jurisdiction")
    )


def gathering_topics(gathering: Gathering, actor: Actor) -> list[tuple[str, str]]:
    """Name what a gathering was about, with the addresses, as the rooms above tell it to an actor."""
    return [one for told in concerned.ask(gathering, actor) for one in told]


def group_by_kind(lessons: Iterable[Lesson]) -> list[tuple[Any, list[Lesson]]]:
    """Group lessons by kind, in the order of the vocabulary; kinds without any are left out."""
    found: dict[str, list[Lesson]] = {}
    for one in lessons:
        found.setdefault(one.kind, []).append(one)
    return [(LESSON_HEADINGS[LessonKind(kind)], found[kind]) for kind in LessonKind.values if kind in found]


def split_tasks(gathering: Gathering) -> tuple[list[Lesson], list[Lesson]]:
    """Return the tasks of a meeting or a dialogue (its recommendations with an owner), and the other lessons."""
    lessons = list(gathering.lessons.all())
    tasks = [one for one in lessons if one.owner_id and gathering.kind in REPORT_NAMES]
    return tasks, [one for one in lessons if one not in tasks]


def find_conveners(urns: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say which institution answers what is said about some gatherings: the one that called each."""
    prefix = record.urn("gathering", "")
    wanted = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    found = Gathering.objects.filter(public_id__in=wanted).select_related("convener") if wanted else ()
    return {one.urn: frozenset({one.answerer.current_id}) for one in found if one.convener}


def gathering_document(gathering: Gathering) -> dict[str, Any]:
    """Return the public text of a gathering: what its facts cite.

    Cancelling, and taking that back, cite none: the text of what was announced stands.
    """
    told: dict[str, Any] = {
        "type": "gathering",
        "id": gathering.urn,
        "jurisdiction": gathering.jurisdiction.urn,
        "kind": gathering.kind,
        "title": gathering.title,
        "on": json_value(gathering.on),
        "precision": gathering.precision,
        "hours": gathering.hours,
        "venue": gathering.venue,
        "url": gathering.url,
        "accessibility": gathering.accessibility,
        "purpose": gathering.purpose,
        "convener": gathering.convener.urn if gathering.convener else None,
        "state": State.ANNOUNCED if gathering.state == State.CANCELLED else gathering.state,
    }
    # Left out where empty: a text that was cited before these existed keeps its bytes.
    later = ("presence", "region", "on_implementation", "is_for_servants")
    told |= {name: said for name in later if (said := getattr(gathering, name))}
    if corrections := [one for one in gathering.changes if "cancelled_for" not in one]:
        told["corrections"] = corrections
    if gathering.is_reported:
        told |= gathering.minute | {
            "summary": gathering.summary,
            "links": gathering.addresses,
            "attendance": [
                {"sector": row.sector} | {name: getattr(row, name) for name in COUNTS}
                for row in gathering.attendance.all()
            ],
            "moments": [{"title": one.title, "text": one.text} for one in gathering.moments.all()],
            "lessons": [
                {"id": one.urn, "kind": one.kind, "text": one.text, "addressee": one.addressee}
                for one in gathering.lessons.all()
            ],
        }
    for annex in annexes.ask(gathering):
        told |= annex
    return told


def write_text(gathering: Gathering) -> tuple[str, str]:
    """Return the canonical JSON of a gathering's text, and its SHA-256 in hex."""
    return encode_document(gathering_document(gathering))


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what gatherings some urns name: the public ones."""
    prefix = record.urn("gathering", "")
    wanted = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    if not wanted:
        return {}
    public = Gathering.objects.exclude(state=State.DRAFT).filter(public_id__in=wanted).select_related("jurisdiction")
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn, is_open=True)
        for one in public
    }
