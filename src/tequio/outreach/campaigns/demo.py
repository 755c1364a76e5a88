"""How the demo tells campaigns: what `demo/campaigns/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from tequio.gatherings.actions import WORKFLOW as GATHERING_WORKFLOW
from tequio.gatherings.actions import report_gathering
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.campaigns import actions
from tequio.outreach.campaigns.imports import read_copies, read_portals
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.models import Item
from tequio.plans.models import ActionPlan, Commitment

Told = Mapping[str, Any]


def tell_campaign(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish a strategy."""
    commitment = Commitment.objects.filter(plan=plan).order_by("pk")[told["commitment"] - 1]
    WORKFLOW.publish(item=_draft_told(Campaign, plan, {**told, "commitment": commitment}, who), **who)


def tell_bulletin(plan: ActionPlan, told: Told, who: Told) -> None:
    """Release a bulletin, or schedule it for so many days later."""
    step = actions.schedule_bulletin if "in_days" in told else actions.release_bulletin
    step(bulletin=_draft_told(Bulletin, plan, told, who), **who)


def tell_launch(plan: ActionPlan, told: Told, who: Told) -> None:
    """Report a presentation, with its portals and the copies that were handed out there."""
    values = {"kind": "presentation", "on": who["at"].date(), "precision": "day", **told["gathering"]}
    met = GATHERING_WORKFLOW.draft(jurisdiction=plan.jurisdiction, values=values, **who)
    met = report_gathering(
        gathering=met,
        summary=told["summary"],
        attendance=[{"sector": "government", "unsaid": told["attendees"]}],
        moments=[],
        lessons=[],
        revision=met.revision,
        **who,
    )
    said = {**told, "gathering": met, "portals": read_portals("\n".join(told["portals"]))}
    WORKFLOW.publish(item=_draft_told(Launch, plan, said, who), **who)
    tell_handout(plan, told["handout"] | {"gathering": met}, who)


def tell_handout(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish who got how many copies."""
    WORKFLOW.publish(
        item=_draft_told(Handout, plan, {**told, "rows": read_copies("\n".join(told["rows"]))}, who), **who
    )


def _draft_told(kind: type[Item], plan: ActionPlan, told: Told, who: Told) -> Any:
    place = plan.jurisdiction
    on = place.day_of(who["at"]) + timedelta(told.get("in_days", 0))
    values = {"on": on, "campaign": Campaign.objects.filter(jurisdiction=place).last(), **told}
    return WORKFLOW.draft(kind=kind, jurisdiction=place, values=values, **who)


TELLERS = {"campaign": tell_campaign, "bulletin": tell_bulletin, "launch": tell_launch, "handout": tell_handout}
