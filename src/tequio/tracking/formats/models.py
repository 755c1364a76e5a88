"""Indicator formats: what each axis of a plan is asked, who observed it, what was answered and proven (R042–R045)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from types import MappingProxyType
from typing import Any, ClassVar

from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.evidence.models import Piece
from tequio.kit import ids
from tequio.people.models import Institution, Jurisdiction, Office, Publishable
from tequio.plans.models import ActionPlan, Commitment
from tequio.questionnaires.models import Questionnaire, Response, Version
from tequio.record import queries as record
from tequio.tracking.formats.vocab import FormatState, LengthUnit
from tequio.tracking.models import Period


class IndicatorFormat(Publishable):
    """The format of a plan: a questionnaire whose sections are indicators under their category."""

    PUBLISHED = FormatState.PROPOSED
    revision: Any = 0  # its questions have numbered versions instead
    reason: Any = ""
    proposal: Mapping[str, Any] = MappingProxyType({})  # what its fact says, while it is being proposed

    plan = models.ForeignKey(ActionPlan, on_delete=models.PROTECT, related_name="formats")
    questionnaire = models.OneToOneField(Questionnaire, on_delete=models.PROTECT, related_name="+")
    # What was approved, and the SHA-256 of the words in which each axis is asked.
    version = models.ForeignKey(Version, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    wording_sha256 = models.CharField(max_length=64, blank=True)
    state = models.CharField(max_length=8, choices=FormatState.choices, default=FormatState.DRAFT)
    # The session that approved it, in words, until sessions are kept here.
    approved_in = models.CharField(_("session that approved it"), max_length=200, blank=True)
    approved_at = models.DateTimeField(null=True, blank=True)

    objects: ClassVar[models.Manager[IndicatorFormat]]

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.questionnaire.title

    def get_absolute_url(self) -> str:
        """Its page; needs the plan with its jurisdiction at hand."""
        plan = self.plan
        return reverse("tracking:format", args=[plan.jurisdiction.slug, plan.public_id, plan.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        return self.get_absolute_url() + {"publish": "proponer/", "delete": "eliminar/"}[step]

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.plan.jurisdiction

    @property
    def urn_kind(self) -> str:
        return "indicator-format"

    @property
    def envelope(self) -> dict[str, Any]:
        return {"tenant": self.jurisdiction.urn, "subject": self.plan.urn, "format": self.urn}

    @property
    def stands(self) -> bool:
        return self.state != FormatState.DRAFT

    @property
    def is_public(self) -> bool:
        """Whether everybody may see it: it was proposed, and its plan is public."""
        return self.stands and self.plan.is_published

    @property
    def is_approved(self) -> bool:
        return self.state == FormatState.APPROVED


class AxisWording(models.Model):
    """A question in the words of one axis (R043); the institution stays a placeholder."""

    format = models.ForeignKey(IndicatorFormat, on_delete=models.CASCADE, related_name="wordings")
    commitment = models.ForeignKey(Commitment, on_delete=models.CASCADE, related_name="+")
    code = models.SlugField(max_length=60)
    text = models.TextField(_("question"))

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["format", "commitment", "code"], name="tracking_wording_once"),
        ]

    def __str__(self) -> str:
        return self.text


class ObservationWindow(models.Model):
    """The days in which members observe a proposed format (R045).

    `closes_on` is the deadline that was expressed and the one that counts; what was said of its length stays beside
    it, even where both disagree.
    """

    format = models.ForeignKey(IndicatorFormat, on_delete=models.PROTECT, related_name="windows")
    opens_on = models.DateField(_("opens on"))
    closes_on = models.DateField(_("last day to observe"))
    stated = models.CharField(_("length as it was said"), max_length=80, blank=True)
    length = models.PositiveSmallIntegerField(_("length"), null=True, blank=True)
    unit = models.CharField(max_length=12, choices=LengthUnit.choices, blank=True)
    target_session = models.CharField(_("session that will decide"), max_length=200, blank=True)
    invited = models.ManyToManyField(Institution, related_name="+")
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]
        constraints = [
            models.CheckConstraint(condition=Q(closes_on__gte=F("opens_on")), name="tracking_window_forward"),
        ]

    def __str__(self) -> str:
        return f"{self.opens_on} – {self.closes_on}"

    @property
    def days(self) -> int:
        """How many days after its opening it ends."""
        return (self.closes_on - self.opens_on).days

    def is_over(self, *, on: date) -> bool:
        """Tell whether its last day has gone by."""
        return on > self.closes_on


class FilledFormat(models.Model):
    """The format of one axis for one period: asked, and then answered by its institution."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    format = models.ForeignKey(IndicatorFormat, on_delete=models.PROTECT, related_name="filled")
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, related_name="filled_formats")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    period = models.ForeignKey(Period, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The period's name, or another label where the plan has no periods.
    label = models.CharField(_("period"), max_length=80)
    due_on = models.DateField(_("due on"))
    response = models.OneToOneField(Response, on_delete=models.PROTECT, related_name="+")
    # What was put right, oldest first: its day (`on`) and `reason`, and the day of what stood before (`first`). That
    # `was` a review of a piece, accepted or returned, or "sent": the `response` of that public id.
    corrections = models.JSONField(default=list, blank=True)

    class Meta:
        ordering = ["due_on", "commitment__order", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["format", "commitment", "label"], name="tracking_filled_once"),
        ]

    def __str__(self) -> str:
        return f"{self.label}: {self.commitment}"

    def get_absolute_url(self) -> str:
        """Its page; needs the commitment with its place at hand."""
        one = self.commitment
        place = one.plan.jurisdiction.slug
        return reverse("tracking:filled_format", args=[place, one.public_id, one.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("filled-format", self.public_id)

    @property
    def dated_corrections(self) -> list[dict[str, Any]]:
        """Its corrections, with their days as dates."""
        return [one | {name: date.fromisoformat(one[name]) for name in ("first", "on")} for one in self.corrections]


class FormatEvidence(Piece):
    """A file or an address that proves one indicator of a filled format; somebody of another institution reviews it."""

    named = "format-evidence"

    filled = models.ForeignKey(FilledFormat, on_delete=models.PROTECT, related_name="evidence")
    indicator = models.SlugField(max_length=60)
    reviewer = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    reason = models.TextField(blank=True)
    reviewed_at = models.DateTimeField(null=True, blank=True)
    # Who answers for it since the institution that handed it in ended.
    heir = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta(Piece.Meta):
        verbose_name_plural = "format evidence"

    def get_absolute_url(self) -> str:
        """Where it stands on its format's page; needs the commitment with its place at hand."""
        return f"{self.filled.get_absolute_url()}#p-{self.public_id}"
