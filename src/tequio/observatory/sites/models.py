"""Shared lists of sites, their catalogues, and what changed on them."""

from __future__ import annotations

from django.db import models

from tequio.kit import ids
from tequio.observatory.models import ObservedPlace, ObservedSite
from tequio.observatory.sites.vocab import LIST_TROUBLES, ChangeKind
from tequio.observatory.vocab import LONGEST_ADDRESS, LONGEST_TITLE
from tequio.people.models import Jurisdiction


class SharedList(models.Model):
    """A table of sites that people keep together somewhere else. `skipped` are its rows without a usable address."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    address = models.CharField(max_length=LONGEST_ADDRESS)
    read_at = models.DateTimeField(null=True, blank=True)
    count = models.PositiveIntegerField(default=0)
    skipped = models.JSONField(default=list, blank=True)
    trouble = models.CharField(max_length=12, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "address"], name="observatory_list_once")]

    def __str__(self) -> str:
        return self.address

    @property
    def trouble_in_words(self) -> str:
        return str(LIST_TROUBLES.get(self.trouble, ""))


class ObservedDataset(models.Model):
    """A line of another site's catalogue. Its rows stay there."""

    place = models.ForeignKey(ObservedPlace, on_delete=models.CASCADE, related_name="datasets")
    key = models.CharField(max_length=200)
    title = models.CharField(max_length=LONGEST_TITLE)
    url = models.CharField(max_length=LONGEST_ADDRESS, blank=True)
    updated_on = models.DateField(null=True, blank=True)
    due_on = models.DateField(null=True, blank=True)

    def __str__(self) -> str:
        return self.title


class ObservedChange(models.Model):
    """One thing that changed on a site. Of how it stands, with what was found: mending a site does not unsay that."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    site = models.ForeignKey(ObservedSite, on_delete=models.CASCADE, related_name="changes")
    at = models.DateTimeField()
    kind = models.CharField(max_length=12, choices=ChangeKind.choices)
    title = models.TextField(blank=True)
    was = models.CharField(max_length=LONGEST_TITLE, blank=True)
    now = models.CharField(max_length=LONGEST_TITLE, blank=True)
    reason = models.TextField(blank=True)
    findings = models.JSONField(default=list, blank=True)
    proof = models.TextField(blank=True)

    def __str__(self) -> str:
        return self.title
