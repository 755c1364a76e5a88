"""How the demo judges what its board suggests: `demo/needs/`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.needs import actions, queries
from tequio.diagnostics.needs.models import Candidate
from tequio.kit.text import matches_search
from tequio.plans.models import ActionPlan


def tell_candidate(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Join the free topics that have one of some words, and publish the decision."""
    place = plan.jurisdiction
    taken = {key for one in queries.judged_needs(place) for key in one.signals}
    keys = {
        key
        for key, one in queries.read_signals(place).items()
        if any(matches_search(word, one.label) for word in told["words"])
    }
    practice = queries.pledged_in(place).filter(title=told.get("practice", "")).first()
    values = {
        "topics": keys - taken,
        "diagnosis": queries.published_diagnoses(place).first(),
        "pledged": practice.key if practice else "",
    }
    BRIEF_WORKFLOW.publish(
        item=actions.judge_need(brief=Candidate(jurisdiction=place), values={**told, **values}, **who), **who
    )


TELLERS = {"candidate_practice": tell_candidate}
