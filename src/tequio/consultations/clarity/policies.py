"""Who may open a survey of plain language, and answer it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.consultations.clarity.models import ClaritySurvey
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.policies import can_act_for


def can_change_survey(actor: Actor, survey: ClaritySurvey) -> Decision:
    """Open, correct and close it: its institution and the coordination."""
    return survey.is_changeable and can_act_for(actor, survey.answerer)


def can_rate_clarity(actor: Actor, survey: ClaritySurvey) -> Decision:
    """Answer: anybody, while it is open."""
    return YES if survey.is_open else no(_("This survey is closed."))
