"""What this room keeps about an account beyond milestones: it has a right to see it, and takes it along."""

from __future__ import annotations

from typing import Any

from tequio.kit.unions import read_together
from tequio.people.models import User
from tequio.record.queries import urn
from tequio.tracking.models import (
    Assessment,
    AssessmentReply,
    MoveProposal,
    PeriodReport,
)


def personal_judgements(user: User) -> dict[str, Any]:
    """Return what an account proposed, assessed, answered and reported."""
    found = read_together(
        {
            model: (model._default_manager.filter(person=user), [*lookups.split(), "at"])
            for model, lookups in (
                (MoveProposal, "milestone__public_id reason"),
                (Assessment, "commitment__public_id public_id explanation"),
                (AssessmentReply, "assessment__public_id text"),
                (PeriodReport, "period__public_id summary"),
            )
        }
    )
    return {
        "date_proposals": [
            {"milestone": urn("milestone", milestone), "reason": reason, "at": at.isoformat()}
            for milestone, reason, at in found[MoveProposal]
        ],
        "assessments": [
            {
                "commitment": urn("commitment", of),
                "assessment": urn("assessment", one),
                "why": why,
                "at": at.isoformat(),
            }
            for of, one, why, at in found[Assessment]
        ],
        "assessment_replies": [
            {"assessment": urn("assessment", to), "text": text, "at": at.isoformat()}
            for to, text, at in found[AssessmentReply]
        ],
        "period_reports": [
            {"period": urn("period", period), "summary": summary, "at": at.isoformat()}
            for period, summary, at in found[PeriodReport]
        ],
    }
