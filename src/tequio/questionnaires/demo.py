"""How the demo tells questionnaires: what `demo/questionnaires/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.questionnaires import actions


def tell_questionnaire(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write a questionnaire with its conditions and languages, and publish it."""
    made = actions.open_questionnaire(jurisdiction=plan.jurisdiction, **told, **who)
    actions.publish_version(version=made.versions.get(), **who)


TELLERS = {"translated_questionnaire": tell_questionnaire}
