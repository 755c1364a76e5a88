"""The words of bodies and their procedure (R063, R065, R069, R072, R079, R080, R083, R086)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class BodyKind(models.TextChoices):
    """What a body is."""

    SECRETARIAT = "secretariat", _("Technical secretariat")
    COALITION = "coalition", _("Coalition")
    COMMITTEE = "committee", _("Coordinating committee")
    WORKING_GROUP = "working-group", _("Working group")  # R065
    COMMISSION = "commission", _("Working commission")  # R063
    MONITORING = "monitoring", _("Monitoring body")
    JURY = "jury", _("Jury")
    CORE = "core", _("Civil-society core")  # R061
    NATIONAL = "national", _("National coordination space")  # R083


class Capacity(models.TextChoices):
    """R073: as what somebody takes part. Only the first two fill a seat."""

    TITULAR = "titular", pgettext_lazy("capacity", "Titular")
    SUBSTITUTE = "substitute", pgettext_lazy("capacity", "Substitute")
    FACILITATION = "facilitation", pgettext_lazy("capacity", "Facilitation")
    GUEST = "guest", pgettext_lazy("capacity", "Guest")
    PRESENTER = "presenter", pgettext_lazy("capacity", "Presenter")


SEATED = (Capacity.TITULAR, Capacity.SUBSTITUTE)


class Threshold(models.TextChoices):
    """R072: how many of the seats that count make quorum."""

    ANY = "any", _("Whoever is present")
    THIRD = "third", _("At least a third of the seats")
    HALF = "half", _("At least half of the seats")
    MAJORITY = "majority", _("More than half of the seats")
    TWO_THIRDS = "two-thirds", _("At least two thirds of the seats")
    THREE_QUARTERS = "three-quarters", _("At least three quarters of the seats")
    ALL = "all", _("All the seats")


class Majority(models.TextChoices):
    """R074: how many votes in favour approve."""

    SIMPLE = "simple", _("More votes in favour than against")
    PRESENT = "present", _("More than half of those present who may vote")
    TWO_THIRDS = "two-thirds", _("At least two thirds of those present who may vote")
    SEATS = "seats", _("More than half of all the seats that have a vote")
    UNANIMITY = "unanimity", _("All those present who may vote")


class Tie(models.TextChoices):
    """What follows from as many votes in favour as against."""

    FAILS = "fails", _("A tie does not approve")
    CASTING = "casting", _("Whoever presides has the casting vote")


class HolderState(models.TextChoices):
    """Where somebody stands in the chain of a seat (R086), as the record tells it: a term may have run out since."""

    WAITING = "waiting", _("Waits for the body to take note")
    ACCREDITED = "accredited", pgettext_lazy("holder", "Accredited")
    ENDED = "ended", pgettext_lazy("holder", "Left the seat")
    WITHDRAWN = "withdrawn", _("Nomination without effect")


# The columns of a body that say how it decides, and how long its members stay.
PROCEDURE = (
    "quorum",
    "second_quorum",
    "remote_counts",
    "recused_counts",
    "majority",
    "tie",
    "notice_days",
    "urgent_notice_days",
    "second_notice_days",
    "notice_in_working_days",
    "most_absences",
    "after_absences",
    "term_months",
    "most_renewals",
    "renewal_conditions",
)
POWERS = ("presides", "facilitates", "counts", "has_vote")  # the columns of a seat that say what it may do
MOST_SEATS = 200
MOST_DAYS, MOST_MONTHS = 90, 120  # of a notice; of a term
TERM_WARNING_DAYS = 60  # R079: so long before a term ends, it stands on the desk
LONGEST_TITLE, LONGEST_LINE, LONGEST_TEXT = 250, 500, 20_000
# The roles that keep every body of their place.
KEEPERS = ("coordination", "facilitation")

# What is begun for a body, by the name of its address.
BODY_TASKS = {
    "draft_session": _("Call a session"),
    "import_acts": _("Import minutes"),
    "add_seat": _("Add a seat"),
    "found_commission": _("Add a commission"),
    "draft_charter": _("Write a body's rules"),
    "open_reform": _("Begin a reform"),
    "plan_rotation": _("Plan a body's turns"),
    "draft_appeal": _("Call on civil society"),
}
