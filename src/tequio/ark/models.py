"""The arks that places offer. One that was written by command leaves only its fact."""

from __future__ import annotations

from django.db import models

from tequio.ark.vocab import Stage
from tequio.files.models import Blob
from tequio.kit import ids
from tequio.people.models import Jurisdiction


class Ark(models.Model):
    """An ark that was asked for. It has its zip only while it is offered."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="arks")
    stage = models.CharField(max_length=10, choices=Stage.choices)
    # When it was asked for; once it is written, the moment that it shows.
    at = models.DateTimeField()
    trouble = models.TextField(blank=True)
    blob = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, related_name="+")
    seal = models.UUIDField(null=True)
    # How many addresses the site failed to deliver.
    failures = models.PositiveIntegerField(default=0)
    # The numbers of the newest entry and trace when it was begun, and of the newest contribution when all was read.
    since = models.JSONField(default=list)
    # The ids of the uploaded files that it holds.
    uploads = models.JSONField(default=list)

    def __str__(self) -> str:
        return f"{self.public_id} {self.stage}"
