"""Requests about personal data, and the days that a place has to answer them."""

from __future__ import annotations

from datetime import date

from django.db import models
from django.urls import reverse

from tequio.kit import ids
from tequio.people.models import Jurisdiction
from tequio.people.rights.vocab import ANSWER_DAYS, Outcome, Right
from tequio.record import queries as record


class RightsRules(models.Model):
    """The deadline of a place whose own law is not the general one."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    answer_days = models.PositiveSmallIntegerField(default=ANSWER_DAYS)

    def __str__(self) -> str:
        return f"{self.answer_days} days"


class RightsRequest(models.Model):
    """Somebody asked a place to show, correct, erase or stop using her data. What she did herself names nobody."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.CASCADE, related_name="rights_requests")
    right = models.CharField(max_length=16, choices=Right.choices)
    email = models.EmailField(blank=True)
    language = models.CharField(max_length=16, blank=True)
    text = models.TextField(blank=True)
    # Whether whoever asked proved to read the address; of one that an office noted, the office checks who she is.
    is_proven = models.BooleanField(default=True)
    received_on = models.DateField()
    due_on = models.DateField()
    is_extended = models.BooleanField(default=False)
    extension = models.TextField(blank=True)
    outcome = models.CharField(max_length=12, choices=Outcome.choices, blank=True)
    answer = models.TextField(blank=True)
    earlier = models.TextField(blank=True)  # the answers that were corrected, each with its day
    answered_on = models.DateField(null=True, blank=True)
    # The last day to do what was granted; empty once it is done.
    effect_due_on = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["-received_on", "-pk"]

    def __str__(self) -> str:
        return f"{self.received_on.year}-{self.pk:04}"

    def get_absolute_url(self) -> str:
        return reverse("people:rights_request", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("rights-request", self.public_id)

    @property
    def right_name(self) -> str:
        """The right in one word."""
        return self.get_right_display().partition(":")[0]

    @property
    def next_due_on(self) -> date | None:
        """The last day for what the office still owes; None if it owes nothing."""
        return self.effect_due_on if self.outcome else self.due_on
