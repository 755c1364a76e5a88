"""The words of calls for practices. Their defaults are those of the national call of 2020 (001-CV)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.ids import PUBLIC_ID

CALL_ROUTE = rf"^(?P<jurisdiction>[-\w]+)/reconocimientos/(?P<public_id>{PUBLIC_ID})"
LONGEST_LINE = 200
LONGEST_TEXT = 20_000
WINNERS, MENTIONS = 3, 2  # 001-CV7
YEARS = 5  # in which a practice began, the last being that of the call's opening (001-CV1)
# In characters; "criteria" is for the five of them together (001-CV4).
LIMITS = {"objective": 500, "before": 500, "milestones": 250, "criteria": 700, "results": 500}
LIMITED = {
    "objective": _("Objective of the practice"),
    "before": _("How things stood before"),
    "milestones": _("Main milestones"),
    "criteria": _("How it contributes, in the five criteria together"),
    "results": _("How things stand now: results"),
}

# What a correction may change of a public call, and what stays as it was published.
WORDS = (
    "title",
    "legal_basis",
    "considerations",
    "objective",
    "objectives",
    "bases",
    "contact",
    "guide_title",
    "guide_url",
    "jury_by",
    "results_by",
    "ceremony_on",
    "ceremony",
)
RULES = (
    "opens_at",
    "closes_at",
    "is_extensible",
    "winners",
    "mentions",
    "limits",
    "tolerance",
    "began_from",
    "began_until",
    "sectors",
    "stages",
    "components",
    "needs_partners",
    "needs_evidence",
)


class CallState(models.TextChoices):
    """Who sees a call."""

    DRAFT = "draft", pgettext_lazy("call for practices", "Draft")
    PUBLISHED = "published", pgettext_lazy("call for practices", "Published")
    CANCELLED = "cancelled", pgettext_lazy("call for practices", "Cancelled")


class CallPhase(models.TextChoices):
    """Where a call stands at an instant."""

    DRAFT = "draft", pgettext_lazy("call for practices", "Draft")
    COMING = "coming", pgettext_lazy("call for practices", "Opens soon")
    OPEN = "open", pgettext_lazy("call for practices", "Open")
    CLOSED = "closed", pgettext_lazy("call for practices", "Closed")
    CANCELLED = "cancelled", pgettext_lazy("call for practices", "Cancelled")


class Component(models.TextChoices):
    """What a practice of open government has (001-CV3)."""

    TRANSPARENCY = "transparency", _("Transparency or access to information")
    PARTICIPATION = "participation", _("Citizen participation")
    ACCOUNTABILITY = "accountability", _("Accountability")
    INNOVATION = "innovation", _("Civic or technological innovation")


class Maturity(models.TextChoices):
    """How far a practice has come (001-CV1)."""

    EARLY = "early", _("In an early stage")
    ADVANCED = "advanced", _("In an advanced stage")
    CONCLUDED = "concluded", pgettext_lazy("practice", "Concluded")


RETURN_DAYS = 10  # in which the cancellation of a call that had closed can be taken back
