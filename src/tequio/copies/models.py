"""The copy of a link."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.copies.vocab import LONGEST_ADDRESS, TROUBLES, CopyState
from tequio.files.models import Blob
from tequio.files.vocab import Cause
from tequio.kit import ids
from tequio.people.models import Jurisdiction, Office
from tequio.record import queries as record


class LinkCopy(models.Model):
    """What an address held when something cited it (X09). Once it is made, nothing takes its place.

    `citation` is the code of the column that holds the link, `cited_by` the public id of the thing that shows it.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    citation = models.CharField(max_length=80)
    cited_by = models.CharField(max_length=10)
    original = models.CharField(max_length=LONGEST_ADDRESS, db_index=True)
    office = models.ForeignKey(Office, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    noticed_at = models.DateTimeField()
    state = models.CharField(max_length=10, choices=CopyState.choices, default=CopyState.WAITING)
    reason = models.TextField(blank=True)
    # As the record says, now and ever.
    is_listed = models.BooleanField(default=False)
    was_listed = models.BooleanField(default=False)

    blob = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    sha256 = models.CharField(max_length=64, blank=True)
    size = models.PositiveIntegerField(default=0)
    media_type = models.CharField(max_length=100, blank=True)
    extension = models.CharField(max_length=10, blank=True)
    taken_at = models.DateTimeField(null=True, blank=True)
    taken_on = models.DateField(null=True, blank=True)
    cause = models.CharField(max_length=10, choices=Cause.choices, blank=True)
    left_out = models.PositiveIntegerField(default=0)  # pictures of a page, columns of a table
    words = models.JSONField(default=list, blank=True)  # some of a page, by which it is known again

    next_at = models.DateTimeField(null=True, blank=True, db_index=True)
    tries = models.PositiveSmallIntegerField(default=0)
    trouble = models.CharField(max_length=12, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    rests_until = models.DateTimeField(null=True, blank=True)  # its host said so
    failed_days = models.PositiveSmallIntegerField(default=0)
    lost_on = models.DateField(null=True, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cited_by", "citation", "original"], name="copies_one_each")]
        indexes = [models.Index(fields=["jurisdiction", "state"], name="copies_by_state")]

    def __str__(self) -> str:
        return self.original

    def get_absolute_url(self) -> str:
        return reverse("copies:copy", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("copy", self.public_id)

    @property
    def content_url(self) -> str:
        """Where its bytes are read."""
        return reverse("copies:content", args=[self.jurisdiction.slug, self.public_id, self.extension])

    @property
    def is_shown(self) -> bool:
        return self.is_listed and self.state == CopyState.KEPT

    @property
    def is_page(self) -> bool:
        return self.media_type == "text/html"

    @property
    def trouble_in_words(self) -> str:
        return str(TROUBLES.get(self.trouble, ""))
