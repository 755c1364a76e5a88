"""The frozen report of a workshop, where `reports` does not write it: in earlier releases, or without that part."""

from __future__ import annotations

from django.db import models

from tequio.files.models import Blob
from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.training.models import Workshop


class Report(models.Model):
    """The newest version of a report as a PDF (R176). Of earlier ones the record keeps the hash."""

    workshop = models.OneToOneField(Workshop, on_delete=models.PROTECT, related_name="report")
    number = models.PositiveSmallIntegerField(default=0)
    credit = models.CharField(max_length=CREDIT_LENGTH)
    licence = models.CharField(max_length=20, choices=Licence.choices)
    issued_on = models.DateField()
    reason = models.TextField(blank=True)
    pdf = models.ForeignKey(Blob, on_delete=models.PROTECT, related_name="+")
    # The hashes of earlier versions, by which the evidence that they became is found.
    earlier = models.JSONField(default=list, blank=True)
    # What it was made of: the gathering's revision, and the hash of its sections.
    revision = models.PositiveIntegerField()
    digest = models.CharField(max_length=64)

    def __str__(self) -> str:
        return f"{self.workshop_id}: {self.number}"
