"""The words of evidence, whatever it proves."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _


class EvidenceKind(models.TextChoices):
    """R038: what a piece of evidence is; the means of verification announce one of these."""

    REPORT = "report", _("Report")
    ACTIVITY_REPORT = "activity-report", _("Activity report")
    DIRECTORY = "directory", _("Directory")
    FORM = "form", _("Form or format")
    AGREEMENT = "agreement", _("Agreement")
    DRAFT = "draft", _("Draft")
    STRATEGY = "strategy", _("Strategy")
    OUTREACH_MATERIAL = "outreach-material", _("Outreach material and spaces")
    CALL = "call", _("Call or consultation")
    SYSTEMATIZATION = "systematization", _("Systematisation of results")
    PROTOTYPE = "prototype", _("Prototype")
    RESULTS_REPORT = "results-report", _("Results report")
    FINAL_DOCUMENT = "final-document", _("Final document")
    MINUTES = "minutes", _("Minutes")
    PROCEEDINGS = "proceedings", _("Proceedings")
    MICROSITE = "microsite", _("Microsite")
    PRESS_RELEASE = "press-release", _("Press release")
    PHOTOGRAPH = "photograph", _("Photograph")
    LINK = "link", _("Link")
    OTHER = "other", _("Other")


# Titles of lists of people, in small letters without accents: such a file begins private.
PEOPLE_TITLE = (
    r"\bdirectorio\b|\bpadron(es)?\b|\b(lista|listado|registro|relacion) (de |del )?"
    r"(asistencias?|asistentes|participantes|beneficiari[oa]s|personas|vecin[oa]s|contactos)\b"
)


class EvidenceState(models.TextChoices):
    """Where a piece of evidence stands in its review by a second person."""

    SUBMITTED = "submitted", _("Under review")
    ACCEPTED = "accepted", _("Accepted")
    RETURNED = "returned", _("Returned")
    WITHDRAWN = "withdrawn", _("Taken back")


# A piece in one of these counts as handed in.
STANDING_PIECES = (EvidenceState.SUBMITTED, EvidenceState.ACCEPTED)


# Stands where a decision would, once a review is taken back.
UNDONE = "undone"


class ReviewDecision(models.TextChoices):
    """What a reviewer may say."""

    ACCEPTED = "accepted", _("Accept")
    RETURNED = "returned", _("Return, with a reason")
