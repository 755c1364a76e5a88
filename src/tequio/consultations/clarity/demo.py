"""How the demo tells the survey of plain language."""

from __future__ import annotations

from collections.abc import Mapping
from random import Random
from typing import Any

from tequio.consultations.clarity import actions
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import Channel, Rating
from tequio.people.models import Institution
from tequio.plans.models import ActionPlan

Told = Mapping[str, Any]


def tell_survey(plan: ActionPlan, told: Told, who: Told) -> None:
    """Open the survey of a text."""
    institution = Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=told["institution"])
    actions.publish_survey(institution=institution, title=told["title"], **who)


def tell_ratings(plan: ActionPlan, told: Told, who: Told) -> None:
    """Let some readers answer, each question with the odds that the line gives to yes, more or less, and no."""
    survey, dice = ClaritySurvey.objects.get(jurisdiction=plan.jurisdiction), Random(told["readers"])  # noqa: S311
    for number in range(told["readers"]):
        ratings = {quality: dice.choices(Rating.values, odds)[0] for quality, odds in told["odds"].items()}
        actions.rate_clarity(
            survey=survey, ratings=ratings, channel=Channel.WEB if number % 3 else Channel.NETWORKS, **who
        )


TELLERS = {"clarity_survey": tell_survey, "clarity_ratings": tell_ratings}
