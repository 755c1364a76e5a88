"""Every change of turns and of contact points."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from itertools import count, cycle
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum import queries as bodies
from tequio.forum.models import Body, Seat
from tequio.forum.policies import can_change_body
from tequio.forum.rotation import events, policies, queries
from tequio.forum.rotation.models import ContactPoint, Rotation, Turn
from tequio.forum.rotation.vocab import DEFAULT_MONTHS, MOST_MONTHS, MOST_TURNS, Reach
from tequio.kit import month
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.row import has_changes
from tequio.kit.text import split_points, tidy
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.record.actions import audit, record

_DAY = timedelta(days=1)
_TELEPHONE = re.compile(r"(?:\D*\d){7}")


@transaction.atomic
def plan_rotation(
    *,
    body: Body,
    seats: Sequence[Seat],
    starts_on: date,
    ends_on: date,
    months: int = DEFAULT_MONTHS,
    duties: str = "",
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Rotation:
    """Let some seats coordinate in turns, in their order, between two days; public at once.

    What was planned before the first day stays, and the rest gives way: that needs a reason, which is published.
    """
    body = lock_row(Body.objects, body.pk)
    require(can_change_body(actor, body))
    _check_plan(body, seats, starts_on, ends_on, months)
    rotation, is_new = Rotation.objects.get_or_create(body=body, defaults={"changed_at": at})
    before = queries.rotation_document(rotation)
    rotation.months, rotation.duties = months, "\n".join(split_points(duties))
    rotation.turns.filter(starts_on__gte=starts_on).delete()
    rotation.turns.filter(ends_on__gte=starts_on).update(ends_on=starts_on - _DAY)
    lines = zip(count(rotation.turns.count() + 1), cycle(seats), _cut_turns(starts_on, ends_on, months))
    Turn.objects.bulk_create(
        Turn(rotation=rotation, number=number, seat=seat, starts_on=first, ends_on=last)
        for number, seat, (first, last) in lines
    )
    if queries.rotation_document(rotation) == before:
        return rotation
    if not is_new:
        _check_revision(rotation, revision)
        rotation.reason = take_reason(reason)
    record(events.RotationPlanned(**_save_rotation(rotation, at)), actor=actor, at=at)
    return rotation


@transaction.atomic
def hand_over(
    *, body: Body, on: date, reason: str, revision: int | None = None, actor: Actor, at: datetime
) -> Rotation:
    """End the present turn early: the next begins on a day and ends when it was going to. The reason is published."""
    body = lock_row(Body.objects, body.pk)
    require(can_change_body(actor, body))
    rotation = Rotation.objects.get(body=body)
    _check_revision(rotation, revision)
    helm = queries.find_helm(rotation, body.jurisdiction.day_of(at))
    if helm.now is None or helm.next is None or not helm.has_relief:
        raise Refused(None, _("There is no turn to hand over, or none after it: plan the turns again."))
    if not helm.now.starts_on < on <= helm.now.ends_on:
        raise Refused("on", _("Choose a day of the present turn, after its first."))
    rotation.reason = take_reason(reason)
    Turn.objects.filter(pk=helm.now.pk).update(ends_on=on - _DAY)
    Turn.objects.filter(pk=helm.next.pk).update(starts_on=on)
    record(events.CoordinationHandedOver(**_save_rotation(rotation, at), on=on), actor=actor, at=at)
    return rotation


@transaction.atomic
def pass_on_turns(*, seat: Seat, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Give what is left of the turns of a seat that passed on to its successor's; the days gone by stay its own."""
    body = lock_row(Body.objects, seat.body_id)
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    heir, last = seat.passed_to, seat.ends_on
    if not (heir and last and seat.turns.filter(ends_on__gt=last).exists()):
        return
    rotation = Rotation.objects.get(body=body)
    seat.turns.filter(starts_on__gt=last).update(seat=heir)
    if running := seat.turns.filter(ends_on__gt=last).first():
        for later in rotation.turns.filter(number__gt=running.number).order_by("-number"):
            Turn.objects.filter(pk=later.pk).update(number=later.number + 1)
        rotation.turns.create(number=running.number + 1, seat=heir, starts_on=last + _DAY, ends_on=running.ends_on)
        Turn.objects.filter(pk=running.pk).update(ends_on=last)
    rotation.reason = bequest.reason
    fact = events.TurnsPassedOn(**_save_rotation(rotation, at), thing=rotation.urn, **bequest.cited)
    record(fact, actor=actor, at=at)


