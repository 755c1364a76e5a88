"""Juries, their seats, who sits in them, and what they vote on. Whoever changes any locks the call first."""

from __future__ import annotations

from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit import ids
from tequio.people.models import Institution, Jurisdiction, User
from tequio.practices.juries.vocab import (
    LEAST_SCORES,
    LONGEST_LINE,
    OUTLIER_POINTS,
    STALLED_DAYS,
    TIE_DAYS,
    Matter,
    SeatState,
    Stage,
)
from tequio.practices.models import Call
from tequio.record import queries as record
from tequio.web.ways import Link


class Jury(models.Model):
    """Those who judge the applications of a call (R148: Comité Dictaminador), and their rules."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    call = models.OneToOneField(Call, on_delete=models.PROTECT, related_name="jury")
    stage = models.CharField(max_length=12, choices=Stage.choices, default=Stage.FORMING)
    published_on = models.DateField(null=True, blank=True)
    scores_due = models.DateField()
    # How many ballots it takes; empty: more than half of the seats.
    quorum = models.PositiveSmallIntegerField(null=True, blank=True)
    least_scores = models.PositiveSmallIntegerField(default=LEAST_SCORES)
    outlier_points = models.PositiveSmallIntegerField(default=OUTLIER_POINTS)
    tie_days = models.PositiveSmallIntegerField(default=TIE_DAYS)
    stalled_days = models.PositiveSmallIntegerField(default=STALLED_DAYS)
    # Counts what was put to its vote.
    motions_made = models.PositiveIntegerField(default=0)
    # Once approved: {criteria: [{name, weight}], best_mark, guide, version, on, for, against}, for ever.
    rubric = models.JSONField(default=dict, blank=True)
    # [{on, what, institution, reason}], since its list is public.
    amendments = models.JSONField(default=list, blank=True)
    # Of the file with every score, once that is public.
    scores_sha256 = models.CharField(max_length=64, blank=True)

    def __str__(self) -> str:
        return _("Jury of “%(title)s”") % {"title": self.call.title}

    def get_absolute_url(self) -> str:
        return reverse("practices:jury", args=[self.place.slug, self.public_id])

    def address(self, name: str, *more: Any) -> str:
        """Return the address of one of its pages."""
        return reverse(f"practices:jury_{name}", args=[self.place.slug, self.public_id, *more])

    @property
    def place(self) -> Jurisdiction:
        return self.call.jurisdiction

    @property
    def link(self) -> Link:
        """The way back to its page."""
        return Link(_("Jury"), self.get_absolute_url())

    @property
    def urn(self) -> str:
        return record.urn("jury", self.public_id)

    @property
    def chain(self) -> dict[str, Any]:
        """Where its events belong."""
        return {"tenant": self.place.urn, "subject": self.urn}

    @property
    def is_public(self) -> bool:
        return self.stage != Stage.FORMING


class JurySeat(models.Model):
    """The place of an institution in a jury: all that is public of a juror. It is what acts in the record."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jury = models.ForeignKey(Jury, on_delete=models.CASCADE, related_name="seats")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="jury_seats")
    post = models.CharField(max_length=LONGEST_LINE, blank=True)
    designated_by = models.CharField(max_length=LONGEST_LINE, blank=True)
    state = models.CharField(max_length=8, choices=SeatState.choices, default=SeatState.INVITED)
    is_absent = models.BooleanField(default=False)
    # Of its sealed ballot.
    digest = models.CharField(max_length=64, blank=True)

    is_visitor = False

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["jury", "institution"], name="practices_seat_once")]

    def __str__(self) -> str:
        return str(self.institution)

    @property
    def urn(self) -> str:
        return record.urn("juror", self.public_id)

    @property
    def handle(self) -> str:
        """What the record shows of whoever sits here, whatever office they may also hold."""
        return self.urn

    @property
    def edit_link(self) -> Link:
        """The page where it is changed."""
        return Link(str(self.jury), self.jury.get_absolute_url())

    @property
    def is_sealed(self) -> bool:
        return self.state == SeatState.SEALED


class Juror(models.Model):
    """Who sits in a seat: an account, not an office. Private. A replaced one takes their drafts along."""

    seat = models.OneToOneField(JurySeat, on_delete=models.CASCADE, related_name="member")
    account = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    # Until the invitation is accepted.
    email = models.EmailField(blank=True)
    token_hash = models.CharField(max_length=64, unique=True, null=True, blank=True)
    expires_at = models.DateTimeField(null=True, blank=True)
    # The applications (urns) with which they declared a conflict (once sealed: all that they have), and what it is.
    conflicts = models.JSONField(default=list, blank=True)
    explanation = models.TextField(blank=True)

    def __str__(self) -> str:
        return f"juror of seat {self.seat_id}"


class JuryMotion(models.Model):
    """What a juror puts to the others. It goes once its matter is decided."""

    mover = models.ForeignKey(Juror, on_delete=models.CASCADE, related_name="motions")
    number = models.PositiveIntegerField()
    matter = models.CharField(max_length=8, choices=Matter.choices)
    content = models.JSONField()

    class Meta:
        ordering = ["number"]

    def __str__(self) -> str:
        return _("Proposal %(number)s") % {"number": self.number}


class JuryVote(models.Model):
    """A juror's yes or no to a motion; they may change it while the motion stands."""

    motion = models.ForeignKey(JuryMotion, on_delete=models.CASCADE, related_name="votes")
    member = models.ForeignKey(Juror, on_delete=models.CASCADE, related_name="+")
    is_for = models.BooleanField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["motion", "member"], name="practices_vote_once")]

    def __str__(self) -> str:
        return f"vote on {self.motion_id}"
