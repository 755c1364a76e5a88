"""Files on their way to becoming a version. Private."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from django.db import models
from django.urls import reverse

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.uploads.vocab import AT_WORK, KEPT_DAYS, MANY_GONE, OPEN, Origin, Stage, Step
from tequio.catalogue.vocab import choose_sentence
from tequio.files.models import Blob
from tequio.files.vocab import NAME_LENGTH
from tequio.kit import ids


class Transfer(models.Model):
    """A file that comes by pieces. Once it is whole, an upload of the same public id goes on."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    dataset = models.ForeignKey(Dataset, on_delete=models.CASCADE, related_name="transfers")
    name = models.CharField(max_length=NAME_LENGTH)
    # As in an upload. Only the same office, by the same token or by none, goes on with it.
    office = models.CharField(max_length=160, db_index=True)
    machine = models.CharField(max_length=10, blank=True)
    size = models.BigIntegerField()
    received = models.BigIntegerField(default=0)
    # The header Upload-Metadata, which its sender gets back.
    metadata = models.TextField(blank=True)
    expires_at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        dataset = self.dataset
        return reverse("catalogue:transfer", args=[dataset.jurisdiction.slug, dataset.public_id, self.public_id])

    @property
    def is_whole(self) -> bool:
        return self.received == self.size

    @property
    def percent(self) -> int:
        return 100 * self.received // self.size


class Piece(models.Model):
    """Some bytes of a transfer."""

    transfer = models.ForeignKey(Transfer, on_delete=models.CASCADE, related_name="pieces")
    offset = models.BigIntegerField()
    size = models.BigIntegerField()
    sha256 = models.CharField(max_length=64)
    # It is stored with random bytes at its end, so that nothing else has this hash and it can be removed at once.
    # Empty for the last piece, which is never stored by itself.
    stored_as = models.CharField(max_length=64, blank=True)

    class Meta:
        ordering = ["offset"]
        constraints = [models.UniqueConstraint(fields=["transfer", "offset"], name="catalogue_piece_once")]

    def __str__(self) -> str:
        return f"{self.size} bytes at {self.offset}"


class Upload(models.Model):
    """A file that was handed in for a dataset, and what its check found."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    dataset = models.ForeignKey(Dataset, on_delete=models.CASCADE, related_name="uploads")
    name = models.CharField(max_length=NAME_LENGTH)
    origin = models.CharField(max_length=10, choices=Origin.choices, default=Origin.BROWSER)
    # The handle of whoever sent it.
    office = models.CharField(max_length=160)
    # The public id of the token or the address that brought it, if one did.
    machine = models.CharField(max_length=10, blank=True)
    size = models.BigIntegerField()
    # The file as delivered, from when it is whole until nobody needs it; its hash stays.
    blob = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    sha256 = models.CharField(max_length=64, blank=True)
    created_at = models.DateTimeField()

    stage = models.CharField(max_length=10, choices=Stage.choices, default=Stage.RECEIVING)
    step = models.CharField(max_length=10, choices=Step.choices, blank=True)
    # Counts its checks: only the last one that began may answer. And those in a row that never ended.
    turn = models.PositiveIntegerField(default=0)
    tries = models.PositiveSmallIntegerField(default=0)
    # When somebody last asked for another check, and when the last one ended.
    asked_at = models.DateTimeField(null=True, blank=True)
    checked_at = models.DateTimeField(null=True, blank=True)
    # The name of a workbook's sheet; decisions as tables/personal/decisions.py reads them, and what was seen by then.
    sheet = models.TextField(blank=True)
    decisions = models.JSONField(default=list, blank=True)
    seen = models.JSONField(default=dict, blank=True)
    # What becomes of the totals among its rows (tables/totals/choice.py).
    totals = models.CharField(max_length=5, blank=True)
    # As tables/store/preparing.py tells them. Both hold cells, and are emptied when the upload is over.
    report = models.JSONField(default=dict, blank=True)
    faults = models.JSONField(default=dict, blank=True)
    compared_with = models.ForeignKey(Version, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    version = models.OneToOneField(Version, on_delete=models.SET_NULL, null=True, blank=True, related_name="upload")

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        dataset = self.dataset
        return reverse("catalogue:upload", args=[dataset.jurisdiction.slug, dataset.public_id, self.public_id])

    @property
    def is_open(self) -> bool:
        return self.stage in OPEN

    @property
    def is_at_work(self) -> bool:
        return self.stage in AT_WORK

    @property
    def is_stale(self) -> bool:
        """Whether its version was compared with another one than that which stands published now."""
        return self.stage == Stage.READY and self.compared_with_id != self.dataset.current_id

    @property
    def kept_until(self) -> datetime:
        return (self.checked_at or self.created_at) + timedelta(days=KEPT_DAYS)

    @property
    def refusal(self) -> str:
        """Why it could not be read, if so."""
        return choose_sentence(self.report["refusal"]["text"]) if "refusal" in self.report else ""

    @property
    def losses(self) -> list[dict[str, Any]]:
        """The findings of what its version lacks of the file."""
        return [one for one in self.report.get("findings", ()) if one["is_loss"]]

    @property
    def has_many_gone(self) -> bool:
        changes = self.report.get("changes")
        return bool(changes and changes["removed"] > MANY_GONE * changes["before"])

    @property
    def is_clean(self) -> bool:
        """Whether nobody needs to look at it: no error, no loss, the same columns as before, and most of the rows."""
        changes = self.report.get("changes", {})
        is_reshaped = any(changes.get(f"columns_{how}") for how in ("added", "removed", "retyped"))
        has_errors = any(one["severity"] == "error" for one in self.report.get("findings", ()))
        return self.stage == Stage.READY and not (has_errors or self.losses or is_reshaped or self.has_many_gone)
