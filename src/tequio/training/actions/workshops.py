"""Workshops and their programmes. They are announced, cancelled and deleted as any gathering is."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import actions as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_edit_gathering, can_manage_gatherings
from tequio.gatherings.queries import gathering_document
from tequio.gatherings.vocab import Kind
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.record.actions import audit
from tequio.tracking.evaluations import actions as occasions
from tequio.training import events
from tequio.training.models import Segment, Workshop
from tequio.training.queries import copiers, workshop_of
from tequio.training.queries.workshops import commitments_served, say_duration, tell_time
from tequio.training.vocab import COLUMNS, MOST_HOURS, MOST_SEGMENTS, SEGMENT, Activity


@transaction.atomic
def draft_workshop(
    *, jurisdiction: Jurisdiction, values: Mapping[str, Any], like: Workshop | None = None, actor: Actor, at: datetime
) -> Workshop:
    """Write down a workshop, private until it is announced or reported.

    `values` has what a gathering has, `vocab.COLUMNS`, and the commitment that it serves. Of a workshop that it is
    `like`, it takes the programme, the public materials and the data cards: nothing of those who came.
    """
    require(can_manage_gatherings(actor, jurisdiction))
    workshop = Workshop()
    said = _fill_workshop(workshop, jurisdiction, values)
    met = gatherings.WORKFLOW.draft(jurisdiction=jurisdiction, values=said, actor=actor, at=at)
    workshop.gathering, workshop.public_id = met, met.public_id
    workshop.save()
    if like:
        _copy_contents(workshop, like, actor, at)
    if values.get("commitment"):
        _serve_commitment(met, values["commitment"], actor, at)
    audit(events.WorkshopWritten(tenant=jurisdiction.urn, subject=met.urn), actor=actor, at=at)
    return workshop


@transaction.atomic
def change_workshop(
    *, gathering: Gathering, values: Mapping[str, Any], revision: int, reason: str = "", actor: Actor, at: datetime
) -> Workshop:
    """Change a workshop, or make one of a plain gathering; once it is public, with a reason."""
    met = lock_row(Gathering.objects, gathering.pk)
    require(can_edit_gathering(actor, met))
    before = gathering_document(met)
    workshop = workshop_of(met) or Workshop(gathering=met, public_id=met.public_id)
    said = _fill_workshop(workshop, met.jurisdiction, values)
    workshop.save()
    _check_length(workshop)
    workshop.gathering = gatherings.WORKFLOW.change(
        item=met, values=said, revision=revision, reason=reason, before=before, actor=actor, at=at
    )
    if "commitment" in values:
        _serve_commitment(met, values["commitment"], actor, at)
    audit(events.WorkshopWritten(tenant=met.jurisdiction.urn, subject=met.urn), actor=actor, at=at)
    return workshop


@transaction.atomic
def save_programme(
    *,
    workshop: Workshop,
    rows: Sequence[Mapping[str, Any]],
    revision: int,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Workshop:
    """Write the programme anew, in the order of its rows; once it is public, with a reason."""
    met = lock_row(Gathering.objects, workshop.gathering_id)
    require(can_edit_gathering(actor, met))
    if len(rows) > MOST_SEGMENTS:
        raise Refused(None, _("A programme has at most %(most)s parts.") % {"most": MOST_SEGMENTS})
    before, held = gathering_document(met), met.workshop
    held.segments.all().delete()
    Segment.objects.bulk_create(_make_segment(held, order, row) for order, row in enumerate(rows, start=1))
    _check_length(held)
    held.gathering = gatherings.WORKFLOW.change(
        item=met, values={}, revision=revision, reason=reason, before=before, actor=actor, at=at
    )
    audit(events.WorkshopWritten(tenant=met.jurisdiction.urn, subject=met.urn), actor=actor, at=at)
    return held


def _fill_workshop(workshop: Workshop, place: Jurisdiction, values: Mapping[str, Any]) -> dict[str, Any]:
    """Give a workshop its words, and return those of its gathering."""
    had_time, had_stage = workshop.starts is not None, workshop.stage_id
    for name in values.keys() & COLUMNS:
        setattr(workshop, name, tidy(values[name]) if isinstance(values[name], str) else values[name])
    if workshop.activity not in Activity.values:
        raise Refused("activity", _("Choose what it is."))
    if not workshop.audience:
        raise Refused("audience", _("Write something here."))
    if not 0 < (workshop.minutes or 0) <= MOST_HOURS * 60:
        raise Refused(
            "duration", _("Say how long it lasts: more than 0 hours, %(most)s at most.") % {"most": MOST_HOURS}
        )
    cycle = workshop.stage.cycle if workshop.stage and workshop.stage.pk != had_stage else None
    if cycle and (cycle.jurisdiction_id != place.pk or cycle.is_withdrawn):
        raise Refused("stage", _("Choose one of this government's cycles."))
    hours = {"hours": _write_hours(workshop)} if had_time or workshop.starts else {}
    return {**values, **hours, "kind": Kind.WORKSHOP}


def _copy_contents(workshop: Workshop, like: Workshop, actor: Actor, at: datetime) -> None:
    if like.gathering.jurisdiction_id != workshop.gathering.jurisdiction_id:
        raise Refused(None, _("Choose one of the options."))
    Segment.objects.bulk_create(Segment(workshop=workshop, **row) for row in like.segments.values("order", *SEGMENT))
    _check_length(workshop)
    copiers.ask(workshop, like, actor, at)


def _write_hours(workshop: Workshop) -> str:
    start, end = tell_time(workshop.starts), tell_time(workshop.starts, workshop.minutes)
    with translation.override(settings.LANGUAGE_CODE):
        return _("%(begins)s to %(ends)s") % {"begins": start, "ends": end} if end else start


def _make_segment(workshop: Workshop, order: int, row: Mapping[str, Any]) -> Segment:
    said = {name: tidy(row.get(name, "")) for name in ("title", "role", "organisation", "sector")}
    if not said["title"]:
        raise Refused(None, _("Write a title."))
    if (said["role"] or said["organisation"] or said["sector"]) and said["sector"] not in Sector.values:
        raise Refused(None, _("Choose the sector of whoever speaks in “%(title)s”.") % said)
    return Segment(workshop=workshop, order=order, minutes=row.get("minutes"), **said)


def _check_length(workshop: Workshop) -> None:
    if (planned := sum(one.minutes or 0 for one in workshop.segments.all())) > workshop.minutes:
        said = _("The programme takes %(planned)s and the workshop lasts %(lasts)s. Change one of the two.")
        raise Refused("duration", said % {"planned": say_duration(planned), "lasts": say_duration(workshop.minutes)})


def _serve_commitment(met: Gathering, commitment: Commitment | None, actor: Actor, at: datetime) -> None:
    """Replace the first commitment that it is about; more are linked on their own pages, and stay."""
    served = list(commitments_served(met))
    if served and served[0] != commitment:
        occasions.unlink_gathering(commitment=served[0], gathering=met, actor=actor, at=at)
    if commitment and commitment not in served:
        occasions.link_gathering(commitment=commitment, gathering=met, actor=actor, at=at)
