"""What is stated of surveys of plain language."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, tenant
from tequio.kit.topic import Topic


class ClaritySurveyPublished(Fact):
    """A survey is public, says something else, closed or opened again. `title` and any `address` are SHA-256."""

    name = "consultations.clarity-survey-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published or changed a survey of plain language of %(institution)s.")
    shown = (
        Shown(
            "ratings",
            is_listed=True,
            says={"is_open": "is_open", "institution": "institution", "jurisdiction": tenant},
            cites={"title": "title", "address": "address"},
        ),
    )

    institution: str
    title: str
    address: str
    is_open: bool


class ClaritySurveyWithdrawn(Fact):
    """A survey without results left the lists; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "consultations.clarity-survey-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a survey of plain language that had no results.")
    shown = (Shown("ratings", is_listed=False),)

    why: str


class ClarityRated(Trace):
    """A reader answered; what they said is not noted."""

    name = "consultations.clarity-rated"
    sentence = _("%(actor)s said how plain a text is.")


class SurveyPassedOn(PassedOn):
    """A successor keeps a survey of plain language."""

    name = "consultations.survey-passed-on"
    shown = ()
