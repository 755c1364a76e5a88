"""How the demo tells the one pilot of a place: what `demo/pilots/` says."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.citing import offer_versions
from tequio.consultations.priorities.queries import find_winners
from tequio.lab.actions import WORKFLOW
from tequio.lab.maps.models import Map
from tequio.lab.models import Work
from tequio.lab.pilots import actions
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, Prototype
from tequio.lab.pilots.vocab import USUAL_CRITERIA, Answer
from tequio.lab.programme.models import Team
from tequio.lab.queries import published_works
from tequio.people.queries import institution_called
from tequio.plans.models import ActionPlan
from tequio.tracking.evaluations import actions as evaluations

Told = Mapping[str, Any]


def tell_pilot(plan: ActionPlan, told: Told, who: Told) -> None:
    """Open the pilot of the topic that won, as part of the first commitment."""
    newest = {one.dataset.title: one.urn for one in offer_versions(plan.jurisdiction)}
    named = {
        "topic": find_winners(plan.jurisdiction)[0].topic,
        "team": _find_told(plan, Team, title=told["team"]),
        "commitment": plan.commitments.first(),
        "sources": [newest[title] for title in told["datasets"]],
        "maps": [_find_told(plan, Map, title=title).urn for title in told["maps"]],
    }
    _publish_told(plan, Pilot, {**told, **named}, who)


def tell_prototype(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish its prototype."""
    _publish_told(plan, Prototype, {**told, "pilot": _find_told(plan, Pilot)}, who)


def tell_prototype_version(plan: ActionPlan, told: Told, who: Told) -> None:
    """Add a version that people tried."""
    made = _find_told(plan, Prototype)
    editions = [*made.editions, {**told, "on": who["at"].date().isoformat()}]
    WORKFLOW.change(item=made, values={"editions": editions}, reason=f"Se agregó la versión {len(editions)}.", **who)


def tell_pilot_results(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish its report."""
    _publish_told(plan, PilotReport, {**told, "pilot": _find_told(plan, Pilot)}, who)


def tell_pilot_evaluation(plan: ActionPlan, _told: Told, who: Told) -> None:
    """Open its evaluation by the usual criteria."""
    pilot, criteria = _find_told(plan, Pilot), list(map(str, USUAL_CRITERIA))
    actions.evaluate_pilot(
        pilot=pilot, commitment=pilot.commitment, criteria=criteria, ends_on=pilot.evaluation_by, **who
    )


def tell_pilot_scores(plan: ActionPlan, told: Told, who: Told) -> None:
    """Give the scores of an office, or copy those of whoever is named."""
    give: Any = evaluations.copy_scores if "name" in told else evaluations.score_evaluation
    scores = {order: (score, "") for order, score in enumerate(told["scores"], start=1)}
    give(evaluation=_find_told(plan, Pilot).evaluation, **{**told, "scores": scores}, **who)


def tell_pilot_findings(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish its evaluation."""
    evaluations.publish_evaluation(evaluation=_find_told(plan, Pilot).evaluation, **told, **who)


def tell_handover(plan: ActionPlan, told: Told, who: Told) -> None:
    """Offer it to an institution."""
    pilot, body = _find_told(plan, Pilot), institution_called(plan.jurisdiction, told["institution"])
    _publish_told(plan, Handover, {**told, "pilot": pilot, "institution": body, "answer_by": pilot.handover_by}, who)


def tell_adoption(plan: ActionPlan, told: Told, who: Told) -> None:
    """Adopt it within a milestone of the real plan, to which the demo adds no promise."""
    offer = _find_told(plan, Handover)
    actions.answer_handover(handover=offer, answer=Answer.ACCEPTED, reason=told["reason"], **who)
    milestone = offer.pilot.commitment.milestones.all()[told["milestone"] - 1]
    actions.adopt_in_milestone(handover=offer, milestone=milestone, **who)


def _find_told(plan: ActionPlan, kind: type[Work], **named: str) -> Any:
    return published_works(kind).get(jurisdiction=plan.jurisdiction, **named)


def _publish_told(plan: ActionPlan, kind: type[Work], values: Told, who: Told) -> None:
    WORKFLOW.publish(item=WORKFLOW.draft(kind=kind, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {
    "pilot": tell_pilot,
    "prototype": tell_prototype,
    "prototype_version": tell_prototype_version,
    "pilot_results": tell_pilot_results,
    "pilot_evaluation": tell_pilot_evaluation,
    "pilot_scores": tell_pilot_scores,
    "pilot_findings": tell_pilot_findings,
    "handover": tell_handover,
    "adoption": tell_adoption,
}
