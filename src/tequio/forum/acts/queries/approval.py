"""Whether a draft says what a vote approved."""

from __future__ import annotations

from dataclasses import dataclass

from django.db.models import Exists, Max, Q

from tequio.forum.acts.models import Act
from tequio.forum.acts.vocab import Standing
from tequio.forum.floor.models import Step, Vote
from tequio.forum.floor.vocab import RECOUNTS, StepKind, VotePurpose
from tequio.forum.sessions.models import Amendment, Session
from tequio.forum.sessions.vocab import Change
from tequio.record import queries as record

# What a body has heard when it approves an act. Arrivals, departures and the closing hour come after that by nature.
_SUBSTANCE = (
    StepKind.RECUSAL,
    StepKind.INTERVENTION,
    StepKind.RESULT,
    StepKind.AGREEMENT,
    StepKind.ACCREDITATION,
    StepKind.CORRECTION,
    *RECOUNTS,
)
_OF_THE_AGENDA = (Change.ADDED, Change.REWORDED, Change.WITHDRAWN)


@dataclass(frozen=True)
class Approval:
    """The newest vote on an act, and what follows from it. `is_restorable`: its approved words were kept."""

    standing: Standing = Standing.UNVOTED
    vote: Vote | None = None
    is_restorable: bool = False

    @property
    def is_given(self) -> bool:
        return self.standing == Standing.APPROVED


def find_approval(act: Act) -> Approval:
    """Say how the approval of a draft stands.

    A vote on an act is about that of its own session, unless its point of the agenda names another one.
    """
    own = Q(session=act.session) & ~Q(vote__item__matter__startswith=record.urn("act", ""))
    later = Q(session__body=act.session.body_id, vote__item__matter=act.urn)
    opened = Step.objects.filter(own | later, kind=StepKind.VOTING, vote__purpose=VotePurpose.ACT)
    decided = opened.filter(vote__is_struck=False).exclude(vote__result="")
    step = decided.select_related("vote__session__body__jurisdiction").order_by("-pk").first()
    if step is None or step.vote is None:
        return Approval()
    if not step.vote.is_approved:
        return Approval(Standing.REJECTED, step.vote)
    if _has_happened_since(act, step):
        return Approval(Standing.CHANGED, step.vote)
    if act.approved.get("vote") == step.vote.public_id:
        is_same = act.approved["words"] == act.words
        return Approval(Standing.APPROVED if is_same else Standing.CHANGED, step.vote, is_restorable=not is_same)
    return Approval(Standing.CHANGED if _was_written_since(act, step, step.vote) else Standing.APPROVED, step.vote)


def find_newest_step() -> int:
    """Return the key of the newest step of any session."""
    return Step.objects.aggregate(newest=Max("pk"))["newest"] or 0


def _has_happened_since(act: Act, opening: Step) -> bool:
    """Tell whether something was added to what the act tells, or struck from it, after the vote was opened."""
    added = Q(kind__in=_SUBSTANCE) & ~Q(vote=opening.vote_id, kind=StepKind.RESULT)
    added &= ~Q(agreement__vote=opening.vote_id, kind=StepKind.AGREEMENT)
    later = Step.objects.filter(session=act.session, pk__gt=opening.pk, is_struck=False)
    noted = Exists(later.filter(added | Q(strikes__pk__lt=opening.pk)))
    amended = Exists(Amendment.objects.filter(session=act.session, change__in=_OF_THE_AGENDA, at__gt=opening.noted_at))
    return Session.objects.filter(noted | amended, pk=act.session.pk).exists()


def _was_written_since(act: Act, opening: Step, vote: Vote) -> bool:
    """Tell whether the words changed after the vote: it may reach the site late, from a browser without a line."""
    if act.written_at is None:
        return False
    return act.written_after >= opening.pk or (not vote.session.is_retold and opening.when < act.written_at)
