"""Cycles and their stages; workshops and their programmes."""

from __future__ import annotations

from decimal import Decimal

from django.db import models
from django.urls import reverse

from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.kit import ids
from tequio.people.models import FlaggedPublishable, Jurisdiction
from tequio.people.vocab import Sector
from tequio.record import queries as record
from tequio.training.vocab import Activity


class Cycle(FlaggedPublishable):
    """Workshops that build on each other, in stages (R112)."""

    ROUTE = "training:{}_cycle"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="cycles")
    title = models.CharField(max_length=LONGEST_TITLE)
    year = models.PositiveSmallIntegerField()
    purpose = models.TextField(blank=True)

    class Meta:
        ordering = ["-year", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("training:cycle", args=[self.jurisdiction.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("edit" if step == "change" else step)


class Stage(models.Model):
    """A step of a cycle."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    cycle = models.ForeignKey(Cycle, on_delete=models.CASCADE, related_name="stages")
    order = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=LONGEST_TITLE)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.title


class Workshop(models.Model):
    """What a gathering has more when people come to learn (R113). Title, day, place and state are the gathering's."""

    # The same as its gathering's: one thing has one name and one page.
    public_id = models.CharField(max_length=10, unique=True, editable=False)
    gathering = models.OneToOneField(Gathering, on_delete=models.CASCADE, related_name="workshop")
    activity = models.CharField(max_length=16, choices=Activity.choices, default=Activity.WORKSHOP)
    stage = models.ForeignKey(Stage, on_delete=models.PROTECT, null=True, blank=True, related_name="workshops")
    audience = models.CharField(max_length=LONGEST_LINE)
    # By the clocks of its place.
    starts = models.TimeField(null=True, blank=True)
    minutes = models.PositiveSmallIntegerField()
    # A unit, never a person.
    facilitator = models.CharField(max_length=LONGEST_TITLE, blank=True)
    university = models.CharField(max_length=LONGEST_TITLE, blank=True)
    # Whether it makes open government and the ways to take part known: the Partnership's requirement 3.2.
    is_outreach = models.BooleanField(default=False)

    def __str__(self) -> str:
        return self.gathering.title

    def get_absolute_url(self) -> str:
        return self.gathering.get_absolute_url()

    def address(self, name: str) -> str:
        """Return another of its pages, by the name of the address in this room."""
        return self.gathering.address(f"training:{name}")

    @property
    def urn(self) -> str:
        return record.urn("gathering", self.public_id)

    @property
    def jurisdiction(self) -> Jurisdiction:
        return self.gathering.jurisdiction

    @property
    def hours(self) -> Decimal:
        """How long it lasts, to the hundredth and without needless zeros."""
        return Decimal(round(self.minutes * 100 / 60)) / 100

    @property
    def public_stage(self) -> Stage | None:
        """Its stage, while the cycle is public."""
        return self.stage if self.stage and self.stage.cycle.stands else None


class Segment(models.Model):
    """A part of the programme, in order, and who speaks in it: a role and where from, never a person (R117)."""

    workshop = models.ForeignKey(Workshop, on_delete=models.CASCADE, related_name="segments")
    order = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=LONGEST_TITLE)
    minutes = models.PositiveSmallIntegerField(null=True, blank=True)
    role = models.CharField(max_length=LONGEST_TITLE, blank=True)
    organisation = models.CharField(max_length=LONGEST_TITLE, blank=True)
    sector = models.CharField(max_length=16, choices=Sector.choices, blank=True)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.title

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of the day of the workshop."""
        return self.workshop.jurisdiction.name_sector(self.sector, self.workshop.gathering.on)
