"""Who is invited to a workshop. Nothing here is public."""

from __future__ import annotations

from django.db import models

from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import LONGEST_INSTITUTION, LONGEST_NAME
from tequio.kit import ids
from tequio.people.models import Jurisdiction
from tequio.training.invitations.vocab import LONGEST_PROFILE, Reply


class InvitationRules(models.Model):
    """The profiles that a place invites, if they are not the default ones."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    # [[name, [words of a post]]]: the first that fits counts.
    profiles = models.JSONField(default=list)

    def __str__(self) -> str:
        return str(self.jurisdiction)


class Invitee(models.Model):
    """Somebody who was mapped for a workshop. They are erased with the names of its list, and then only counted."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    seating = models.ForeignKey(Seating, on_delete=models.CASCADE, related_name="invitees")
    name = models.CharField(max_length=LONGEST_NAME, blank=True)
    email = models.EmailField(blank=True)
    institution = models.CharField(max_length=LONGEST_INSTITUTION, blank=True)
    profile = models.CharField(max_length=LONGEST_PROFILE, blank=True)
    invited_on = models.DateField(null=True, blank=True)
    reminded_on = models.DateField(null=True, blank=True)
    has_declined = models.BooleanField(default=False)
    registration = models.ForeignKey(Registration, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["seating", "email"], condition=~models.Q(email=""), name="training_invited_once"
            )
        ]

    def __str__(self) -> str:
        return self.public_id

    @property
    def reply(self) -> Reply:
        if self.registration:
            return Reply.CAME if self.registration.has_arrived else Reply.REGISTERED
        if self.has_declined:
            return Reply.DECLINED
        return Reply.SILENT if self.invited_on else Reply.MAPPED
