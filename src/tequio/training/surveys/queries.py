"""Reads of surveys."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from django.conf import settings
from django.db.models import QuerySet
from django.utils import translation

from tequio.gatherings.queries import manages
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries import find_attendees
from tequio.kit.part import leads_on
from tequio.people.models import Jurisdiction
from tequio.questionnaires.models import Question, Questionnaire
from tequio.questionnaires.queries import Owner
from tequio.questionnaires.vocab import Audience
from tequio.training.models import Workshop
from tequio.training.surveys.models import Survey
from tequio.training.surveys.vocab import QUESTIONS


def all_surveys() -> QuerySet[Survey]:
    """Return every survey with its workshop and its questionnaire at hand."""
    return Survey.objects.select_related("workshop__gathering__jurisdiction", "questionnaire__jurisdiction")


def survey_of(workshop: Workshop) -> Survey | None:
    """Return the survey of a workshop, if it has one."""
    return all_surveys().filter(workshop=workshop).first()


def uses_questionnaires(place: Jurisdiction) -> bool:
    """Tell whether a place has the pages on which a survey is answered."""
    return leads_on(f"/{place.slug}/cuestionarios/")


def takes_answers(survey: Survey, at: datetime) -> bool:
    """Tell whether it can be answered at an instant."""
    place = survey.workshop.jurisdiction
    return survey.questionnaire.is_open and place.day_of(at) <= survey.closes_on and uses_questionnaires(place)


def usual_questions(place: Jurisdiction) -> dict[str, str]:
    """Return the words of each question: those of a place's last survey, or the default in the site's language."""
    last = Survey.objects.filter(questionnaire__jurisdiction=place).order_by("-pk").values("questionnaire")[:1]
    asked = Question.objects.filter(version__questionnaire=last, version__number=1, code__in=QUESTIONS)
    with translation.override(settings.LANGUAGE_CODE):
        return {code: str(text) for code, (_kind, text) in QUESTIONS.items()} | dict(asked.values_list("code", "text"))


def find_unasked(survey: Survey) -> QuerySet[Registration]:
    """Return who attended, and whose address was not written to yet."""
    came = find_attendees(survey.workshop.gathering)
    return came.exclude(email="").exclude(email__in=survey.mailed.values("email"))


def find_owner(questionnaire: Questionnaire) -> Owner | None:
    """Return the workshop that asks with a questionnaire; whoever runs it types in what came on paper."""
    is_of_people = questionnaire.audience == Audience.ANYBODY
    if not is_of_people or (survey := all_surveys().filter(questionnaire=questionnaire).first()) is None:
        return None
    url, may_type = survey.workshop.get_absolute_url(), partial(manages, jurisdiction=questionnaire.jurisdiction_id)
    return Owner(str(survey.workshop), url if leads_on(url) else "", closes_on=survey.closes_on, may_type=may_type)
