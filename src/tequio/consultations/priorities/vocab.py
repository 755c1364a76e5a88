"""The words of rankings of topics (R131: estrategia de factibilidad y prioridad)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class State(models.TextChoices):
    """Who reads a ranking."""

    DRAFT = "draft", _("Draft")
    PUBLISHED = "published", _("Ranking in force")
    WITHDRAWN = "withdrawn", _("Ranking withdrawn")


class Factor(models.TextChoices):
    """What a topic is scored by."""

    FEASIBILITY = "feasibility", _("Feasibility")
    DEMAND = "demand", _("Demand")
    DATA = "data", _("Data available")
    PRIORITY = "priority", _("Priority")  # the one that a ranking may do without


SCALES = {
    Factor.FEASIBILITY: _("1: it cannot be done with the time, people and powers at hand. 5: it can begin tomorrow."),
    Factor.DEMAND: _("1: hardly anybody asked for it. 5: it is among what was asked for most."),
    Factor.DATA: _("1: nobody has the data. 5: they are published, open and up to date."),
    Factor.PRIORITY: _("1: it can wait. 5: it is urgent, because of the harm that it does or whom it affects."),
}
BEST = 5  # scores are whole numbers from 1 to this
WEIGHTS = {1: _("Counts once"), 2: _("Counts twice"), 3: _("Counts three times")}
MOST_TOPICS = 120
MOST_DATASETS = 10  # that one topic cites
LONGEST_REASON = 1000
