"""The other sides of a plan or a commitment: who says what, what was met for it, what comes next."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.cache import cached_in_pages
from tequio.kit.part import keep_used
from tequio.kit.slot import Slot
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.tracking.models import Period

# Filled by the roof: each answers one card or several, or None where it has nothing to tell this reader.
_Cards = Aspect | list[Aspect] | None
commitment_aspects: Slot[[Commitment, Actor, datetime], _Cards] = Slot("tracking.commitment_aspects")
milestone_aspects: Slot[[Milestone, Actor, datetime], _Cards] = Slot("tracking.milestone_aspects")
period_aspects: Slot[[Period, Actor], _Cards] = Slot("tracking.period_aspects")
plan_aspects: Slot[[ActionPlan, Actor, datetime], _Cards] = Slot("tracking.plan_aspects")


@cached_in_pages
def aspects_of_commitment(commitment: Commitment, actor: Actor, at: datetime) -> list[Aspect]:
    """Return the cards of a commitment's page, in the order in which the rooms name them."""
    return _join_cards(commitment_aspects.ask(commitment, actor, at))


def aspects_of_milestone(milestone: Milestone, actor: Actor, at: datetime) -> list[Aspect]:
    """Return what other rooms say on a milestone's page."""
    return _join_cards(milestone_aspects.ask(milestone, actor, at))


@cached_in_pages
def aspects_of_plan(plan: ActionPlan, actor: Actor, at: datetime) -> list[Aspect]:
    """Return the cards of a plan's page, in the order in which the rooms name them."""
    return _join_cards(plan_aspects.ask(plan, actor, at))


def aspects_of_period(period: Period, actor: Actor) -> list[Aspect]:
    """Return where a closed period leads: to the reports that tell it, written or to be written."""
    return _join_cards(period_aspects.ask(period, actor))


def _join_cards(answers: Iterable[_Cards]) -> list[Aspect]:
    return keep_used(card for one in answers if one for card in (one if isinstance(one, list) else [one]))
