"""What every change of a partnership begins and ends with."""

from __future__ import annotations

from datetime import datetime

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.observatory.witnessing import queries
from tequio.observatory.witnessing.events import PartnershipChanged
from tequio.observatory.witnessing.models import Partnership
from tequio.record.actions import audit
from tequio.record.queries import urn


def hold_partnership(partnership: Partnership) -> Partnership:
    """Read it anew, and keep every other process and machine from it until the transaction ends."""
    return lock_row(Partnership.objects, partnership.pk)


def save_change(row: Partnership, actor: Actor, at: datetime) -> None:
    """Keep it, and who changed it."""
    row.save()
    place = queries.first_place()
    named = place.urn if place else urn("log", "1")
    trace = PartnershipChanged(tenant=named, subject=named, site=row.address, stage=row.stage, conduct=row.conduct)
    audit(trace, actor=actor, at=at)
