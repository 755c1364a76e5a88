"""What jurors write for themselves, what they seal, and what is published of it (decision 0036)."""

from __future__ import annotations

from django.db import models

from tequio.practices.applications.models import Application
from tequio.practices.juries.models import Juror, Jury


class Scorecard(models.Model):
    """What a juror thinks of an application. Its marks are a draft: only those in an envelope count."""

    member = models.ForeignKey(Juror, on_delete=models.CASCADE, related_name="cards")
    application = models.ForeignKey(Application, on_delete=models.CASCADE, related_name="scorecards")
    # In the order of the criteria; null where there is none yet.
    marks = models.JSONField()
    for_applicant = models.TextField(blank=True)
    for_jury = models.TextField(blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["member", "application"], name="practices_scorecard_once")]

    def __str__(self) -> str:
        return f"scorecard {self.pk}"

    @property
    def is_whole(self) -> bool:
        """Whether it can be sealed."""
        return None not in self.marks and bool(self.for_applicant)


class Envelope(models.Model):
    """A ballot, a revision or a decision, with its salt. The record holds its digest; it never changes."""

    jury = models.ForeignKey(Jury, on_delete=models.PROTECT, related_name="envelopes")
    # Canonical JSON, as it was hashed.
    text = models.TextField()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"envelope {self.pk}"


class ScoreFile(models.Model):
    """Every envelope of a jury and the ranking that follows from them, as they were published with the ruling."""

    jury = models.OneToOneField(Jury, on_delete=models.PROTECT, related_name="+")
    text = models.TextField()

    def __str__(self) -> str:
        return f"scores of jury {self.jury_id}"
