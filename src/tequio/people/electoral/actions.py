"""Every change of electoral periods, and of what they hold."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.jobs.actions import wake_postponed
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.electoral import events, policies, queries
from tequio.people.electoral.models import ElectoralPeriod, HeldItem
from tequio.people.electoral.queries import Outgoing
from tequio.people.electoral.vocab import KEEP_WORDS, MOST_DAYS, Audience, Channel, Clearance, Ground
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_sweep_directories
from tequio.people.queries import Officer
from tequio.record.actions import audit, record

_STALE = _("Somebody else saved this meanwhile: look at it again before you save.")


@transaction.atomic
def enter_period(
    *, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime
) -> ElectoralPeriod:
    """Publish a period. `values` has name, starts_on, ends_on and basis, and may have channels and audiences."""
    require(policies.can_keep_periods(actor, jurisdiction))
    period = ElectoralPeriod(jurisdiction=jurisdiction)
    _fill_period(period, values)
    period.save()
    record(events.PeriodEntered(**_tell_terms(period)), actor=actor, at=at)
    return period


@transaction.atomic
def correct_period(
    *,
    period: ElectoralPeriod,
    values: Mapping[str, Any],
    reason: str,
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> ElectoralPeriod:
    """Correct, lengthen or shorten a period, with a reason that is published. A reason alone changes nothing."""
    period = lock_row(queries.periods(), period.pk)
    require(policies.can_change_period(actor, period))
    before, change = _tell_terms(period), _describe_change(period, reason, at)
    _fill_period(period, values)
    if _tell_terms(period) == before:
        return period
    if revision not in (None, len(period.changes)):
        raise Refused(None, _STALE)
    period.changes.append(change)
    period.save()
    wake_postponed()
    record(events.PeriodCorrected(**_tell_terms(period), why=hash_text(change["reason"])), actor=actor, at=at)
    return period


@transaction.atomic
def cancel_period(*, period: ElectoralPeriod, reason: str, actor: Actor, at: datetime) -> ElectoralPeriod:
    """Cancel a period, with a reason that is published; the mails that it held leave."""
    period = lock_row(queries.periods(), period.pk)
    require(policies.can_change_period(actor, period))
    period.changes.append(change := _describe_change(period, reason, at))
    period.is_cancelled = True
    period.save()
    wake_postponed()
    record(events.PeriodCancelled(**_name_chain(period), why=hash_text(change["reason"])), actor=actor, at=at)
    return period


@transaction.atomic
def hold_item(*, item: Outgoing, actor: Actor, at: datetime) -> list[HeldItem]:
    """List something for the legal office, once for each period that stops it, and return those lines."""
    require(policies.can_hold_item(actor, item.place))
    today = item.place.day_of(at)
    if not (stops := queries.find_stops([item], today).get(item.subject)):
        return []
    said = {name: getattr(item, name) for name in ("title", "words", "url", "channel", "audience", "on")}
    said |= {"jurisdiction": item.place, "held_on": today, "institution_id": item.institution}
    if isinstance(actor, Officer):
        said |= {"account": actor.user, "institution_id": actor.institution_id}
    found = [
        HeldItem.objects.get_or_create(said, period=one, subject=item.subject, digest=item.digest) for one in stops
    ]
    lines = [line for line, _is_new in found]
    if not any(is_new for _line, is_new in found):
        return lines
    audit(events.ItemHeld(tenant=item.place.urn, subject=item.subject), actor=actor, at=at)
    return lines


@transaction.atomic
def sign_off(*, held: HeldItem, ground: str, reason: str, actor: Actor, at: datetime) -> HeldItem:
    """Let some words go out in one period, with a reason that is published; their mails leave."""
    held = _lock_held(held)
    require(policies.can_decide_item(actor, held, at))
    if held.state == Clearance.SIGNED:
        raise Refused(None, _STALE)
    if ground not in Ground.values:
        raise Refused("ground", _("Choose why it may go out."))
    held.ground = ground
    why = _keep_decision(held, Clearance.SIGNED, reason, actor, at)
    wake_postponed()
    fact = events.SignOffGiven(**_name_chain(held), period=held.period.urn, digest=held.digest, ground=ground, why=why)
    record(fact, actor=actor, at=at)
    return held


@transaction.atomic
def refuse_sign_off(*, held: HeldItem, reason: str, actor: Actor, at: datetime) -> HeldItem:
    """Say, to whoever wanted to send it out, why something stays held."""
    held = _lock_held(held)
    require(policies.can_decide_item(actor, held, at))
    if held.state != Clearance.WAITING:
        raise Refused(None, _STALE)
    _keep_decision(held, Clearance.REFUSED, reason, actor, at)
    audit(events.SignOffRefused(**_name_chain(held)), actor=actor, at=at)
    return held


@transaction.atomic
def withdraw_sign_off(*, held: HeldItem, reason: str, actor: Actor, at: datetime) -> HeldItem:
    """Take a sign-off back, with a reason that is published: what has not left yet is held again."""
    held = _lock_held(held)
    require(policies.can_decide_item(actor, held, at))
    if held.state != Clearance.SIGNED:
        raise Refused(None, _STALE)
    why = _keep_decision(held, Clearance.WITHDRAWN, reason, actor, at)
    record(events.SignOffWithdrawn(**_name_chain(held), why=why), actor=actor, at=at)
    return held


@transaction.atomic
def erase_held_words(*, jurisdiction: Jurisdiction, actor: Actor, at: datetime) -> None:
    """Erase the words and the account of what was held, a year after its period. Titles and decisions stay."""
    require(can_sweep_directories(actor))
    old = jurisdiction.held_items.filter(period__ends_on__lt=jurisdiction.day_of(at) - KEEP_WORDS)
    if not old.exclude(words=[], account=None).update(words=[], account=None):
        return
    audit(events.HeldWordsErased(tenant=jurisdiction.urn, subject=jurisdiction.urn), actor=actor, at=at)


def _fill_period(period: ElectoralPeriod, values: Mapping[str, Any]) -> None:
    for name in ("name", "basis"):
        setattr(period, name, tidy(values.get(name, getattr(period, name))))
        if not getattr(period, name):
            raise Refused(name, _("Write something here."))
    period.starts_on, period.ends_on = values.get("starts_on", period.starts_on), values.get("ends_on", period.ends_on)
    if not 0 <= (period.ends_on - period.starts_on).days < MOST_DAYS:
        raise Refused("ends_on", _("A period lasts from 1 to %(most)s days: check both dates.") % {"most": MOST_DAYS})
    period.channels = [one for one in Channel.values if one in values.get("channels", period.channels)]
    period.audiences = [one for one in Audience.values if one in values.get("audiences", period.audiences)]
    alike = {name: getattr(period, name) for name in ("jurisdiction", "name", "starts_on", "ends_on", "is_cancelled")}
    if ElectoralPeriod.objects.filter(**alike).exclude(pk=period.pk).exists():
        raise Refused("name", _("This period was entered already."))


def _name_chain(row: ElectoralPeriod | HeldItem) -> dict[str, Any]:
    return {"tenant": row.jurisdiction.urn, "subject": row.urn}


def _tell_terms(period: ElectoralPeriod) -> dict[str, Any]:
    return _name_chain(period) | {
        "starts_on": period.starts_on,
        "ends_on": period.ends_on,
        "channels": tuple(period.channels),
        "audiences": tuple(period.audiences),
        "called": hash_text(period.name),
        "basis": hash_text(period.basis),
    }


def _describe_change(period: ElectoralPeriod, reason: str, at: datetime) -> dict[str, str]:
    days = {"on": period.jurisdiction.day_of(at), "starts_on": period.starts_on, "ends_on": period.ends_on}
    return {**json_value(days), "reason": take_reason(reason)}


def _lock_held(held: HeldItem) -> HeldItem:
    return lock_row(queries.held_items(), held.pk)


def _keep_decision(held: HeldItem, state: str, reason: str, actor: Any, at: datetime) -> str:
    """Save what an officer decided, and return the SHA-256 of her reason."""
    if held.office:
        was = {"state": held.state, "reason": held.reason, "office": held.office.full_title, "on": held.decided_on}
        held.earlier.append(json_value(was))
    held.state, held.reason = state, take_reason(reason)
    held.office, held.decided_on = actor.office, held.jurisdiction.day_of(at)
    held.save()
    return hash_text(held.reason)
