"""The day on which a word changed in a place."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.kit import ids
from tequio.people.models import Jurisdiction
from tequio.people.vocab import LONGEST_SOURCE
from tequio.record import queries as record


class TermDay(models.Model):
    """What a place stated of a term, with its source. The newest holds, and `Jurisdiction.term_days` repeats it."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    term = models.CharField(max_length=40)
    # The first day of the new word; none while the old one goes on.
    since = models.DateField(null=True, blank=True)
    source = models.TextField()
    source_url = models.URLField(max_length=LONGEST_SOURCE, blank=True)
    set_on = models.DateField()

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.term

    def get_absolute_url(self) -> str:
        return reverse("people:terms", args=[self.jurisdiction.slug])

    @property
    def urn(self) -> str:
        return record.urn("term-day", self.public_id)
