"""Dates that moved or that somebody wants to move."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from django.db.models import OuterRef, QuerySet
from django.db.models.functions import TruncDate

from tequio.kit.actor import Actor
from tequio.people.models import Office
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, bench_of, own_work
from tequio.people.vocab import COORDINATION, Reach
from tequio.plans.models import Milestone, Move
from tequio.plans.queries import moves_of
from tequio.tracking.models import MoveProposal
from tequio.tracking.queries.answering import open_milestones
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import ProposalState

_PROPOSAL = ("milestone__commitment__plan__jurisdiction", "milestone__key_action", "office__institution")


@dataclass(frozen=True)
class Rescheduling:
    """What became of the dates of some milestones: every move, and every proposal that is no move."""

    moves: Sequence[Move]
    proposals: Sequence[MoveProposal]

    @property
    def waiting_proposals(self) -> list[MoveProposal]:
        """The proposals that nobody has decided."""
        return [one for one in self.proposals if one.state == ProposalState.WAITING]

    @property
    def closed_proposals(self) -> list[MoveProposal]:
        """The proposals that were declined or taken back."""
        return [one for one in self.proposals if one.state != ProposalState.WAITING]


def rescheduling_of(milestones: QuerySet[Milestone]) -> Rescheduling:
    """Gather the moves and the proposals of some milestones, the newest first, in two queries."""
    return Rescheduling(list(moves_of(milestones)), list(proposals_of(milestones)))


def proposals_of(milestones: QuerySet[Milestone]) -> QuerySet[MoveProposal]:
    """Return what was proposed for some milestones and did not become a move, the newest first."""
    asked = MoveProposal.objects.filter(milestone__in=milestones.order_by().values("pk"))
    related = (*_PROPOSAL, "decided_by__institution")
    return asked.exclude(state=ProposalState.ACCEPTED).select_related(*related).order_by("-at", "-pk")


def public_proposals() -> QuerySet[MoveProposal]:
    """Return every proposal for a public milestone, whatever became of it."""
    return MoveProposal.objects.filter(public("milestone__commitment__")).select_related(*_PROPOSAL)


def proposals_to_decide(actor: Actor) -> QuerySet[MoveProposal]:
    """Return the proposals that wait for a coordination, as policies.can_decide_move tells of one; the oldest first."""
    if not isinstance(actor, Officer) or not coordinates(actor, actor.jurisdiction_id):
        return MoveProposal.objects.none()
    here = open_milestones("milestone__")
    found = MoveProposal.objects.filter(here, state=ProposalState.WAITING)
    found = found.filter(milestone__commitment__plan__jurisdiction=actor.jurisdiction_id)
    found = found.alias(day=TruncDate("at", tzinfo=UTC)).exclude(
        own_work(actor, day=OuterRef("day"), within=Reach.SUCCESSION)
    )
    found = found.exclude(person=actor.user.pk)
    return found.select_related(*_PROPOSAL).order_by("at", "pk")


def is_decision_awaited(milestone: Milestone, at: datetime) -> bool:
    """Tell whether other dates are proposed for a milestone, and somebody can decide on them."""
    waiting = MoveProposal.objects.filter(milestone=milestone, state=ProposalState.WAITING).select_related(*_PROPOSAL)
    return any(deciders_of(one, at) for one in waiting)


def deciders_of(proposal: MoveProposal, at: datetime) -> list[Office]:
    """Return the offices that may answer a proposal: coordinations of its place, of another institution; one query."""
    body = proposal.office.institution.current_id
    bench = bench_of(proposal.milestone.commitment.plan.jurisdiction, at)
    return bench.offices(
        roles=(COORDINATION,), bodies=(body,), since=proposal.at.date(), by=proposal.person_id, within=Reach.SUCCESSION
    )
