"""How the demo tells a report of social networks: pasted, as people would."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.outreach.actions import WORKFLOW
from tequio.outreach.social import actions
from tequio.outreach.social.imports.opening import read_sources
from tequio.plans.models import ActionPlan


def tell_social_report(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Import a report, answer some of its doubts, and publish it."""
    sources = read_sources([], "\n".join(told["lines"]), "")
    report = actions.import_report(jurisdiction=plan.jurisdiction, title=told["title"], sources=sources, **who)
    for doubt in report.doubts:
        if answer := told["answers"].get(doubt["code"]):
            actions.answer_doubt(report=report, id=doubt["id"], answer=answer, **who)
    WORKFLOW.publish(item=report, **who)


TELLERS = {"social_report": tell_social_report}
