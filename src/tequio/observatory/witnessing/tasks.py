"""Talking to partners, outside any transaction: when a person asks, when a partner calls, and every ten minutes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now
from tequio.observatory.witnessing import actions, imports, queries
from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import Stage

RETRIES, PAUSE = 6, timedelta(seconds=30)  # of a handshake, before it is left to the rounds


def offer_partnership(*, address: str, is_private: bool = False, actor: Actor, at: datetime) -> Partnership:
    """Read the keys of a site, and invite it."""
    site, keys = imports.read_invited(address, is_private=is_private)
    return actions.invite_partner(address=site, keys=keys, is_private=is_private, actor=actor, at=at)


def join_partnership(*, link: str, is_private: bool = False, actor: Actor, at: datetime) -> Partnership:
    """Read an invitation, accept it, and have the other site told."""
    site, code, card = imports.read_invitation(link, is_private=is_private)
    row = actions.accept_partner(address=site, code=code, card=card, is_private=is_private, actor=actor, at=at)
    visit_partner.enqueue(row.code, RETRIES)
    return row


def leave_partnership(*, partnership: Partnership, actor: Actor, at: datetime) -> None:
    """End it, and have the other site told."""
    actions.end_partnership(partnership=partnership, actor=actor, at=at)
    visit_partner.enqueue(partnership.code)


def look_at_partner(row: Partnership, *, at: datetime) -> None:
    """Follow the other's card, judge its log (a last time, if it has just left), and call it if it lags."""
    was_active, card = row.stage == Stage.ACTIVE, imports.fetch_card(row)
    row = actions.follow_card(partnership=row, card=card, actor=SYSTEM, at=at)
    if was_active or row.stage == Stage.ACTIVE:
        actions.keep_sighting(partnership=row, sighting=imports.sight_log(row, card, at=at), actor=SYSTEM, at=at)
    if card and Stage.values.index(card.stage) < Stage.values.index(row.stage):
        imports.call_partner(row)


@job(attempts=1)
def visit_partner(code: str, retries: int = 0) -> None:
    """Look at one partner, and soon again while it has not confirmed."""
    look_at_partner(Partnership.objects.get(code=code), at=now())
    if retries and Partnership.objects.filter(code=code, stage=Stage.ACCEPTED).exists():
        visit_partner.using(run_after=now() + PAUSE).enqueue(code, retries - 1)


@job(attempts=1)
def visit_partners() -> None:
    """Have each partner looked at, in a job of its own."""
    for row in queries.open_partnerships():
        visit_partner.enqueue(row.code)


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(visit_partners, every(minutes=10))]
