"""Several pieces of one milestone at once: handed in with its report, or reviewed. All is kept, or nothing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import examine_first
from tequio.kit.actor import Actor
from tequio.kit.policy import Denied, Refused, require
from tequio.plans.models import Milestone
from tequio.record.actions import audit
from tequio.tracking import policies, queries
from tequio.tracking.actions import _telling
from tequio.tracking.actions.evidence import review_evidence, submit_evidence
from tequio.tracking.actions.statuses import report_status
from tequio.tracking.events import PiecesReviewed, ProofReported
from tequio.tracking.models import Evidence, Review


class PiecesRefused(Refused):
    """Some pieces do not hold, so nothing was kept. `reasons` says why, by the place of each among those given."""

    def __init__(self, reasons: dict[int, Refused]) -> None:
        super().__init__(None, _("Nothing was saved: correct what is marked, and save again."))
        self.reasons = reasons


@examine_first
@transaction.atomic
def report_with_evidence(
    *,
    milestone: Milestone,
    pieces: Sequence[Mapping[str, Any]],
    report: Mapping[str, Any] | None,
    actor: Actor,
    at: datetime,
) -> list[Evidence]:
    """Hand in some pieces and then say how their milestone stands.

    Each of `pieces` holds the arguments of `submit_evidence`, and mends a returned piece of its kind if one waits;
    `report` holds those of `report_status`, or is None where the status stays. Raises PiecesRefused with every piece
    that cannot be taken, and Refused if the report does not hold.
    """
    milestone = _telling.lock_milestone(milestone)
    require(policies.can_submit_evidence(actor, milestone))
    returned = list(queries.returned_to(actor).filter(milestone=milestone))
    kept: list[Evidence] = []
    refused: dict[int, Refused] = {}
    for number, said in enumerate(pieces):
        mended = next((one for one in returned if one.kind == said["kind"]), None)
        returned = [one for one in returned if one != mended]
        try:
            kept.append(submit_evidence(milestone=milestone, supersedes=mended, **said, actor=actor, at=at))
        except Refused as refusal:
            refused[number] = Refused(refusal.field, refusal.reason)  # its traceback would keep the upload
    if refused:
        raise PiecesRefused(refused)
    if report is not None:
        report_status(milestone=milestone, **report, actor=actor, at=at)
    audit(ProofReported(**_locate_trace(milestone), count=len(kept)), actor=actor, at=at)
    return kept


@transaction.atomic
def review_pieces(
    *, milestone: Milestone, decisions: Sequence[Mapping[str, Any]], actor: Actor, at: datetime
) -> list[Review]:
    """Accept or return some pieces of a milestone; each of `decisions` holds the arguments of `review_evidence`.

    Raises PiecesRefused with every decision that does not hold, also where somebody else came first.
    """
    milestone = _telling.lock_milestone(milestone)
    require(policies.can_open_review_queue(actor, milestone.commitment.plan.jurisdiction))
    reviews: list[Review] = []
    refused: dict[int, Refused] = {}
    for number, said in enumerate(decisions):
        try:
            reviews.append(review_evidence(**said, actor=actor, at=at))
        except Refused as refusal:
            refused[number] = refusal
        except Denied as denial:
            refused[number] = Refused(None, denial.reason)
    if refused:
        raise PiecesRefused(refused)
    audit(PiecesReviewed(**_locate_trace(milestone), count=len(reviews)), actor=actor, at=at)
    return reviews


def _locate_trace(milestone: Milestone) -> dict[str, Any]:
    return {"tenant": milestone.commitment.plan.jurisdiction.urn, "subject": milestone.commitment.urn}
