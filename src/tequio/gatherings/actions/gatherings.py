"""When, where and what for: drafted, announced, changed, cancelled."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import models, transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import events, policies, queries
from tequio.gatherings.actions._writing import correction_event, fill_gathering, lock_gathering, note_change
from tequio.gatherings.checks import NOTED
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Presence, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


@transaction.atomic
def draft_gathering(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> Gathering:
    """Write down a gathering, private until it is announced or reported. Raises Refused without title, kind or day."""
    require(policies.can_manage_gatherings(actor, jurisdiction))
    if not values.get("on"):
        raise Refused("on", _("Write the day, or the month."))
    gathering = Gathering(jurisdiction=jurisdiction, changed_at=at)
    fill_gathering(gathering, values)
    gathering.save()
    trace = events.GatheringDrafted(
        tenant=jurisdiction.urn, subject=gathering.urn, after={"title": gathering.title, "on": gathering.on.isoformat()}
    )
    audit(trace, actor=actor, at=at)
    return gathering


@transaction.atomic
def change_gathering(
    *,
    gathering: Gathering,
    values: Mapping[str, Any],
    revision: int,
    reason: str = "",
    before: dict[str, Any] | None = None,
    actor: Actor,
    at: datetime,
) -> Gathering:
    """Change when, where or what for; once it is public, with a reason that is published.

    A reason alone changes nothing. Raises Refused if somebody else saved since `revision`, or without the reason.
    A host that has just changed its annex gives the text as it was `before`.
    """
    gathering = lock_gathering(gathering, revision)
    require(policies.can_edit_gathering(actor, gathering))
    if values.get("kind", gathering.kind) != gathering.kind and queries.host_of(gathering):
        raise Refused("kind", _("It has the programme of a workshop, so its kind stays."))
    before = before or queries.gathering_document(gathering)
    fill_gathering(gathering, values)
    if queries.gathering_document(gathering) == before:
        return gathering
    if gathering.is_reported and gathering.on > gathering.jurisdiction.day_of(at):
        raise Refused("on", _("An event with a report has already taken place: its date cannot be in the future."))
    if gathering.state == State.ANNOUNCED:
        _check_place(gathering)
    if gathering.is_public:
        has_moved = (before["on"], before["precision"]) != (gathering.on.isoformat(), gathering.precision)
        was = {"was": before["on"], "precision": before["precision"]} if has_moved else {}
        note_change(gathering, reason, at, **was)
    gathering.revision += 1
    gathering.changed_at = at
    gathering.save()
    gathering.lessons.update(said_on=gathering.on)
    if gathering.is_public:
        record(correction_event(gathering, gathering.reason), actor=actor, at=at)
    else:
        place = gathering.jurisdiction.urn
        after = queries.gathering_document(gathering)
        trace = events.GatheringDrafted(tenant=place, subject=gathering.urn, before=before, after=after)
        audit(trace, actor=actor, at=at)
    return gathering


@transaction.atomic
def delete_gathering(*, gathering: Gathering, actor: Actor, at: datetime) -> None:
    """Delete a gathering that was never public. Raises Refused while a commitment's page tells that it was about it."""
    gathering = lock_gathering(gathering, None)
    require(policies.can_delete_gathering(actor, gathering))
    place, urn = gathering.jurisdiction.urn, gathering.urn
    try:
        with transaction.atomic():
            gathering.delete()
    except models.ProtectedError:
        raise Refused(None, NOTED) from None
    trace = events.GatheringDeleted(tenant=place, subject=urn, before={"title": gathering.title})
    audit(trace, actor=actor, at=at)


@transaction.atomic
def announce_gathering(*, gathering: Gathering, actor: Actor, at: datetime) -> Gathering:
    """Make public when, where and what for. Raises Refused without a place or an address to take part from afar."""
    gathering = lock_gathering(gathering, None)
    require(policies.can_announce_gathering(actor, gathering))
    _check_place(gathering)
    gathering.state = State.ANNOUNCED
    gathering.changed_at = at
    gathering.save()
    fact = events.GatheringAnnounced(
        tenant=gathering.jurisdiction.urn,
        subject=gathering.urn,
        kind=gathering.kind,
        on=gathering.on,
        text=queries.write_text(gathering)[1],
    )
    record(fact, actor=actor, at=at)
    return gathering


@transaction.atomic
def cancel_gathering(*, gathering: Gathering, reason: str, actor: Actor, at: datetime) -> Gathering:
    """Say that an announced gathering does not take place, and why."""
    gathering = lock_gathering(gathering, None)
    require(policies.can_cancel_gathering(actor, gathering))
    gathering.reason = take_reason(reason)
    gathering.state = State.CANCELLED
    gathering.changed_at = at
    gathering.save()
    fact = events.GatheringCancelled(
        tenant=gathering.jurisdiction.urn, subject=gathering.urn, on=gathering.on, why=hash_text(gathering.reason)
    )
    record(fact, actor=actor, at=at)
    return gathering


@transaction.atomic
def restore_gathering(*, gathering: Gathering, reason: str, actor: Actor, at: datetime) -> Gathering:
    """Take back a cancellation, and say why. Its page goes on saying that it was cancelled."""
    gathering = lock_gathering(gathering, None)
    require(policies.can_restore_gathering(actor, gathering))
    note_change(gathering, reason, at, cancelled_for=gathering.reason)
    gathering.state = State.ANNOUNCED
    gathering.revision += 2  # calendars counted the cancellation as one
    gathering.changed_at = at
    gathering.save()
    fact = events.GatheringRestored(
        tenant=gathering.jurisdiction.urn, subject=gathering.urn, on=gathering.on, why=hash_text(gathering.reason)
    )
    record(fact, actor=actor, at=at)
    return gathering


def _check_place(gathering: Gathering) -> None:
    if not (gathering.venue or gathering.url):
        raise Refused("venue", _("Say where it is, or give the link for taking part remotely."))
    if gathering.presence in (Presence.REMOTE, Presence.BOTH) and not gathering.url:
        raise Refused("url", _("Give the link for taking part remotely."))
    if gathering.presence in (Presence.IN_PERSON, Presence.BOTH) and not gathering.venue:
        raise Refused("venue", _("Say where people take part in person."))
