"""How the demo tells proposals. A line names its consultation by its title, and a proposal by its number."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from tequio.consultations import actions as calls
from tequio.consultations.models import Consultation
from tequio.consultations.proposals import actions
from tequio.people.models import Institution
from tequio.plans.models import ActionPlan

# What those who support say of themselves, in turns.
_PROFILES: tuple[dict[str, str], ...] = (
    {"sector": "citizens", "sex": "women"},
    {"sector": "citizens", "sex": "men"},
    {"sector": "civil-society", "sex": "women"},
    {"sector": "students", "sex": "men"},
    {},
)


def tell_call(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a consultation that takes proposals, from the day of its line and for so many more."""
    first = plan.jurisdiction.day_of(who["at"])
    values = {**told, "takes_proposals": True, "opens_on": first, "closes_on": first + timedelta(days=told["days"])}
    draft = calls.WORKFLOW.draft(jurisdiction=plan.jurisdiction, values=values, **who)
    calls.WORKFLOW.publish(item=draft, **who)


def tell_proposal(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Propose on the site or, where an origin is told, type it in."""
    said = {"consultation": _find_call(plan, told), "title": told["title"], "text": told["text"], **who}
    if "origin" not in told:
        actions.submit_proposal(**said)
        return
    body = Institution.objects.listed().filter(jurisdiction=plan.jurisdiction, name=told.get("organisation", ""))
    actions.enter_proposal(**said, origin=told["origin"], organisation=body.first())


def tell_supports(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Let a run of numbered people support each of some proposals."""
    for proposal in _find_call(plan, told).proposals.all():
        for person in range(*told["people"].get(str(proposal.number), [0])):
            profile = _PROFILES[person % len(_PROFILES)]
            actions.support_proposal(proposal=proposal, supporter=[f"demo {person}"], profile=profile, **who)


def tell_merging(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Merge a proposal with another."""
    among = _find_call(plan, told).proposals
    actions.merge_proposal(proposal=among.get(number=told["number"]), kept=among.get(number=told["kept"]), **who)


def tell_answer(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Answer a proposal, with the axis that it became."""
    proposal = _find_call(plan, told).proposals.get(number=told["number"])
    axis = plan.commitments.order_by("pk")[told["axis"] - 1] if "axis" in told else None
    actions.answer_proposal(proposal=proposal, ruling=told["ruling"], text=told["text"], commitment=axis, **who)


def tell_results(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Say what came of the consultation."""
    said = {name: told[name] for name in ("conclusions", "decision")}
    calls.publish_results(consultation=_find_call(plan, told), **said, **who)


def _find_call(plan: ActionPlan, told: Mapping[str, Any]) -> Consultation:
    return plan.jurisdiction.consultations.get(title=told["call"])


TELLERS = {
    "call_for_proposals": tell_call,
    "proposal": tell_proposal,
    "proposal_supports": tell_supports,
    "proposal_merged": tell_merging,
    "proposal_answer": tell_answer,
    "proposal_results": tell_results,
}
