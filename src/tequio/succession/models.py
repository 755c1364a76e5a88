"""The end of an institution by a decree, who follow it, and the public things that changed hands."""

from __future__ import annotations

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.files.models import File
from tequio.kit.route import address_of
from tequio.people.models import Institution, Jurisdiction, Publishable
from tequio.succession.vocab import CITATION, SuccessionState


class Succession(Publishable):
    """An institution ends on a day, and others answer for what it held (C17)."""

    PUBLISHED, WITHDRAWN = SuccessionState.ANNOUNCED, SuccessionState.CALLED_OFF
    TOLD = CITATION

    revision = 0  # no column: `queries.fingerprint_draft` tells that it changed
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="successions")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    # The main one: it answers for whatever nobody else was given.
    successor = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    # The first day on which the institution no longer exists.
    ends_on = models.DateField()
    state = models.CharField(max_length=12, choices=SuccessionState.choices, default=SuccessionState.DRAFT)
    decree_title = models.CharField(max_length=600)
    gazette = models.CharField(max_length=200)
    published_on = models.DateField()
    decree_url = models.URLField(max_length=500, blank=True)
    decree_file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    note = models.TextField(blank=True)
    # Private, and only until it takes effect: the public id of a successor by "kind", or by "kind:key" of one thing.
    choices = models.JSONField(default=dict, blank=True)
    # When it took effect; the facts of that instant lie after the first of these entries, up to the second.
    enacted_at = models.DateTimeField(null=True, blank=True)
    after_entry = models.BigIntegerField(default=0)
    until_entry = models.BigIntegerField(default=0)

    class Meta:
        ordering = ["ends_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["institution"], condition=~Q(state="called-off"), name="succession_ends_once"
            )
        ]

    def __str__(self) -> str:
        return _("Succession of %(name)s") % {"name": self.institution}

    def get_absolute_url(self) -> str:
        return address_of("succession:succession", self.jurisdiction.slug, self.public_id)

    def get_step_url(self, step: str) -> str:
        name = {"publish": "review", "change": "correct", "withdraw": "call_off"}.get(step, step)
        return address_of(f"succession:{name}", self.jurisdiction.slug, self.public_id)

    @property
    def stands(self) -> bool:
        return self.state in (SuccessionState.ANNOUNCED, SuccessionState.IN_EFFECT)

    @property
    def successors(self) -> list[Institution]:
        """All who follow, the main one first; needs the others at hand."""
        return [self.successor, *(one.institution for one in self.others.all())]

    @property
    def decree_sha256(self) -> str:
        """The hash of the decree's file as it was handed in, if there is one."""
        return self.decree_file.original_id if self.decree_file else ""


class OtherSuccessor(models.Model):
    """One more institution that follows, beside the main one."""

    succession = models.ForeignKey(Succession, on_delete=models.CASCADE, related_name="others")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["succession", "institution"], name="succession_follows_once")]

    def __str__(self) -> str:
        return str(self.institution)


class Passed(models.Model):
    """A public thing that changed hands, as it was called that day. Private ones leave only their room's trace."""

    succession = models.ForeignKey(Succession, on_delete=models.PROTECT, related_name="passed")
    successor = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=80)
    title = models.TextField()
    url = models.TextField(blank=True)
    # Its urn, or that of what it belongs to: it is shown while that is public.
    subject = models.CharField(max_length=160, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["succession", "kind", "key"], name="succession_passed_once")]

    def __str__(self) -> str:
        return self.title
