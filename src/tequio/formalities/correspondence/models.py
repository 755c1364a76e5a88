"""Official letters."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.formalities.correspondence.vocab import Direction
from tequio.kit import ids
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


class Letter(models.Model):
    """An official letter (R084). `number` is as it was written; `number_key` is what finds it however it is spelled."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="letters")
    direction = models.CharField(max_length=3, choices=Direction.choices, default=Direction.IN)
    number = models.CharField(_("number"), max_length=120, blank=True)
    number_key = models.CharField(max_length=120, blank=True)
    subject = models.CharField(_("subject"), max_length=500)
    dated_on = models.DateField(_("date of the letter"))
    scan = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    is_public = models.BooleanField(default=False)

    class Meta:
        ordering = ["-dated_on", "-pk"]

    def __str__(self) -> str:
        return self.number or self.subject

    def get_absolute_url(self) -> str:
        return reverse("formalities:letter", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("letter", self.public_id)
