"""A survey closes by itself: only then do its results count the newest answers."""

from __future__ import annotations

from tequio.jobs.actions import job
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.questionnaires.actions import close_questionnaire
from tequio.questionnaires.vocab import State
from tequio.training.surveys import queries


@job()
def close_surveys() -> None:
    """Close the questionnaires whose last day has passed in their place."""
    for one in queries.all_surveys().filter(questionnaire__state=State.OPEN):
        if one.closes_on < one.workshop.jurisdiction.day_of(now()):
            close_questionnaire(questionnaire=one.questionnaire, actor=SYSTEM, at=now())
