"""How the demo tells saved questions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.citing import offer_versions
from tequio.lab.actions import WORKFLOW
from tequio.lab.questions.models import SavedQuestion
from tequio.plans.models import ActionPlan


def tell_saved_question(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a question to the newest version of a dataset."""
    (version,) = (one for one in offer_versions(plan.jurisdiction) if one.dataset.title == told["dataset"])
    work = WORKFLOW.draft(
        kind=SavedQuestion, jurisdiction=plan.jurisdiction, values={**told, "version": version}, **who
    )
    WORKFLOW.publish(item=work, **who)


TELLERS = {"saved-question": tell_saved_question}
