"""The facts of a workshop's survey. What it asks, and its closing, are facts of its questionnaire."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown
from tequio.kit.topic import Topic


class SurveyOffered(Fact):
    """A workshop asks how it went, until this day from here on."""

    name = "training.survey-offered"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened the survey of %(subject)s until %(closes_on)s.")
    shown = (Shown("workshops", says={"survey_closes_on": "closes_on"}),)

    questionnaire: str
    closes_on: date


class SurveyMailed(Trace):
    """Whoever attended was asked by mail to answer."""

    name = "training.survey-mailed"
    sentence = _("%(actor)s mailed the survey of a workshop.")
