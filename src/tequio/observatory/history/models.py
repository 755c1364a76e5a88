"""Where past commitments come from, and how the files of each source are read."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.kit import ids
from tequio.observatory.history.vocab import LONGEST_NAME
from tequio.observatory.vocab import LONGEST_ADDRESS
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


class HistorySource(models.Model):
    """A workbook that somebody else keeps. The keys of its places begin with its public id."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    name = models.CharField(max_length=LONGEST_NAME)
    credit = models.CharField(max_length=LONGEST_ADDRESS)
    address = models.CharField(max_length=LONGEST_ADDRESS, blank=True)
    is_public = models.BooleanField(default=False)
    memory = models.JSONField(default=dict, blank=True)  # the answers about all its files; never public

    # Of the file that was imported last.
    imported_at = models.DateTimeField(null=True, blank=True)
    dated_on = models.DateField(null=True, blank=True)
    sha256 = models.CharField(max_length=64, blank=True)
    columns = models.JSONField(default=list, blank=True)  # pairs: a heading, and what it holds
    words = models.JSONField(default=list, blank=True)  # pairs: a word, and its fate
    commitments = models.PositiveIntegerField(default=0)
    skipped = models.PositiveIntegerField(default=0)

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        return self.url_of("source")

    def url_of(self, page: str) -> str:
        """Return the address of one of its pages."""
        return reverse(f"observatory:{page}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("history-source", self.public_id)


class HistoryUpload(models.Model):
    """A file that is not imported yet. Its cells are `held` by `files`: for a day, and in no backup."""

    source = models.OneToOneField(HistorySource, on_delete=models.CASCADE, related_name="+")
    held = models.CharField(max_length=64)
    sha256 = models.CharField(max_length=64)
    dated_on = models.DateField()
    answers = models.JSONField(default=dict, blank=True)  # sheet, top, place, order, columns, words
    stamp = models.CharField(max_length=10, default=ids.public_id)  # another after every change

    def __str__(self) -> str:
        return self.sha256
