"""A body's call to civil society, and who answers it."""

from __future__ import annotations

from datetime import date, timedelta
from typing import ClassVar

from django.db import models
from django.urls import reverse

from tequio.formalities.correspondence.models import Letter
from tequio.forum.joining.vocab import KEPT_DAYS, LONGEST_LINE
from tequio.forum.models import Body
from tequio.kit import ids
from tequio.people.models import FlaggedPublishable, Jurisdiction
from tequio.record import queries as record


class Appeal(FlaggedPublishable):
    """A public call by which a body asks organisations and citizens' groups to take part (R060)."""

    ROUTE = "forum:{}_appeal"
    TOLD = ("title", "text", "legal_basis", "closes_on")

    body = models.ForeignKey(Body, on_delete=models.CASCADE, related_name="appeals")
    title = models.CharField(max_length=LONGEST_LINE)
    text = models.TextField()
    legal_basis = models.TextField(blank=True)
    # The last day of its form; without one it stays open.
    closes_on = models.DateField(null=True, blank=True)

    objects: ClassVar[models.Manager[Appeal]]

    class Meta:
        ordering = ["-pk"]

    def get_absolute_url(self) -> str:
        return reverse("forum:appeal", args=[self.body.jurisdiction.slug, self.public_id])

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.body.jurisdiction


class Interest(models.Model):
    """That a group wants to take part: by the form of a call, or by a letter. Private until it `is_listed`."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    appeal = models.ForeignKey(Appeal, on_delete=models.PROTECT, related_name="interests")
    applicant = models.CharField(max_length=LONGEST_LINE)
    signatories = models.PositiveIntegerField()
    legal_basis = models.TextField(blank=True)
    # The day of its letter, or the one on which the form was sent.
    dated_on = models.DateField()
    letter = models.OneToOneField(Letter, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    answer = models.ForeignKey(Letter, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    is_listed = models.BooleanField(default=False)
    # Never public, and erased in time.
    contact = models.CharField(max_length=LONGEST_LINE, blank=True)
    email = models.EmailField(blank=True)
    message = models.TextField(blank=True)
    language = models.CharField(max_length=10, blank=True)
    # The answer that its mail has told already.
    mailed = models.ForeignKey(Letter, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-dated_on", "-pk"]

    def __str__(self) -> str:
        return self.applicant

    def get_absolute_url(self) -> str:
        return reverse("forum:interest", args=[self.appeal.body.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("interest", self.public_id)

    @property
    def kept_until(self) -> date:
        """The last day on which what is private of it is kept."""
        return self.dated_on + timedelta(days=KEPT_DAYS)
