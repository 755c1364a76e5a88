"""Moving the dates of what is public: with its reason, and never without memory."""

from __future__ import annotations

import json
from datetime import date, datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.queries import Officer
from tequio.plans import policies, queries
from tequio.plans.actions._publication import lock_commitment, publish_text, refuse_forged_text
from tequio.plans.events import MilestoneMoved
from tequio.plans.models import Milestone, Move, Publication
from tequio.plans.queries.moves import Dates, flaw_of_move
from tequio.plans.vocab import DATES, PublicationKind
from tequio.record.actions import record


@transaction.atomic
def move_milestone(
    *,
    milestone: Milestone,
    start: date | None,
    end: date,
    precision: str = "",
    reason: str,
    reference: str = "",
    actor: Actor,
    at: datetime,
) -> Move:
    """Move the dates of a public milestone; the original ones, and every move, stay to be read.

    `precision` is that of both dates (left out, the present one). `reference` names the session or agreement that
    approved it. The text gets a new version, as by any correction. Undo by moving again. The reason also says if
    whoever answers for the milestone moved it alone.
    Raises Denied for whoever may not, and Refused without a reason or if nothing would move.
    """
    milestone = _lock_milestone(milestone)
    require(policies.can_move_milestone(actor, milestone, at))
    reason = words.tidy(reason)
    if reason and isinstance(actor, Officer) and queries.moves_own_dates(actor, milestone, at):
        alone = _("Moved by the institution responsible for the milestone; no other institution decided it.")
        reason = f"{reason} ({alone})"
    return _move_dates(milestone, (start, end, precision), reason, reference, actor=actor, at=at)


@transaction.atomic
def accept_dates(
    *,
    milestone: Milestone,
    start: date | None,
    end: date,
    precision: str = "",
    reason: str,
    reference: str = "",
    actor: Actor,
    at: datetime,
) -> Move:
    """Move the dates of a public milestone as somebody else proposed; the room that keeps proposals says who may.

    Raises as move_milestone does.
    """
    milestone = _lock_milestone(milestone)
    require(policies.can_accept_dates(actor, milestone))
    return _move_dates(milestone, (start, end, precision), reason, reference, actor=actor, at=at)


def _lock_milestone(milestone: Milestone) -> Milestone:
    commitment = lock_commitment(milestone.commitment, None)
    milestone = lock_row(Milestone.with_dropped.select_related("key_action"), milestone.pk)
    milestone.commitment = commitment
    return milestone


def _move_dates(
    milestone: Milestone, to: tuple[date | None, date, str], reason: str, reference: str, *, actor: Actor, at: datetime
) -> Move:
    """Move a locked milestone, and state it."""
    start, end, precision = to
    if flaw := flaw_of_move(milestone, Dates(*to), reason=reason, reference=reference):
        raise Refused(*flaw)
    commitment = milestone.commitment
    columns = {name: json_value(getattr(milestone, name)) for name in DATES}
    was = (milestone.begins_on, milestone.ends_on)
    last = Move.objects.filter(milestone=milestone).order_by("-number").values_list("number", flat=True).first() or 0
    if not last:
        milestone.original_begins_on, milestone.original_ends_on = was
    milestone.start, milestone.end, milestone.precision = start, end, precision or milestone.precision
    milestone.save()
    move = Move.objects.create(
        milestone=milestone,
        number=last + 1,
        was_begins_on=was[0],
        was_ends_on=was[1],
        begins_on=milestone.begins_on,
        ends_on=milestone.ends_on or end,
        reason=words.tidy(reason),
        reference=words.tidy(reference),
        office=actor.office if isinstance(actor, Officer) else None,
        at=at,
    )
    commitment.revision += 1
    commitment.save()
    made = publish_text(commitment, PublicationKind.CORRECTED, reason=move.reason, actor=actor, at=at)
    text = json.loads(made.document)  # read once: but for these dates, it is the text of before
    text["milestones"] = [one | columns if one["id"] == milestone.urn else one for one in text["milestones"]]
    refuse_forged_text(commitment, text, made.number)
    record(_build_fact(move, made), actor=actor, at=at)
    return move


def _build_fact(move: Move, made: Publication) -> MilestoneMoved:
    commitment = move.milestone.commitment
    return MilestoneMoved(
        tenant=commitment.plan.jurisdiction.urn,
        subject=commitment.urn,
        milestone=move.milestone.urn,
        number=made.number,
        text=made.sha256,
        move=move.number,
        was_begins_on=move.was_begins_on,
        was_ends_on=move.was_ends_on,
        begins_on=move.begins_on,
        ends_on=move.ends_on,
        why=hash_text(move.reason),
        reference=hash_text(move.reference) if move.reference else None,
    )
