"""Workshops and their programmes. They are announced, cancelled and deleted as any gathering is."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.gatherings import actions as gatherings
from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.vocab import Kind
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit
from tequio.training import events
from tequio.training.models import Workshop

COLUMNS = ("activity", "stage", "audience", "starts", "minutes", "facilitator", "university", "is_outreach")


@transaction.atomic
def draft_workshop(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> Workshop:
    """Write down a workshop, private until it is announced or reported."""
    require(can_manage_gatherings(actor, jurisdiction))
    said = {**values, "kind": Kind.WORKSHOP}
    met = gatherings.draft_gathering(jurisdiction=jurisdiction, values=said, actor=actor, at=at)
    own = {name: values[name] for name in COLUMNS if name in values}
    workshop = Workshop.objects.create(gathering=met, public_id=met.public_id, **own)
    audit(events.WorkshopWritten(tenant=jurisdiction.urn, subject=met.urn), actor=actor, at=at)
    return workshop
