"""Absences: justified, or noticed to their seat (R080)."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum.ledger import events, queries
from tequio.forum.ledger.models import AbsenceNotice, Justification
from tequio.forum.models import Seat
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions.models import Session
from tequio.jobs.actions import queue_letter
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import record
from tequio.web.letters import write_letter


@transaction.atomic
def justify_absence(*, session: Session, seat: Seat, reason: str, actor: Actor, at: datetime) -> None:
    """Publish why a seat missed a session: that absence leads to no notice. The same again changes nothing."""
    require(can_keep_body(actor, seat.body))
    reason = take_reason(reason)
    mark = next((one for one in _lock_roll(seat).marks if one.session == session), None)
    if mark is None or not mark.is_missed:
        raise Refused(None, _("This member did not miss that session."))
    if mark.reason == reason:
        return
    Justification.objects.update_or_create(session=session, seat=seat, defaults={"reason": reason})
    record(events.AbsenceJustified(**_name_absence(session, seat), why=hash_text(reason)), actor=actor, at=at)


@transaction.atomic
def withdraw_justification(*, session: Session, seat: Seat, actor: Actor, at: datetime) -> None:
    """Take back a justification, with its words. Twice changes nothing."""
    require(can_keep_body(actor, seat.body))
    if not Justification.objects.filter(session=session, seat=seat).delete()[0]:
        return
    record(events.JustificationWithdrawn(**_name_absence(session, seat)), actor=actor, at=at)


@transaction.atomic
def notice_absences(*, seat: Seat, actor: Actor, at: datetime) -> None:
    """Write to a seat that has missed as many sessions in a row as its body allows; once for each such run."""
    require(can_keep_body(actor, seat.body))
    roll, place = _lock_roll(seat), seat.body.jurisdiction
    if not roll.is_owed_notice:
        return
    session, addresses = roll.run[0].session, queries.find_addresses(seat, at)
    AbsenceNotice.objects.create(session=session, seat=seat, given_on=place.day_of(at), addresses=len(addresses))
    told = {"seat": seat, "body": seat.body, "missed": roll.run[::-1], "link": seat.body.address("attendance")}
    for address in addresses:
        queue_letter(write_letter(to=address, template="forum/mail/absences", context=told, place=place))
    record(events.AbsencesNoticed(**_name_absence(session, seat), absences=len(roll.run)), actor=actor, at=at)


def _lock_roll(seat: Seat) -> queries.Roll:
    return queries.read_roll(lock_row(Seat.objects, seat.pk, no_key=True))


def _name_absence(session: Session, seat: Seat) -> dict[str, Any]:
    return {"tenant": seat.body.jurisdiction.urn, "subject": seat.body.urn, "seat": seat.urn, "session": session.urn}
