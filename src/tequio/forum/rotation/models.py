"""Who coordinates a body in which turn, and whom to call in each of its institutions."""

from __future__ import annotations

from datetime import date

from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext

from tequio.forum.models import Body, Seat
from tequio.forum.rotation.vocab import DEFAULT_MONTHS, Reach
from tequio.forum.vocab import LONGEST_TITLE
from tequio.kit import ids
from tequio.record import queries as record


class Rotation(models.Model):
    """The coordination of a body, which some of its seats hold in turns (R066). `duties` has one on each line."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    body = models.OneToOneField(Body, on_delete=models.PROTECT, related_name="rotation")
    months = models.PositiveSmallIntegerField(default=DEFAULT_MONTHS)
    duties = models.TextField(blank=True)
    # Why its calendar last changed: public.
    reason = models.TextField(blank=True)
    revision = models.PositiveIntegerField(default=0)
    changed_at = models.DateTimeField()

    def __str__(self) -> str:
        return gettext("Who coordinates %(body)s") % {"body": self.body}

    def get_absolute_url(self) -> str:
        return reverse("forum:rotation", args=[self.body.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("rotation", self.public_id)


class Turn(models.Model):
    """The days, both included, on which a seat coordinates. `number` names it in calendars, however its days move."""

    rotation = models.ForeignKey(Rotation, on_delete=models.CASCADE, related_name="turns")
    number = models.PositiveSmallIntegerField()
    seat = models.ForeignKey(Seat, on_delete=models.PROTECT, related_name="turns")
    starts_on = models.DateField()
    ends_on = models.DateField()

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["rotation", "number"], name="forum_turn_numbered_once"),
            models.CheckConstraint(condition=Q(starts_on__lte=F("ends_on")), name="forum_turn_ends_after_its_start"),
        ]

    def __str__(self) -> str:
        return f"{self.starts_on} – {self.ends_on}"


class ContactPoint(models.Model):
    """Whom to call in the institution of a seat (R068): a role and a channel, for a period. Private by default."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    seat = models.ForeignKey(Seat, on_delete=models.CASCADE, related_name="contact_points")
    role = models.CharField(max_length=LONGEST_TITLE)
    channel = models.CharField(max_length=8, choices=Reach.choices)
    value = models.CharField(max_length=254)
    starts_on = models.DateField()
    ends_on = models.DateField(null=True, blank=True)
    is_public = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.role

    def serves_on(self, day: date) -> bool:
        """Tell whether a day lies in its period."""
        return self.starts_on <= day and (self.ends_on is None or day <= self.ends_on)
