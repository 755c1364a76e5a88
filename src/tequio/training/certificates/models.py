"""Certificates, and the lists by which the record cites them. No column here decides whether one is valid."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.vocab import LONGEST_NAME
from tequio.kit import ids
from tequio.training.certificates.vocab import CODE_LENGTH, Ground
from tequio.training.models import Workshop


class CertificateList(models.Model):
    """The certificates that were issued at once, as canonical JSON: what they say, and a seal for each key."""

    workshop = models.ForeignKey(Workshop, on_delete=models.PROTECT, related_name="certificate_lists")
    sha256 = models.CharField(max_length=64, unique=True)
    document = models.TextField()

    def __str__(self) -> str:
        return self.sha256


class Certificate(models.Model):
    """That somebody attended. Its name, its code and whose it is are erased with their registration."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    workshop = models.ForeignKey(Workshop, on_delete=models.PROTECT, related_name="certificates")
    issued_in = models.ForeignKey(CertificateList, on_delete=models.PROTECT, related_name="+")
    key = models.CharField(max_length=64, unique=True)
    registration = models.ForeignKey(Registration, on_delete=models.SET_NULL, null=True, related_name="certificates")
    name = models.CharField(max_length=LONGEST_NAME, blank=True)
    # The name without accents or case, to search and sort.
    plain_name = models.TextField(blank=True)
    code = models.CharField(max_length=CODE_LENGTH, blank=True)
    revoked_for = models.CharField(max_length=8, choices=Ground.choices, blank=True)

    class Meta:
        ordering = ["plain_name", "pk"]

    def __str__(self) -> str:
        return self.public_id

    def get_absolute_url(self) -> str:
        """Where anybody verifies it; known only while its code is."""
        return reverse("training:verdict", args=[self.workshop.jurisdiction.slug, self.code])

    @property
    def spoken_code(self) -> str:
        return "-".join(self.code[start : start + 4] for start in range(0, len(self.code), 4)).upper()

    @property
    def can_be_printed(self) -> bool:
        return bool(self.name) and not self.revoked_for
