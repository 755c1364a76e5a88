"""Scheduling and releasing the lines of a calendar."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import Refused, require
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns import events, policies, queries
from tequio.outreach.campaigns.models import Bulletin
from tequio.outreach.policies import can_publish_item
from tequio.people.electoral.actions import hold_item
from tequio.record.actions import audit


@transaction.atomic
def schedule_bulletin(*, bulletin: Bulletin, is_scheduled: bool = True, actor: Actor, at: datetime) -> Bulletin:
    """Let a bulletin leave by itself on its day, or no longer. If a period will hold it, its sign-off is asked for."""
    bulletin = bulletin.lock_row()
    require(policies.can_schedule_bulletin(actor, bulletin))
    place = bulletin.jurisdiction
    if is_scheduled:
        _check_campaign(bulletin)
        if queries.foresee_stops([bulletin], place.day_of(at)):
            hold_item(item=queries.describe_bulletin(bulletin), actor=actor, at=at)
    bulletin.is_scheduled = is_scheduled
    bulletin.save()
    audit(
        events.BulletinScheduled(tenant=place.urn, subject=bulletin.urn, is_scheduled=is_scheduled), actor=actor, at=at
    )
    return bulletin


@transaction.atomic
def release_bulletin(*, bulletin: Bulletin, actor: Actor, at: datetime) -> Bulletin:
    """Send a bulletin to whoever posts it, once, and publish it if it is for everybody.

    Raises Refused before its day, and Held where an electoral period stops it.
    """
    bulletin = bulletin.lock_row()
    require(can_publish_item(actor, bulletin))
    if bulletin.released_on or (isinstance(actor, System) and not bulletin.is_scheduled):
        return bulletin
    place = bulletin.jurisdiction
    if bulletin.on > place.day_of(at):
        raise Refused(None, _("Its day has not come: schedule it, or move it to today."))
    _check_campaign(bulletin)
    bulletin.released_on, bulletin.is_scheduled = place.day_of(at), False
    bulletin.save()
    audit(events.BulletinReleased(tenant=place.urn, subject=bulletin.urn), actor=actor, at=at)
    return WORKFLOW.publish(item=bulletin, actor=actor, at=at) if bulletin.is_for_everybody else bulletin


def _check_campaign(bulletin: Bulletin) -> None:
    if not (ready := policies.has_strategy(bulletin)):
        raise Refused(None, ready.reason)
