"""Evaluations of a commitment by several sectors, and the gatherings that it was about (R048–R050)."""

from __future__ import annotations

import secrets
from fractions import Fraction
from typing import Any, ClassVar

from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.kit import ids
from tequio.people.models import Institution, Jurisdiction, Office, Publishable, User
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.tracking.evaluations.vocab import EvaluationState

LONGEST_TITLE = 250
LEAST_SECTORS, SCALE_FROM, SCALE_TO, SESSION_MONTHS = 3, 1, 5, 12


def _salt() -> str:
    return secrets.token_hex(16)


class EvaluationRules(models.Model):
    """What a place decided about evaluations and accountability sessions; without a row, these defaults hold."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.PROTECT, related_name="evaluation_rules")
    # R050: government, civil society and academia.
    least_sectors = models.PositiveSmallIntegerField(_("sectors that must have evaluated"), default=LEAST_SECTORS)
    scale_from = models.PositiveSmallIntegerField(_("lowest score"), default=SCALE_FROM)
    scale_to = models.PositiveSmallIntegerField(_("highest score"), default=SCALE_TO)
    # R048: "almost one year" after the start, and after each session.
    session_months = models.PositiveSmallIntegerField(
        _("months within which an accountability session is held"), default=SESSION_MONTHS
    )

    class Meta:
        verbose_name_plural = "evaluation rules"
        constraints = [
            models.CheckConstraint(condition=Q(scale_to__gt=F("scale_from")), name="tracking_evaluation_rules_scale")
        ]

    def __str__(self) -> str:
        return f"{self.least_sectors}: {self.scale_from}–{self.scale_to}"


class Evaluation(Publishable):
    """What several sectors say, on the same criteria, of one thing. Nobody reads the scores before it is published."""

    PUBLISHED = EvaluationState.OPEN  # its criteria are public from then on

    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, related_name="evaluations")
    title = models.CharField(_("title"), max_length=LONGEST_TITLE)
    thing = models.CharField(_("what is evaluated"), max_length=LONGEST_TITLE)
    starts_on = models.DateField(_("first day"))
    ends_on = models.DateField(_("last day"))
    findings = models.TextField(_("findings"), blank=True)
    state = models.CharField(max_length=10, choices=EvaluationState.choices, default=EvaluationState.DRAFT)
    opened_at = models.DateTimeField(null=True, blank=True)
    published_at = models.DateTimeField(null=True, blank=True)

    objects: ClassVar[models.Manager[Evaluation]]

    class Meta:
        ordering = ["-ends_on", "-pk"]
        constraints = [
            models.CheckConstraint(condition=Q(ends_on__gte=F("starts_on")), name="tracking_evaluation_days")
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self._address("evaluation")

    def get_step_url(self, step: str) -> str:
        return self._address({"publish": "open", "change": "edit"}.get(step, step) + "_evaluation")

    def _address(self, name: str) -> str:
        held = self.commitment
        return reverse(f"tracking:{name}", args=[self.jurisdiction.slug, held.public_id, held.slug, self.public_id])

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.commitment.plan.jurisdiction

    @property
    def envelope(self) -> dict[str, Any]:
        return {"tenant": self.jurisdiction.urn, "subject": self.commitment.urn}

    @property
    def stands(self) -> bool:
        return self.is_open or self.is_published

    @property
    def is_open(self) -> bool:
        return self.state == EvaluationState.OPEN

    @property
    def is_published(self) -> bool:
        return self.state == EvaluationState.PUBLISHED


class Criterion(models.Model):
    """What is asked of everybody, on a scale of whole numbers."""

    evaluation = models.ForeignKey(Evaluation, on_delete=models.CASCADE, related_name="criteria")
    order = models.PositiveSmallIntegerField()
    name = models.CharField(_("criterion"), max_length=LONGEST_TITLE)
    explanation = models.TextField(_("what it means"), blank=True)
    least = models.PositiveSmallIntegerField(_("lowest score"), default=SCALE_FROM)
    most = models.PositiveSmallIntegerField(_("highest score"), default=SCALE_TO)

    class Meta:
        ordering = ["order"]
        verbose_name_plural = "criteria"
        constraints = [
            models.UniqueConstraint(fields=["evaluation", "order"], name="tracking_criterion_order"),
            models.CheckConstraint(condition=Q(most__gt=F("least")), name="tracking_criterion_scale"),
        ]

    def __str__(self) -> str:
        return self.name

    def share(self, score: Fraction) -> Fraction:
        """Say where a score stands between the lowest (0) and the highest (1)."""
        return (score - self.least) / (self.most - self.least)


class Evaluator(models.Model):
    """An organisation or institution that evaluates; no person's name. `is_assisted`: copied from its paper."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    evaluation = models.ForeignKey(Evaluation, on_delete=models.PROTECT, related_name="evaluators")
    sector = models.CharField(_("sector"), max_length=16, choices=Sector.choices)
    name = models.CharField(_("organisation or institution"), max_length=LONGEST_TITLE)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    comment = models.TextField(_("comment"), blank=True)
    is_assisted = models.BooleanField(default=False)
    # Few numbers are guessed from their hash: until the report shows them with it, this keeps them unread.
    salt = models.CharField(max_length=32, default=_salt, editable=False)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    person = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, related_name="+")
    at = models.DateTimeField()

    class Meta:
        ordering = ["sector", "pk"]
        constraints = [models.UniqueConstraint(fields=["evaluation", "name"], name="tracking_evaluator_once")]

    def __str__(self) -> str:
        return self.name

    @property
    def urn(self) -> str:
        return record.urn("evaluator", self.public_id)

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of the first day of the evaluation."""
        return self.evaluation.commitment.plan.jurisdiction.name_sector(self.sector, self.evaluation.starts_on)


class Score(models.Model):
    """What an evaluator gives to a criterion, and why."""

    evaluator = models.ForeignKey(Evaluator, on_delete=models.CASCADE, related_name="scores")
    criterion = models.ForeignKey(Criterion, on_delete=models.PROTECT, related_name="scores")
    value = models.PositiveSmallIntegerField(_("score"))
    reason = models.TextField(_("why"), blank=True)

    class Meta:
        ordering = ["criterion__order"]
        constraints = [models.UniqueConstraint(fields=["evaluator", "criterion"], name="tracking_score_once")]

    def __str__(self) -> str:
        return f"{self.criterion_id}: {self.value}"


class Occasion(models.Model):
    """A gathering that was about a commitment; one gathering may be about several."""

    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, related_name="occasions")
    gathering = models.ForeignKey(Gathering, on_delete=models.PROTECT, related_name="occasions")
    at = models.DateTimeField()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["commitment", "gathering"], name="tracking_occasion_once")]

    def __str__(self) -> str:
        return f"{self.commitment_id}: {self.gathering_id}"
