"""The words of gatherings (000§2, 002-OGP, 002-Apr, 003-Refl, 004-AC3)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.people.vocab import Sector


class Kind(models.TextChoices):
    """What people met for."""

    ACCOUNTABILITY = "accountability", _("Accountability session")  # R048
    MEETING = "meeting", _("Working meeting")
    TABLE = "table", _("Co-creation table")  # R053
    FORUM = "forum", _("Participation forum")  # R054
    DIALOGUE = "dialogue", _("Dialogue forum")  # R064
    FUTURE = "future", _("Future workshop")  # R055
    FOCUS_GROUP = "focus-group", _("Focus group")  # R058
    WORKSHOP = "workshop", _("Workshop")
    PRESENTATION = "presentation", _("Public presentation")
    OTHER = "other", _("Other")


class State(models.TextChoices):
    """Where a gathering stands on its way to the public."""

    DRAFT = "draft", _("Draft")
    ANNOUNCED = "announced", _("Announced")
    REPORTED = "reported", _("Reported")
    CANCELLED = "cancelled", _("Cancelled")


class Presence(models.TextChoices):
    """How people take part (C09)."""

    IN_PERSON = "in-person", _("In person")
    REMOTE = "remote", _("From afar")
    BOTH = "both", _("In person and from afar")


class LessonKind(models.TextChoices):
    """R049: what somebody takes away."""

    ACHIEVEMENT = "achievement", _("Achievement")
    CHALLENGE = "challenge", _("Challenge")
    LEARNING = "learning", _("Learning")
    RECOMMENDATION = "recommendation", _("Recommendation")


# What heads a list of each.
LESSON_HEADINGS = {
    LessonKind.ACHIEVEMENT: _("Achievements"),
    LessonKind.CHALLENGE: _("Challenges"),
    LessonKind.LEARNING: _("Learnings"),
    LessonKind.RECOMMENDATION: _("Recommendations"),
}

# What the report of a kind of gathering is called, where it has a name of its own (R064, R082).
REPORT_NAMES = {Kind.MEETING: _("Minute of the meeting"), Kind.DIALOGUE: _("Rapporteur's report")}

# The lists of a report, as its text names them.
MINUTE = ("parties", "decisions", "practices")
# The counts of one line of participants, as people.vocab.Sex names them.
COUNTS = ("women", "men", "other", "unsaid")
# The rows of a report. The last holds whoever gave no sector, and the sectors that would betray a few.
UNSORTED = "unsorted"
COUNTED_SECTORS = {**dict(Sector.choices), UNSORTED: _("Not broken down")}
# The four moments of an accountability session (002-OGP): a default that each session may change.
MOMENTS = (
    _("What was done"),
    _("What OGP says of it"),
    _("What to improve, and the challenges"),
    _("Closing"),
)
LONGEST_TITLE, LONGEST_LINE = 250, 500
MOST_PEOPLE = 100_000
FOR_SERVANTS = _("Its page will say so. It can then be published during an electoral period.")
PLACE_NEEDED = _("To announce it, give the place, the link or both, according to how people take part.")
