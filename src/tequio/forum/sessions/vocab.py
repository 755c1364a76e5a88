"""The words of sessions and agendas (R070, R071, C09)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class SessionKind(models.TextChoices):
    """R070."""

    ORDINARY = "ordinary", pgettext_lazy("session", "Ordinary")
    EXTRAORDINARY = "extraordinary", pgettext_lazy("session", "Extraordinary")


class SessionMode(models.TextChoices):
    """C09."""

    IN_PERSON = "in-person", pgettext_lazy("session", "In person")
    REMOTE = "remote", pgettext_lazy("session", "Remote")
    BOTH = "both", pgettext_lazy("session", "In person and remote")


class SessionState(models.TextChoices):
    """Where a session stands. From `called` on it is public; `floor` moves it from there."""

    DRAFT = "draft", _("Draft")
    CALLED = "called", pgettext_lazy("session", "Called")
    CANCELLED = "cancelled", pgettext_lazy("session", "Cancelled")
    NOT_HELD = "not-held", pgettext_lazy("session", "Not held, for lack of quorum")
    OPEN = "open", pgettext_lazy("session", "In session")
    SUSPENDED = "suspended", pgettext_lazy("session", "Suspended")
    CLOSED = "closed", pgettext_lazy("session", "Held")


class ItemKind(models.TextChoices):
    """R071: the points that every agenda has, and any other."""

    ROLL = "roll", _("Roll call and declaration of quorum")
    PROPOSALS = "proposals", _("Proposal of general matters")
    AGENDA = "agenda", _("Reading and approval of the agenda")
    SPECIFIC = "specific", _("Specific matters")
    GENERAL = "general", _("General matters")
    ACT = "act", _("Reading, approval and signature of the act")
    OTHER = "other", _("Other")