@transaction.atomic
def save_contact_point(
    *, seat: Seat, values: Mapping[str, Any], point: ContactPoint | None = None, actor: Actor, at: datetime
) -> ContactPoint:
    """Name a contact point of a seat, or change one.

    `values` has role, channel and value, and may have starts_on (else today), ends_on and is_public.
    """
    require(policies.can_name_contact(actor, seat))
    place = seat.body.jurisdiction
    point = lock_row(seat.contact_points, point.pk) if point else ContactPoint(seat=seat)
    point.role, point.channel, point.value = tidy(values["role"]), values["channel"], tidy(values["value"])
    point.starts_on, point.ends_on = values.get("starts_on") or place.day_of(at), values.get("ends_on")
    point.is_public = bool(values.get("is_public"))
    _check_contact(point)
    if not has_changes(point):
        return point
    point.save()
    after = {"seat": seat.urn, "is_public": point.is_public}
    audit(events.ContactPointSaved(tenant=place.urn, subject=seat.body.urn, after=after), actor=actor, at=at)
    return point


@transaction.atomic
def erase_contact_point(*, point: ContactPoint, actor: Actor, at: datetime) -> None:
    """Erase a contact point; nothing keeps a copy."""
    seat = point.seat
    require(policies.can_name_contact(actor, seat))
    point.delete()
    trace = events.ContactPointErased(
        tenant=seat.body.jurisdiction.urn, subject=seat.body.urn, before={"seat": seat.urn}
    )
    audit(trace, actor=actor, at=at)


def _cut_turns(starts_on: date, ends_on: date, months: int) -> Iterator[tuple[date, date]]:
    """Yield the first and last day of each turn, each counted from the very first: a 31st comes back after February."""
    first = starts_on
    for passed in count(months, months):
        year, index = divmod(starts_on.year * 12 + starts_on.month - 1 + passed, 12)
        if (year, index + 1) > (ends_on.year, ends_on.month):
            break
        following = date(year, index + 1, min(starts_on.day, month.last_day(year, index + 1).day))
        if following > ends_on:
            break
        yield first, following - _DAY
        first = following
    yield first, ends_on


def _check_plan(body: Body, seats: Sequence[Seat], starts_on: date, ends_on: date, months: int) -> None:
    if not body.is_public:
        raise Refused(None, _("Publish the body first."))
    if not 1 <= months <= MOST_MONTHS:
        raise Refused("months", _("A turn lasts between 1 and %(most)s months.") % {"most": MOST_MONTHS})
    if not date.min < starts_on <= ends_on:
        raise Refused("ends_on", _("The last day cannot be before the first."))
    if month.months_between(starts_on, ends_on) > months * MOST_TURNS:
        raise Refused("ends_on", _("Plan at most %(most)s turns at once: look at the years.") % {"most": MOST_TURNS})
    chosen = {one.pk for one in seats}
    if len(chosen) < 2 or len(chosen) < len(seats):
        raise Refused("seats", _("Choose at least two seats, each once."))
    if bodies.seats_on(body, starts_on).filter(pk__in=chosen).count() < len(chosen):
        raise Refused("seats", _("Choose seats that this body has on the first day."))


def _check_revision(rotation: Rotation, revision: int | None) -> None:
    if revision not in (None, rotation.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))


def _save_rotation(rotation: Rotation, at: datetime) -> dict[str, Any]:
    """Save a change of the calendar, and return what its fact says."""
    rotation.revision, rotation.changed_at = rotation.revision + 1, at
    rotation.save()
    text = encode_document(queries.rotation_document(rotation))[1]
    return {"tenant": rotation.body.jurisdiction.urn, "subject": rotation.urn, "body": rotation.body.urn, "text": text}


def _check_contact(point: ContactPoint) -> None:
    for name in ("role", "value"):
        if not getattr(point, name):
            raise Refused(name, _("Write something here."))
    if point.channel not in Reach.values:
        raise Refused("channel", _("Choose a kind from the list."))
    if point.channel == Reach.PHONE and not _TELEPHONE.match(point.value):
        raise Refused("value", _("A telephone has at least seven digits."))
    if point.channel == Reach.EMAIL:
        try:
            validate_email(point.value)
        except ValidationError as error:
            raise Refused("value", error.messages[0]) from None
    if point.ends_on and point.ends_on < point.starts_on:
        raise Refused("ends_on", _("The last day cannot be before the first."))
