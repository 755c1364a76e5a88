"""The words of calls, and of what is made of their answers."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class State(models.TextChoices):
    """What the coordination did with a call."""

    DRAFT = "draft", _("Draft")
    PUBLIC = "public", _("Called in public")
    CLOSED = "closed", _("Closed early")
    CONCLUDED = "concluded", _("Results published")
    WITHDRAWN = "withdrawn", _("Consultation withdrawn")


class Stage(models.TextChoices):
    """How a call stands on a day: its state, and its dates."""

    DRAFT = "draft", _("Draft")
    COMING = "coming", _("Opens soon")
    OPEN = "open", _("Consultation open")
    CLOSED = "closed", _("Closed, without results")
    CONCLUDED = "concluded", _("Results published")
    WITHDRAWN = "withdrawn", _("Consultation withdrawn")


BADGES = {
    Stage.DRAFT: "draft",
    Stage.COMING: "",
    Stage.OPEN: "in-progress",
    Stage.CLOSED: "",
    Stage.CONCLUDED: "done",
    Stage.WITHDRAWN: "incomplete",
}


class Channel(models.TextChoices):
    """A way by which a call reaches people (R139)."""

    WEB = "web", _("On the site")
    PAPER = "paper", _("On paper")
    IN_PERSON = "in-person", _("In person")
    TELEPHONE = "telephone", _("By telephone")
    NETWORKS = "networks", _("On social networks")


class Mechanism(models.TextChoices):
    """Where the mentions of a need come from (R142). Only the first two are counted here."""

    CODED = "coded", _("Open answers, read and sorted")
    CHOSEN = "chosen", _("A question with options")
    GATHERING = "gathering", _("A forum, table or workshop")
    INTERVIEWS = "interviews", _("Interviews or calls")
    NETWORKS = "networks", _("Social networks")
    REQUESTS = "requests", _("Requests for information")


COUNTED = frozenset({Mechanism.CODED, Mechanism.CHOSEN})

LONGEST_TITLE = 200
LONGEST_TEXT = 4000
LONGEST_QUOTATION = 600
MOST_PEOPLE = 200_000_000
MOST_NEEDS = 120
MOST_QUOTATIONS = 30
MOST_DAYS = 731  # from the first day of a call to its last
CODED_AT_ONCE = 20  # open answers on one page

# What a public call keeps as it was announced.
ANNOUNCED = ("opens_on", "closes_on", "questionnaire", "takes_proposals", "asks_groups")
