"""How the demo tells a survey, with invented answers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.people.queries import Visitor
from tequio.questionnaires import actions as questionnaires
from tequio.training.queries import workshops_of
from tequio.training.surveys.actions import offer_survey


def tell_survey(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Open a survey for one day, and close it after some rows of how many answer, and what."""
    place = plan.jurisdiction
    workshop = workshops_of(place, who["actor"]).get(gathering__title=told["workshop"])
    asked = offer_survey(workshop=workshop, closes_on=place.day_of(who["at"]), **who).questionnaire
    questionnaires.change_questionnaire(questionnaire=asked, values={"purpose": told["purpose"]}, **who)
    version = asked.versions.get()
    for count, said in told["answers"]:
        given = {code: questionnaires.Given(text=one, choices=[one]) for code, one in said.items()}
        for _one in range(count):
            questionnaires.enter_response(version=version, given=given, actor=Visitor(), at=who["at"])
    questionnaires.close_questionnaire(questionnaire=asked, **who)


TELLERS = {"workshop_survey": tell_survey}
