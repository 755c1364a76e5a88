"""Offices that wait for somebody."""

from __future__ import annotations

from datetime import datetime

from django.db import models

from tequio.kit import ids
from tequio.kit.cache import compare_in_sql
from tequio.people.models.people import Office
from tequio.record import queries as record


class InvitationQuerySet(models.QuerySet["Invitation"]):
    """Words about offices that wait for somebody."""

    def open(self, *, at: datetime) -> InvitationQuerySet:
        """Keep those that may still be accepted."""
        return self.pending().filter(expires_at__gt=compare_in_sql(at, self.pending(), "expires_at"))

    def pending(self) -> InvitationQuerySet:
        """Keep those neither accepted nor withdrawn, expired or not."""
        return self.filter(accepted_at__isnull=True, withdrawn_at__isnull=True)


class Invitation(models.Model):
    """An office offered by mail. The link's secret is kept only as a hash."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="invitations")
    # Emptied once the invitation is accepted or withdrawn.
    email = models.EmailField(blank=True)
    # SHA-256 of the secret in the link; empty until the mail is written.
    token_hash = models.CharField(max_length=64, unique=True, null=True, blank=True)
    starts_on = models.DateField()
    ends_on = models.DateField(null=True, blank=True)
    invited_at = models.DateTimeField()
    expires_at = models.DateTimeField()
    accepted_at = models.DateTimeField(null=True, blank=True)
    withdrawn_at = models.DateTimeField(null=True, blank=True)

    objects = InvitationQuerySet.as_manager()

    class Meta:
        ordering = ["-invited_at", "-pk"]

    def __str__(self) -> str:
        return f"invitation to {self.office}"

    @property
    def urn(self) -> str:
        return record.urn("invitation", self.public_id)

    def is_open(self, *, at: datetime) -> bool:
        """Tell whether it may still be accepted."""
        return self.accepted_at is None and self.withdrawn_at is None and self.expires_at > at
