"""What is said of an agreement until it is closed."""

from __future__ import annotations

import re
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.forum.floor.models import Agreement
from tequio.forum.followup import events, policies, queries
from tequio.forum.followup.models import Note
from tequio.forum.followup.vocab import MOVING, OPEN, NoteKind
from tequio.forum.models import Seat
from tequio.forum.policies import can_keep_body
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.queries import Officer
from tequio.record.actions import record


@transaction.atomic
def set_milestone(*, agreement: Agreement, text: str, on: date, actor: Actor, at: datetime) -> Note:
    """Say what is to be done by a day, on the way to an agreement; never after the day that the body agreed."""
    agreement, state = _lock_agreement(agreement)
    require(policies.can_report_agreement(actor, agreement, state))
    if agreement.due_on and on > agreement.due_on:
        raise Refused("on", _("A milestone cannot fall after the day that the body agreed."))
    return _add_note(agreement, NoteKind.MILESTONE, text, actor, at, on=on)


@transaction.atomic
def report_agreement(
    *, agreement: Agreement, kind: str, text: str, proof: str = "", ends: Note | None = None, actor: Actor, at: datetime
) -> Note:
    """Say how an agreement goes, that a milestone of it `ends` as reached or withdrawn, or that all of it is done."""
    agreement, state = _lock_agreement(agreement)
    require(policies.can_report_agreement(actor, agreement, state))
    if kind in (NoteKind.PROGRESS, NoteKind.REPORTED):
        ends = None
    elif kind not in (NoteKind.REACHED, NoteKind.WITHDRAWN):
        raise Refused("kind", _("Say what you report."))
    elif not (ends and agreement.notes.filter(pk=ends.pk, kind=NoteKind.MILESTONE, ended_by=None).exists()):
        raise Refused("ends", _("Choose a milestone that is still pending."))
    return _add_note(agreement, kind, text, actor, at, proof=proof, ends=ends)


@transaction.atomic
def observe_agreement(
    *, agreement: Agreement, seat: Seat, text: str, on: date | None = None, actor: Actor, at: datetime
) -> Note:
    """Keep a seat's observation; one that came after the period is marked. Its keeper says `on` which day it came."""
    agreement, state = _lock_agreement(agreement)
    session = agreement.session
    today = session.jurisdiction.day_of(at)
    require(policies.can_observe_agreement(actor, agreement, state, today))
    keeps = can_keep_body(actor, session.body)
    if not (session.body.seats if keeps else queries.own_seats(actor, agreement, today)).filter(pk=seat.pk).exists():
        raise Refused("seat", _("You do not represent that member."))
    on = on if on and keeps else today
    if not session.jurisdiction.day_of(session.starts_at) <= on <= today:
        raise Refused("on", _("Enter a day between the session and today."))
    is_late = on > (agreement.observations_until or on)
    return _add_note(agreement, NoteKind.OBSERVATION, text, actor, at, seat=seat, on=on, is_late=is_late)


@transaction.atomic
def settle_agreement(
    *, agreement: Agreement, kind: str, text: str, decision: Agreement | None = None, actor: Actor, at: datetime
) -> Note:
    """Close an agreement as fulfilled or without effect, or say that it is pending again.

    Only a later `decision` of the body leaves one without effect, or closes what its keeper's institution owes.
    """
    agreement, state = _lock_agreement(agreement)
    require(policies.can_settle_agreement(actor, agreement, state))
    allowed = [NoteKind.PENDING, *([NoteKind.FULFILLED, NoteKind.DROPPED] if state in OPEN else [])]
    if kind == state or kind not in allowed:
        raise Refused("kind", _("The agreement has changed meanwhile: look at how it stands."))
    if decision and not queries.later_decisions(agreement).filter(pk=decision.pk).exists():
        raise Refused("decision", _("Choose a decision that the body took in a later session."))
    if not decision and kind == NoteKind.DROPPED:
        raise Refused("decision", _("Only the body leaves its agreement without effect: choose the decision."))
    if not decision and kind == NoteKind.FULFILLED and not policies.can_confirm_fulfilment(actor, agreement):
        raise Refused(
            "decision", _("Your institution is responsible for this agreement: choose the decision that closed it.")
        )
    return _add_note(agreement, kind, text, actor, at, decision=decision)


@transaction.atomic
def reopen_agreement(*, agreement: Agreement, decision: Agreement, actor: Actor, at: datetime) -> Note | None:
    """Say that an agreement is pending again, if what keeps it closed is a decision that is being struck out."""
    agreement, state = _lock_agreement(agreement)
    require(can_keep_body(actor, agreement.session.body))
    if state in OPEN or agreement.notes.filter(kind__in=MOVING).latest("pk").decision_id != decision.pk:
        return None
    with translation.override(settings.LANGUAGE_CODE):
        text = _("The decision that closed it was struck out.")
    return _add_note(agreement, NoteKind.PENDING, text, actor, at, decision=decision)


@transaction.atomic
def correct_note(*, note: Note, text: str, proof: str = "", reason: str, actor: Actor, at: datetime) -> Note:
    """Give a note other words or another link, with a reason. What it did to its agreement, and when, stays."""
    note = lock_row(queries.all_notes(), note.pk)
    require(policies.can_correct_note(actor, note))
    if (text := _take_text(text), proof) == (note.text, note.proof):
        return note
    if not policies.is_own_note(actor, note):
        _check_only_cut(note, text, proof)
    note.text, note.proof, note.reason = text, proof, take_reason(reason)
    note.save()
    session = note.agreement.session
    fact = events.AgreementNoteCorrected(
        tenant=session.jurisdiction.urn,
        subject=session.urn,
        number=note.agreement.number,
        note=note.urn,
        text=hash_text(text),
        proof=hash_text(proof) if proof else "",
        why=hash_text(note.reason),
    )
    record(fact, actor=actor, at=at)
    return note


def _check_only_cut(note: Note, text: str, proof: str) -> None:
    """Refuse words that a note does not have, in that order; signs such as “[…]” may mark the gap."""
    left = iter(re.findall(r"\w+", note.text))
    if not all(word in left for word in re.findall(r"\w+", text)):
        raise Refused(
            "text", _("Another institution wrote this: you can only take words out. Write […] in their place.")
        )
    if proof not in ("", note.proof):
        raise Refused("proof", _("Another institution gave this link: leave it as it is, or leave it empty."))


def _take_text(text: str) -> str:
    if not (text := text.replace("\r\n", "\n").strip()):
        raise Refused("text", _("Write it down: it cannot be empty."))
    return text


def _lock_agreement(agreement: Agreement) -> tuple[Agreement, str]:
    found = Agreement.objects.select_related("session__body__jurisdiction")
    return lock_row(found, agreement.pk), queries.state_of(agreement)


def _add_note(agreement: Agreement, kind: str, text: str, actor: Actor, at: datetime, **more: Any) -> Note:
    text, office = _take_text(text), actor.office if isinstance(actor, Officer) else None
    note = Note.objects.create(agreement=agreement, kind=str(kind), text=text, at=at, office=office, **more)
    fact = events.AgreementFollowed(
        tenant=agreement.session.jurisdiction.urn,
        subject=agreement.session.urn,
        agreement=agreement.urn,
        number=agreement.number,
        note=note.urn,
        kind=note.kind,
        state=queries.state_of(agreement),
        seat=note.seat.urn if note.seat else None,
        on=note.on,
        is_late=note.is_late,
        text=hash_text(note.text),
        proof=hash_text(note.proof) if note.proof else "",
    )
    record(fact, actor=actor, at=at)
    return note
