"""Pledges: an institution says in public which new practices of proactive transparency it means to publish."""

from __future__ import annotations

from typing import Any, ClassVar

from django.db import models
from django.db.models import Case, Exists, OuterRef, Value, When
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.agreements.events import PledgePassedOn
from tequio.agreements.vocab import BADGES, LONGEST_LINE, State
from tequio.kit import ids
from tequio.kit.proactive import Progress
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.plans.models import Commitment
from tequio.web.ways import Link


class PledgeQuerySet(models.QuerySet["Pledge"]):
    """Words about pledges."""

    def with_progress(self) -> PledgeQuerySet:
        """Say of each how it stands as a whole: published once every practice is, pending while none has begun."""
        others = Practice.objects.filter(pledge=OuterRef("pk"))
        return self.annotate(
            progress=Case(
                When(~Exists(others.exclude(progress=Progress.PUBLISHED)), then=Value(Progress.PUBLISHED.value)),
                When(~Exists(others.exclude(progress=Progress.PENDING)), then=Value(Progress.PENDING.value)),
                default=Value(Progress.STARTED.value),
            )
        )


class Pledge(Publishable, Inheritable):
    """The letter of an institution (R096: carta compromiso, also carta de publicación)."""

    ROUTE = "agreements:{}"
    PASSED = PledgePassedOn
    IS_SIGNED = True

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="pledges")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="pledges")
    topic = models.CharField(_("topic"), max_length=LONGEST_LINE)
    signed_on = models.DateField(_("day"))
    # The post, never a person.
    signatory = models.CharField(_("office or post that signs"), max_length=LONGEST_LINE)
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="pledges")
    state = models.CharField(max_length=10, choices=State.choices, default=State.DRAFT)

    objects: ClassVar[Any] = PledgeQuerySet.as_manager()

    class Meta:
        ordering = ["-signed_on", "-pk"]

    def __str__(self) -> str:
        return f"{self.institution.name}: {self.topic}"

    def get_absolute_url(self) -> str:
        return reverse("agreements:pledge", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def edit_link(self) -> Link:
        """The page where it is changed; its own once it was withdrawn."""
        return Link(str(self), self.get_absolute_url() if self.is_withdrawn else self.get_step_url("change"))

    @property
    def slug(self) -> str:
        return make_slug(str(self)) or "carta"


class Practice(models.Model):
    """One of the practices that a letter states, and how it stands."""

    pledge = models.ForeignKey(Pledge, on_delete=models.CASCADE, related_name="practices")
    # Stays when the letter is corrected and the number moves: the bank of practices names it so.
    key = models.CharField(max_length=10, default=ids.public_id, editable=False)
    number = models.PositiveSmallIntegerField()
    title = models.CharField(_("practice"), max_length=LONGEST_LINE)
    progress = models.CharField(max_length=11, choices=Progress.choices, default=Progress.PENDING)
    url = models.URLField(_("where it can be seen"), max_length=500, blank=True)
    # When its institution said so; empty until it says anything.
    reported_on = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["pledge", "number"], name="agreements_practice_numbered_once")]

    def __str__(self) -> str:
        return self.title

    @property
    def standing(self) -> str:
        """How it stands, in words. That nobody has told is not that nothing was done."""
        return self.get_progress_display() if self.reported_on else str(_("No report"))

    @property
    def badge(self) -> str:
        """How pages mark its progress."""
        return BADGES[Progress(self.progress)] if self.reported_on else "not-started"

    @property
    def public_data(self) -> dict[str, str]:
        """What the record's text and programs are told of it."""
        day = self.reported_on.isoformat() if self.reported_on else ""
        return {"title": self.title, "progress": self.progress, "url": self.url, "reported_on": day}
