"""Who went on from which ark, and what of it is only read."""

from __future__ import annotations

from hashlib import sha256

from django.db import models
from django.urls import reverse

from tequio.files.models import Blob
from tequio.kit import ids
from tequio.people.models import Institution, Jurisdiction


class Continuation(models.Model):
    """An institution went on from an ark. The newest is this site's; the others came in that ark."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()
    old_url = models.URLField(max_length=300)
    manifest_sha256 = models.CharField(max_length=64)
    sealed_at = models.DateTimeField()
    # The log that sealed the ark, and how many entries it had.
    origin = models.CharField(max_length=200)
    size = models.BigIntegerField()
    is_demo = models.BooleanField(default=False)
    # The slugs of other places that came only by their names.
    named_places = models.JSONField(default=list)

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.old_url

    def get_absolute_url(self) -> str:
        return reverse("ark:continuation", args=[self.jurisdiction.slug])


class Relic(models.Model):
    """What an old address answered, where nothing here makes it anew: a file, or the cleaned middle of a page."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    continuation = models.ForeignKey(Continuation, on_delete=models.PROTECT, related_name="relics")
    address = models.TextField(unique=True)
    # This site has a page of its own at that address, such as a list that begins again.
    is_covered = models.BooleanField(default=False)
    is_page = models.BooleanField(default=False)
    # The public id of the thing whose own page it is.
    thing = models.CharField(max_length=10, default="", db_index=True)
    # What the site's search finds it by; nothing if it is left out.
    words = models.TextField(default="")
    # The living pages that led here and no longer do: their public ids, or else their paths, each between spaces.
    led_from = models.TextField(default="")
    title = models.CharField(max_length=300)
    media_type = models.CharField(max_length=100)
    # Names of this site's style sheets.
    sheets = models.JSONField(default=list)
    blob = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, related_name="+")  # none if it is empty

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return f"{self.continuation.get_absolute_url()}{self.public_id}/" if self.is_covered else self.address

    @property
    def path(self) -> str:
        return self.address.partition("?")[0]

    @property
    def digest(self) -> str:
        """By which the fact of its erasure names it."""
        return sha256(self.path.encode()).hexdigest()

    @property
    def section(self) -> str:
        """The first word of its path below the place."""
        below = self.address.removeprefix(f"/{self.continuation.jurisdiction.slug}/").lstrip("/")
        return below.partition("/")[0].partition(".")[0]
