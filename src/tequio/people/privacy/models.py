"""The versions of a place's privacy notice."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.people.models import Jurisdiction


class PrivacyNotice(models.Model):
    """One version, which never changes. `Jurisdiction.short_notice` repeats what forms say of the newest."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="privacy_notices")
    number = models.PositiveIntegerField()
    published_on = models.DateField()
    # What the place wrote, by the fields of its form.
    stated = models.JSONField()
    # The whole notice as it was worded that day, and in which language.
    sections = models.JSONField()
    language = models.CharField(max_length=12)

    class Meta:
        ordering = ["-number"]
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "number"], name="people_one_privacy_version")]

    def __str__(self) -> str:
        return str(self.number)

    def get_absolute_url(self) -> str:
        return reverse("people:privacy_version", args=[self.jurisdiction.slug, self.number])
