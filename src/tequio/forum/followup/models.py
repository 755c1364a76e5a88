"""What is said of an agreement after its session."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.models import Agreement
from tequio.forum.followup.vocab import NoteKind
from tequio.forum.models import Seat
from tequio.kit import ids
from tequio.people.models import Office
from tequio.record import queries as record


class Note(models.Model):
    """A milestone, an answer, an observation or the end of an agreement (R051). Only its words are corrected."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    agreement = models.ForeignKey(Agreement, on_delete=models.PROTECT, related_name="notes")
    kind = models.CharField(max_length=12, choices=NoteKind.choices)
    text = models.TextField()
    proof = models.URLField(_("where it can be seen"), max_length=500, blank=True)
    at = models.DateTimeField()
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Of a milestone, its last day; of an observation, the day on which it came.
    on = models.DateField(null=True, blank=True)
    # The milestone that it reaches or withdraws.
    ends = models.OneToOneField("self", on_delete=models.PROTECT, null=True, blank=True, related_name="ended_by")
    # Of an observation: whose it is, and whether its period had ended (R045).
    seat = models.ForeignKey(Seat, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    is_late = models.BooleanField(default=False)
    # The later decision by which the body closed the agreement.
    decision = models.ForeignKey(Agreement, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    reason = models.TextField(blank=True, default="")  # why its words were last corrected

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text

    def get_absolute_url(self) -> str:
        return f"{self.agreement.get_absolute_url()}#n-{self.public_id}"

    @property
    def urn(self) -> str:
        return record.urn("agreement-note", self.public_id)
