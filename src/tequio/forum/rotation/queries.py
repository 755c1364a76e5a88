"""Reads of turns and of contact points."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet, Subquery

from tequio.forum import queries as bodies
from tequio.forum.models import Body, Seat
from tequio.forum.rotation.models import ContactPoint, Rotation, Turn
from tequio.kit.actor import Actor
from tequio.kit.event import json_value
from tequio.people.queries import Officer, institution_and_merged
from tequio.record import queries as record
from tequio.record.queries import Resolved


@dataclass(frozen=True)
class Helm:
    """Who coordinates on a day and who is next, where anybody is."""

    now: Turn | None
    next: Turn | None

    @property
    def has_relief(self) -> bool:
        """Whether a turn runs, and the next one follows it directly."""
        return bool(self.now and self.next and self.next.number == self.now.number + 1)


@dataclass(frozen=True)
class Member:
    """An institution of a body, by its first seat, with its contact points; a seat of none stands for itself."""

    seat: Seat
    points: Sequence[ContactPoint]
    is_lacking: bool


def rotations() -> QuerySet[Rotation]:
    """Return every rotation with its turns; all are public."""
    turns = Turn.objects.select_related("seat__institution__merged_into")
    return Rotation.objects.select_related("body__jurisdiction").prefetch_related(Prefetch("turns", turns))


def find_helm(rotation: Rotation, day: date) -> Helm:
    """Say whose turn it is on a day, and whose comes next; a seat that has ended has none."""
    turns = [one for one in rotation.turns.all() if max(day, one.starts_on) <= (one.seat.ends_on or date.max)]
    now = next((one for one in turns if one.starts_on <= day <= one.ends_on), None)
    return Helm(now, next((one for one in turns if one.starts_on > day), None))


def coordinated_by(officer: Officer, day: date) -> Q:
    """Return the condition for the bodies in which it is the turn of an officer's institution, while its seat lasts."""
    ours = institution_and_merged(officer.institution_id)
    turns = Turn.objects.filter(seat__institution__in=ours, starts_on__lte=day, ends_on__gte=day)
    return Q(pk__in=turns.exclude(seat__starts_on__gt=day).exclude(seat__ends_on__lt=day).values("seat__body"))


def describe_turns(rotation: Rotation) -> list[dict[str, str]]:
    """Return the turns as programs read them."""
    return [
        {"seat": one.seat.urn, "starts_on": json_value(one.starts_on), "ends_on": json_value(one.ends_on)}
        for one in rotation.turns.all()
    ]


def rotation_document(rotation: Rotation) -> dict[str, Any]:
    """Return the public text of a rotation: what its facts cite."""
    return {
        "type": "rotation",
        "id": rotation.urn,
        "body": rotation.body.urn,
        "months": rotation.months,
        "duties": rotation.duties.splitlines(),
        "turns": describe_turns(rotation),
        "reason": rotation.reason,
    }


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what rotations some urns name."""
    prefix = record.urn("rotation", "")
    wanted = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    found = Rotation.objects.filter(public_id__in=wanted).select_related("body__jurisdiction") if wanted else ()
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.body.jurisdiction.urn, subject=one.urn)
        for one in found
    }


def speaks_for(actor: Actor, seat: Seat) -> bool:
    """Tell whether an actor is an office of a seat's institution; needs that at hand."""
    return isinstance(actor, Officer) and bool(seat.institution and seat.institution.current_id == actor.institution_id)


def list_members(body: Body, day: date) -> list[Member]:
    """Return the institutions of a body on a day with all their contact points, private ones too; two queries."""
    seats = bodies.seats_on(body, day).select_related("institution__merged_into").prefetch_related("contact_points")
    grouped: dict[Any, list[Seat]] = {}
    for seat in seats:
        grouped.setdefault(seat.institution.current_id if seat.institution else seat.public_id, []).append(seat)
    named = [(same[0], [one for seat in same for one in seat.contact_points.all()]) for same in grouped.values()]
    return [Member(seat, points, not any(one.serves_on(day) for one in points)) for seat, points in named]


def keep_public(members: Sequence[Member], day: date) -> list[Member]:
    """Return the same for everybody: only with the contact points that were published, while they serve."""
    return [
        Member(one.seat, [point for point in one.points if point.is_public and point.serves_on(day)], one.is_lacking)
        for one in members
    ]


def seats_owing(institution: int, day: date) -> QuerySet[Any]:
    """Return the seats of an institution in public bodies, each with what its desk needs to know; one query.

    `turn_ends` is the last day of its turn, if it has one now; `turn_starts` the first of its next one; `is_followed`
    that some turn of the body is still to come. `has_contact`: its institution has one; `uses_contacts`: anybody has.
    """
    ours, turns = institution_and_merged(institution), Turn.objects.filter(seat=OuterRef("pk"))
    points = ContactPoint.objects.filter(seat__body=OuterRef("body"))
    is_current = (Q(starts_on=None) | Q(starts_on__lte=day)) & (Q(ends_on=None) | Q(ends_on__gte=day))
    found = Seat.objects.filter(is_current, institution__in=ours, body__is_public=True)
    return found.select_related("body__jurisdiction", "body__rotation").annotate(
        turn_ends=Subquery(turns.filter(starts_on__lte=day, ends_on__gte=day).values("ends_on")[:1]),
        turn_starts=Subquery(turns.filter(starts_on__gt=day).values("starts_on")[:1]),
        is_followed=Exists(Turn.objects.filter(rotation__body=OuterRef("body"), starts_on__gt=day)),
        has_contact=Exists(points.filter(is_current, seat__institution__in=ours)),
        uses_contacts=Exists(points),
    )
