"""What is open in the hands of an institution: what passes on when it ends."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime
from typing import Any

from django.db.models import Q, QuerySet

from tequio.evidence.vocab import EvidenceState
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.plans.models import Commitment, Party, Share
from tequio.plans.queries.held import find_open_rows
from tequio.tracking.models import Evidence, Standing
from tequio.tracking.queries.evidence import match_holder
from tequio.tracking.queries.figures import progress_of
from tequio.tracking.queries.rows import leaves_of
from tequio.tracking.vocab import Status


def find_settled(commitments: Collection[int], day: date) -> set[int]:
    """Return the milestones of some commitments that were finished before a day, with accepted evidence."""
    kept = Standing.objects.filter(milestone__commitment__in=commitments, status=Status.FINISHED, is_claim=False)
    rows = kept.select_related("milestone__commitment__plan__jurisdiction")
    return {one.milestone_id for one in rows if (one.finished_day or day) < day}


def find_held_commitments(institution: Institution, day: date) -> dict[Commitment, bool]:
    """Return the commitments, of any place, that name an institution for something open (True) or that it writes."""
    bodies = institution_and_merged(institution.pk)
    wanted = Q(author__in=bodies)
    for rows in (Party.objects, Share.objects):
        wanted |= Q(pk__in=rows.filter(institution__in=bodies).values("commitment"))
    found = Commitment.objects.filter(wanted).select_related("plan__jurisdiction", "author").in_bulk()
    named = {row.commitment_id for row in find_open_rows(institution, list(found), find_settled(list(found), day))}
    return {
        one: key in named
        for key, one in found.items()
        if key in named or (one.author and one.author.current_id == institution.pk)
    }


def describe_held_steps(
    commitment: Commitment, ended: Institution, successor: Institution, at: datetime
) -> list[dict[str, Any]]:
    """Return the steps for which an institution answers in a commitment, as plans.Inheritance keeps them."""
    lines = {one.leaf: one for one in progress_of([commitment])[commitment.pk].lines}
    found = []
    for row in leaves_of(commitment, at=at):
        bodies = {one.institution.current_id for one in row.responsible if one.institution}
        if ended.pk in bodies:
            line = None if row.status == Status.FINISHED else lines.get(row.milestone.public_id)
            found.append(
                {
                    "milestone": row.milestone.urn,
                    "ends_on": row.ends_on.isoformat() if row.ends_on else None,
                    "status": str(row.status) if row.is_confirmed else "",
                    "reported": str(line.reported if line else 0),
                    "verified": str(line.verified if line else 0),
                    "is_shared": successor.pk in bodies,
                }
            )
    return found


def find_held_evidence(institution: Institution) -> QuerySet[Evidence]:
    """Return an institution's pieces that wait for their review, or to be mended in a step that is not kept yet."""
    kept = Standing.objects.filter(status=Status.FINISHED, is_claim=False).values("milestone")
    unmended = Q(state=EvidenceState.RETURNED, successors__isnull=True) & ~Q(milestone__in=kept)
    found = Evidence.objects.filter(match_holder(institution.pk), Q(state=EvidenceState.SUBMITTED) | unmended)
    return found.select_related("milestone__commitment__plan__jurisdiction")
