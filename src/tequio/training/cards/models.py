"""Data cards, the teams that got them, and pictures of what they built."""

from __future__ import annotations

from django.db import models

from tequio.catalogue.models import Column, Version
from tequio.files.models import File
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH
from tequio.kit import ids
from tequio.training.cards.vocab import LONGEST_QUESTION, LONGEST_TOPIC, Consent
from tequio.training.models import Workshop
from tequio.training.seating.models import Team


class DataCard(models.Model):
    """A question to one version of a dataset. It keeps no cell, and goes with the columns of an erased version."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    workshop = models.ForeignKey(Workshop, on_delete=models.CASCADE, related_name="cards")
    topic = models.CharField(max_length=LONGEST_TOPIC)
    question = models.CharField(max_length=LONGEST_QUESTION)
    grouped = models.ForeignKey(Column, on_delete=models.CASCADE, related_name="+")
    # Without one, rows are counted.
    summed = models.ForeignKey(Column, on_delete=models.CASCADE, null=True, blank=True, related_name="+")
    size = models.PositiveSmallIntegerField()
    is_public = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.topic}: {self.question}"

    @property
    def version(self) -> Version:
        return self.grouped.version


class Handout(models.Model):
    """The card with which a team works."""

    team = models.OneToOneField(Team, on_delete=models.CASCADE, related_name="handout")
    card = models.ForeignKey(DataCard, on_delete=models.CASCADE, related_name="handouts")

    def __str__(self) -> str:
        return str(self.team)


class GalleryPicture(models.Model):
    """What a team built. It is public as long as it exists."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    workshop = models.ForeignKey(Workshop, on_delete=models.PROTECT, related_name="pictures")
    file = models.ForeignKey(File, on_delete=models.PROTECT, related_name="+")
    # A small copy for pages; the file itself, where that is small.
    preview = models.ForeignKey(File, on_delete=models.PROTECT, related_name="+")
    # These two can be corrected; a file's own cannot.
    alt = models.CharField(max_length=TITLE_LENGTH)
    credit = models.CharField(max_length=CREDIT_LENGTH)
    consent = models.CharField(max_length=10, choices=Consent.choices)
    team = models.ForeignKey(Team, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    card = models.ForeignKey(DataCard, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.alt
