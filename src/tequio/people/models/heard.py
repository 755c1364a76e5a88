"""Who was heard, and for whom they speak (C15)."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.people.models.places import Jurisdiction
from tequio.record import queries as record


class Profile(models.Model):
    """What a person chose to say of themselves. It is only ever counted; empty is "not said".

    Nothing sensitive has a column here: that goes to `SensitiveCount`.
    """

    sector = models.CharField(max_length=16, blank=True)
    sex = models.CharField(max_length=8, blank=True)
    municipality = models.CharField(max_length=120, blank=True)

    class Meta:
        abstract = True


class SensitiveCount(models.Model):
    """All that is kept of the answers to one sensitive question at one event, questionnaire or consultation."""

    subject = models.CharField(max_length=160)  # the urn of that thing
    question = models.CharField(max_length=80)
    # Of the batches that are whole: how many were asked, and how many chose each option.
    people = models.PositiveIntegerField(default=0)
    counts = models.JSONField(default=dict)
    # The sealed sums of those asked since, and the day of the last.
    batch = models.TextField(blank=True)
    asked_on = models.DateField(null=True, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["subject", "question"], name="people_sensitive_count_once")]

    def __str__(self) -> str:
        return f"{self.question} at {self.subject}"


class Population(models.Model):
    """The people for whom a consultation or a gathering speaks, in figures and with their source."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="populations")
    name = models.CharField(_("name"), max_length=160)
    source = models.CharField(_("source"), max_length=300)
    total = models.PositiveIntegerField()
    # {sector|sex|municipality|groups: {code, or name of a municipality: people}}; any may lack.
    counts = models.JSONField(default=dict)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        return reverse("people:populations", args=[self.jurisdiction.slug])

    @property
    def urn(self) -> str:
        return record.urn("population", self.public_id)
