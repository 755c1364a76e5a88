"""The words of sessions and agendas (R070, R071, C09)."""

from __future__ import annotations

from datetime import timedelta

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
    ACT = "act", _("Reading, approval and signature of the minutes")
    OTHER = "other", _("Other")


# The points that a new agenda begins with; the FIXED ones cannot be taken off it.
SKELETON = {
    ItemKind.ROLL: ItemKind.ROLL.label,
    ItemKind.PROPOSALS: _("Proposal of subjects for the general matters"),
    ItemKind.AGENDA: _("Reading and, if it is so decided, approval of the agenda"),
    ItemKind.SPECIFIC: ItemKind.SPECIFIC.label,
    ItemKind.GENERAL: ItemKind.GENERAL.label,
    ItemKind.ACT: _("Reading and, if it is so decided, approval and signature of the minutes"),
}
FIXED = (ItemKind.ROLL, ItemKind.AGENDA, ItemKind.ACT)
AHEAD = (SessionState.DRAFT, SessionState.CALLED)
ENDED = (SessionState.CANCELLED, SessionState.NOT_HELD, SessionState.CLOSED)
# How each state stands out (web/states.py).
BADGES: dict[str, str] = dict.fromkeys(SessionState.values, "") | {
    SessionState.DRAFT: "draft",
    SessionState.CANCELLED: "incomplete",
    SessionState.NOT_HELD: "incomplete",
    SessionState.SUSPENDED: "warning",
    SessionState.CLOSED: "done",
}


class Change(models.TextChoices):
    """What happened to a call after it left."""

    MOVED = "moved", _("The day or the hour changed.")
    DETAILS = "details", _("The place, the purpose or the way to take part changed.")
    ADDED = "added", _("A matter was added.")
    REWORDED = "reworded", _("A matter was worded anew.")
    WITHDRAWN = "withdrawn", _("A matter was withdrawn.")
    PAPER_ADDED = "paper-added", _("A paper was added.")
    PAPER_REMOVED = "paper-removed", _("A paper was taken away.")
    CANCELLED = "cancelled", _("This session was cancelled.")
    RESTORED = "restored", _("The cancellation was taken back: the session will take place.")


# What people write about when, where and what for.
COLUMNS = (
    "kind",
    "number",
    "objective",
    "starts_at",
    "minutes",
    "mode",
    "venue",
    "room",
    "street",
    "accessibility",
    "remote_url",
    "remote_is_public",
    "watch_url",
    "on_implementation",
)
WORKING_NOTICE = _("Working days of notice: %(given)s. The rule asks for %(owed)s.")
CALENDAR_NOTICE = _("Calendar days of notice: %(given)s. The rule asks for %(owed)s.")
LONGEST_ITEM, LONGEST_MINUTES, USUAL_MINUTES = 2000, 1440, 120
MOST_ITEMS, MOST_PAPERS = 99, 300
# Changes of an agenda that follow each other so closely reach the seats in one mail.
QUIET = timedelta(minutes=15)
