"""The words of a jury (R148, R149; 001-CV5, CV6)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.kit.ids import PUBLIC_ID

JURY_ROUTE = rf"^(?P<jurisdiction>[-\w]+)/reconocimientos/jurados/(?P<public_id>{PUBLIC_ID})"


class Stage(models.TextChoices):
    """How far a jury has come. It never goes back."""

    FORMING = "forming", _("Forming the jury")
    RUBRIC = "rubric", _("Rubric")
    SCORING = "scoring", _("Sealed round")
    CALIBRATION = "calibration", _("Calibration")
    CLOSED = "closed", _("Final order")
    PUBLISHED = "published", _("Public scores")


BEFORE_RUBRIC = (Stage.FORMING, Stage.RUBRIC)
BEFORE_REVEAL = (*BEFORE_RUBRIC, Stage.SCORING)


class SeatState(models.TextChoices):
    """How far whoever sits in a seat has come."""

    INVITED = "invited", _("Has not accepted yet")
    ACCEPTED = "accepted", _("Accepted the seat")
    DECLARED = "declared", _("Made the declaration of conflicts")
    SEALED = "sealed", _("Sealed the ballot")


class Amendment(models.TextChoices):
    """What may change in a jury whose list is public, each time with a reason."""

    RULES = "rules", _("Its rules changed")
    ADDED = "added", _("A seat was added")
    REPLACED = "replaced", _("A member was replaced")
    REMOVED = "removed", _("A seat was removed")
    ABSENT = "absent", _("An absence was noted")
    SECOND_CALL = "second-call", _("The jury goes on, on second call, without a ballot")
    UNSIGNED = "unsigned", _("The ruling was published without a signature")
    RAISED = "conflict-raised", _("A conflict of interest was pointed out")
    SET_ASIDE = "set-aside", _("A score was set aside for a conflict of interest")
    ADDENDUM = "addendum", _("An addendum to the ruling was published")


class Matter(models.TextChoices):
    """What a jury votes on."""

    RUBRIC = "rubric", _("Rubric")
    CLOSE = "close", _("End of the calibration")
    TIE = "tie", _("Tie-break")


# What the call of 2020 recognises (001-CV7). It gave no weights: these only fill the form of a first proposal.
DEFAULT_CRITERIA = (
    (_("Impact"), 20),
    (_("Lasting significance"), 20),
    (_("Transparency and access to information"), 15),
    (_("Citizen participation"), 15),
    (_("Accountability"), 15),
    (_("Civic or technological innovation"), 15),
)
BEST_MARK = 10  # the longest scale, and the one that is offered
LEAST_SCORES = 3
OUTLIER_POINTS = 20
MOST_SEATS = 25
LONGEST_LINE = 160
LONGEST_WORDS = 2000
KEPT_DAYS = 365  # who sat in a jury, and their private words, after the last day to score
LEAST_VOICES = 2  # of other jurors, to set aside a score whose own juror does not
WAIT_DAYS = 10  # for a ballot past the last day, for a vote to close and for a signature, before fewer are enough
TIE_DAYS = 7  # that a jury has to break a tie, before any of its members may draw lots
STALLED_DAYS = 60  # after the last day to score, from which a call whose scores are not final may be cancelled
