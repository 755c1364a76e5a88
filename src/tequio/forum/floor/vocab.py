"""The words of what happens in a session (R072–R075)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class StepKind(models.TextChoices):
    """What the secretary notes."""

    ARRIVAL = "arrival", _("Arrival")
    DEPARTURE = "departure", _("Departure")
    RECUSAL = "recusal", _("Recusal")
    OPENING = "opening", _("Quorum is declared")
    NOT_HELD = "not-held", _("There is no quorum")
    ITEM = "item", _("Point of the agenda")
    SUSPENSION = "suspension", _("The session is suspended")
    RESUMPTION = "resumption", _("The session is resumed")
    INTERVENTION = "intervention", _("Intervention")
    VOTING = "voting", _("A vote is opened")
    RESULT = "result", _("Result of a vote")
    AGREEMENT = "agreement", pgettext_lazy("session", "Agreement")
    ACCREDITATION = "accreditation", _("Accreditation of a substitute")
    SUCCESSION = "succession", _("A seat passes to a successor")
    CORRECTION = "correction", _("An agreement is corrected")
    RECOUNT = "recount", _("The roll call is corrected")
    RETALLY = "retally", _("The count of a vote is corrected")
    RENAMING = "renaming", _("A guest's details are corrected")
    STRIKE = "strike", _("A note is struck out")
    CLOSING = "closing", _("The session is closed")


class VoteMethod(models.TextChoices):
    """How a vote is taken."""

    UNANIMITY = "unanimity", _("By unanimity")
    ROLL_CALL = "roll-call", _("Seat by seat")
    TOTALS = "totals", _("By show of hands")
    SECRET = "secret", _("By secret ballot")


class VotePurpose(models.TextChoices):
    """What follows from a vote that approves."""

    MATTER = "matter", _("A matter")
    AGENDA = "agenda", _("The agenda")
    ACT = "act", _("Minutes of a session")
    OTHER = "other", _("To postpone, reject or send back")


class Ballot(models.TextChoices):
    """What a seat says."""

    YES = "yes", _("In favour")
    NO = "no", _("Against")
    ABSTAIN = "abstain", _("Abstention")


class VoteResult(models.TextChoices):
    """How a vote ended."""

    APPROVED = "approved", pgettext_lazy("vote", "Approved")
    REJECTED = "rejected", pgettext_lazy("vote", "Not approved")


class Fate(models.TextChoices):
    """What a correction of the roll, or of a count, does to a step. Only those of a vote are said in words."""

    STRUCK = "struck"
    ADDED = "added"
    BASELESS = "baseless"
    RECOUNTED = "recounted", _("Its result stands.")
    NO_QUORUM = "no-quorum", _("There was no quorum: the vote is annulled, and must be taken again.")
    OVERTURNED = "overturned", _("The result would be another: the vote is annulled, and must be taken again.")
    UNSURE = "unsure", _("The result could be another: the vote is annulled, and must be taken again.")


class AgreementKind(models.TextChoices):
    """R074: an informative one has no vote."""

    DECISION = "decision", pgettext_lazy("agreement", "Decision")
    INFORMATIVE = "informative", pgettext_lazy("agreement", "Informative")


# The corrections that count votes again: of the roll, and of one vote.
RECOUNTS = (StepKind.RECOUNT, StepKind.RETALLY)
# The steps that nobody did in the room: none is struck out, and a session may have ended before them.
FIRM = (StepKind.STRIKE, StepKind.CORRECTION, StepKind.SUCCESSION, StepKind.RENAMING, *RECOUNTS)
LONGEST_KEY = 64
# The accreditation that follows from a vote has the key of that vote, and this.
ACCREDITS = "-a"
MOST_STEPS = 5000
