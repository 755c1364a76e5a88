"""The sums of an observatory."""

from __future__ import annotations

from django.db import models

from tequio.people.models import Jurisdiction


class CountryTally(models.Model):
    """What one page counts, as of a revision. It holds keys of places and commitments, and none of their names."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=30)
    revision = models.PositiveIntegerField()
    counted_at = models.DateTimeField()
    figures = models.JSONField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "name"], name="observatory_tally_once")]

    def __str__(self) -> str:
        return f"{self.name}/{self.revision}"
