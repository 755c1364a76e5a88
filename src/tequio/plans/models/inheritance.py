"""Who answered for a commitment before: what a successor took over from an institution that ended."""

from __future__ import annotations

from datetime import date, timedelta

from django.db import models

from tequio.people.models import Institution
from tequio.plans.models.commitment import Commitment


class Inheritance(models.Model):
    """The part of an institution in a commitment passed to another. It is part of the public text. Never changed.

    `steps` are the milestones for which the former answered, as they were then: `milestone` (urn), `ends_on`, `status`
    (empty if nobody had reported), the `reported` and `verified` fractions of an unfinished one, and `is_shared` where
    the successor answered for it already.
    """

    commitment = models.ForeignKey(Commitment, on_delete=models.CASCADE, related_name="inheritances")
    former = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    successor = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    succession = models.CharField(max_length=160)  # its urn
    since = models.DateField()  # the successor's first day
    steps = models.JSONField(default=list)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.former_id} → {self.successor_id}"

    @property
    def until(self) -> date:
        """The former's last day."""
        return self.since - timedelta(days=1)
