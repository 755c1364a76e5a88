"""What is signed, and by whom."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.files.models import Blob
from tequio.kit import ids
from tequio.people.models import Jurisdiction, Office
from tequio.record import queries as record


class Instrument(models.Model):
    """A PDF that never changes, put to those who sign it. `about` is the urn of what it is the paper of."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="instruments")
    about = models.CharField(max_length=160)
    title = models.CharField(max_length=500)
    pdf = models.ForeignKey(Blob, on_delete=models.PROTECT, related_name="+")
    frozen_at = models.DateTimeField()
    # When no line waited any more.
    completed_at = models.DateTimeField(null=True, blank=True)
    voided_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("formalities:instrument", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("instrument", self.public_id)

    @property
    def sha256(self) -> str:
        return self.pdf_id


class Signatory(models.Model):
    """A line of the signature sheet, in the words that it was frozen with. `office` may sign it in the platform."""

    instrument = models.ForeignKey(Instrument, on_delete=models.CASCADE, related_name="signatories")
    order = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=250)
    institution = models.CharField(max_length=250, blank=True)
    name = models.CharField(max_length=200, blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["order"]

    def __str__(self) -> str:
        return self.title
