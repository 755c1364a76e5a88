"""Publication plans: which datasets an institution will publish in a year, and by when."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.planning.events import PublicationPlanPassedOn
from tequio.catalogue.planning.vocab import BADGES, DEFAULT_DAY, DEFAULT_MONTH, Keeping
from tequio.catalogue.vocab import LONGEST_LINE, Frequency, State
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable


class PlanDeadline(models.Model):
    """The day of each year by which the institutions of a place publish their plans; without a row, the default."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    month = models.PositiveSmallIntegerField(default=DEFAULT_MONTH)
    day = models.PositiveSmallIntegerField(default=DEFAULT_DAY)

    def __str__(self) -> str:
        return f"{self.day:02}/{self.month:02}"

    def day_in(self, year: int) -> date:
        """Return the last day in time for the plans of a year."""
        return date(year, self.month, self.day)


class PublicationPlan(Publishable, Inheritable):
    """Plan Institucional de Publicación de Datos Abiertos. Its state is read from `published_on` and `withdrawal`."""

    PASSED = PublicationPlanPassedOn
    TOLD = ("institution", "year")  # its whole text: `queries.write_plan_text`

    revision: Any = 0  # each of its lines counts its own
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="publication_plans")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="publication_plans")
    year = models.PositiveSmallIntegerField()
    # When it was published, and the deadline that its place had then.
    published_on = models.DateField(null=True, blank=True)
    due_on = models.DateField(null=True, blank=True)
    # Of each correction its day and its reason, the oldest first: public.
    corrections = models.JSONField(default=list, blank=True)
    # Why it was withdrawn, if it was: public. Another plan may then take its year.
    withdrawal = models.TextField(blank=True, default="")

    class Meta:
        ordering = ["-year", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["institution", "year"], condition=models.Q(withdrawal=""), name="catalogue_one_plan_a_year"
            )
        ]

    def __str__(self) -> str:
        told = {"year": self.year, "institution": self.institution.name}
        return _("Publication plan %(year)s: %(institution)s") % told

    def get_absolute_url(self) -> str:
        return reverse("catalogue:publication_plan", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def slug(self) -> str:
        return make_slug(f"{self.year} {self.institution.name}")

    @property
    def urn_kind(self) -> str:
        return "publication-plan"

    @property
    def state(self) -> str:
        """Where it stands. It changes with the day of its publication, or the reason of its withdrawal."""
        return State.WITHDRAWN if self.withdrawal else State.PUBLISHED if self.published_on else State.DRAFT

    @state.setter
    def state(self, state: str) -> None:
        pass

    @property
    def reason(self) -> str:
        """Why it was last corrected. A reason that it is given is that of its withdrawal; none takes that back."""
        return str(self.corrections[-1]["reason"]) if self.corrections else ""

    @reason.setter
    def reason(self, reason: str) -> None:
        self.withdrawal = reason

    def get_step_url(self, step: str) -> str:
        """Return the address of a step; a plan is changed by its lines."""
        name = "add_plan_line" if step == "change" else f"{step}_publication_plan"
        return reverse(f"catalogue:{name}", args=[self.jurisdiction.slug, self.public_id])


class PlanLine(models.Model):
    """A dataset of a plan, which may not exist yet."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    plan = models.ForeignKey(PublicationPlan, on_delete=models.CASCADE, related_name="lines")
    title = models.CharField(max_length=LONGEST_LINE)
    due_on = models.DateField()
    # The day with which it first stood in the public plan.
    first_due_on = models.DateField(null=True, blank=True)
    frequency = models.CharField(max_length=10, choices=Frequency.choices)
    # Why it is updated that often (article 32).
    grounds = models.TextField(blank=True)
    # The dataset whose versions keep it. The plan's text cites it by its urn only if it was public when it was chosen.
    dataset = models.ForeignKey(Dataset, on_delete=models.SET_NULL, null=True, blank=True, related_name="plan_lines")
    cited = models.CharField(max_length=160, blank=True)
    # Counts the changes of its words, so that nobody undoes one without seeing it.
    revision = models.PositiveIntegerField(default=0)

    # Set by queries.judge_lines: when the version was published that keeps it, and how it stands today.
    kept_on: date | None
    keeping: Keeping

    class Meta:
        ordering = ["due_on", "pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def badge(self) -> str:
        return BADGES[self.keeping]

    @property
    def public_data(self) -> dict[str, str]:
        """What the record's text and programs are told of it."""
        words = {"title": self.title, "frequency": self.frequency, "grounds": self.grounds, "dataset": self.cited}
        days = {"due_on": self.due_on.isoformat(), "first_due_on": (self.first_due_on or self.due_on).isoformat()}
        return {"id": self.public_id} | words | days
