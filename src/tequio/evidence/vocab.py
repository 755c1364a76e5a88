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
    ACT = "act", _("Signed record")
    OFFICIAL_LETTER = "official-letter", _("Official letter")
    ATTENDANCE_LIST = "attendance-list", _("Attendance list")
    PROCEEDINGS = "proceedings", _("Proceedings")
    MICROSITE = "microsite", _("Microsite")
    PRESS_RELEASE = "press-release", _("Press release")
    PHOTOGRAPH = "photograph", _("Photograph")
    LINK = "link", _("Link")
    OTHER = "other", _("Other")


# A file of one of these kinds begins private, whatever is found in it.
PEOPLE_KINDS = (EvidenceKind.DIRECTORY, EvidenceKind.ATTENDANCE_LIST)

# Words of a file's name, in small letters without accents, that tell its kind; the first one said decides.
KIND_WORDS = {
    EvidenceKind.ATTENDANCE_LIST: "asistencias?|asistentes",
    EvidenceKind.DIRECTORY: "directorio|padron",
    EvidenceKind.OFFICIAL_LETTER: "oficios?",
    EvidenceKind.ACT: "actas?",
    EvidenceKind.MINUTES: "minutas?",
    EvidenceKind.AGREEMENT: "convenios?",
    EvidenceKind.CALL: "convocatorias?",
    EvidenceKind.PRESS_RELEASE: "comunicados?|boletin",
    EvidenceKind.REPORT: "reportes?|informes?",
}

# Where a link opens only for those whom its owner lets in; each with its subdomains.
SHARED_DRIVES = (
    "drive.google.com",
    "docs.google.com",
    "photos.google.com",
    "photos.app.goo.gl",
    "onedrive.live.com",
    "1drv.ms",
    "sharepoint.com",
    "dropbox.com",
    "box.com",
    "icloud.com",
)
DRIVE_ADVICE = _(
    "This link leads to a shared drive. Check that anyone with the link can view it, and nobody can edit it: try it "
    "in a private window. Better still, attach the files: a link can stop working."
)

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
