"""Calls to everybody, and what staff make of the answers: needs and quotations."""

from __future__ import annotations

from datetime import date
from typing import Any, ClassVar

from django.db import models
from django.db.models import Q

from tequio.consultations.vocab import LONGEST_TITLE, Channel, Mechanism, Stage, State
from tequio.kit import ids, secret
from tequio.kit.route import address_of, make_slug
from tequio.people.models import Jurisdiction, Population, Publishable
from tequio.questionnaires.models import Answer, Questionnaire


class ConsultationQuerySet(models.QuerySet["Consultation"]):
    """Words about calls."""

    def only_public(self) -> ConsultationQuerySet:
        """Keep what was published, and not withdrawn."""
        return self.exclude(state__in=(State.DRAFT, State.WITHDRAWN))

    def without_results(self, *, on: date) -> ConsultationQuerySet:
        """Keep what is closed on a day and has not said what came of it."""
        return self.filter(Q(state=State.CLOSED) | Q(state=State.PUBLIC, closes_on__lt=on))


class Consultation(Publishable):
    """A call (R139: convocatoria, consulta pública). Its days are whole days of its place, the last one too."""

    ROUTE = "consultations:{}"
    PUBLISHED = State.PUBLIC

    salt = models.CharField(max_length=43, default=secret.make, editable=False)  # decides how its counts are rounded
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="consultations")
    title = models.CharField(max_length=LONGEST_TITLE)
    purpose = models.TextField()
    audience = models.CharField(max_length=LONGEST_TITLE)
    # Codes of `Channel`, and where to go for those that are not this site.
    channels = models.JSONField(default=list)
    directions = models.TextField(blank=True)
    opens_on = models.DateField()
    closes_on = models.DateField()
    questionnaire = models.OneToOneField(
        Questionnaire, on_delete=models.SET_NULL, null=True, blank=True, related_name="consultation"
    )
    takes_proposals = models.BooleanField(default=False)
    asks_groups = models.BooleanField(default=False)  # of whoever proposes or supports; sensitive, so counted apart
    population = models.ForeignKey(Population, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    invited = models.PositiveIntegerField(null=True, blank=True)
    state = models.CharField(max_length=10, choices=State.choices, default=State.DRAFT)
    # Each extension and early close, all public: [{on, before, after, reason}].
    # A correction of the first day leaves the last one as it is, and adds first_before and first_after.
    moves = models.JSONField(default=list, blank=True)
    # As staff write them. Everybody reads `results`, which is frozen and holds no small count.
    conclusions = models.TextField(blank=True)
    decision = models.TextField(blank=True)
    results = models.JSONField(default=dict, blank=True)
    concluded_on = models.DateField(null=True, blank=True)

    objects: ClassVar[Any] = ConsultationQuerySet.as_manager()

    class Meta:
        ordering = ["-closes_on", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return address_of("consultations:consultation", self.jurisdiction.slug, self.public_id, self.slug)

    def address(self, name: str, *more: str | int) -> str:
        """Return one of its addresses that name the place and its id; needs the jurisdiction at hand."""
        return address_of(f"consultations:{name}", self.jurisdiction.slug, self.public_id, *more)

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "consulta"

    @property
    def stands(self) -> bool:
        return self.is_public and not self.is_withdrawn

    @property
    def is_concluded(self) -> bool:
        return self.state == State.CONCLUDED

    @property
    def channel_names(self) -> list[str]:
        return [str(Channel(code).label) for code in self.channels]

    def stage_on(self, day: date) -> Stage:
        """Tell how it stands on a day of its place."""
        if self.state != State.PUBLIC:
            return Stage(self.state)
        if day < self.opens_on:
            return Stage.COMING
        return Stage.OPEN if day <= self.closes_on else Stage.CLOSED


class Need(models.Model):
    """A category of what people asked for (R140, R142), with the one mechanism that its mentions come from."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    consultation = models.ForeignKey(Consultation, on_delete=models.CASCADE, related_name="needs")
    title = models.CharField(max_length=LONGEST_TITLE)
    mechanism = models.CharField(max_length=12, choices=Mechanism.choices, default=Mechanism.CODED)
    # Of a question with options: their codes.
    question = models.SlugField(max_length=60, blank=True)
    option = models.CharField(max_length=120, blank=True)
    # Of what was counted elsewhere.
    stated = models.PositiveIntegerField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title


class Reading(models.Model):
    """Staff read an open answer, and found these needs in it, or none. It goes when the answer goes."""

    answer = models.OneToOneField(Answer, on_delete=models.CASCADE, related_name="reading")
    needs = models.ManyToManyField(Need, related_name="readings")

    def __str__(self) -> str:
        return f"reading of {self.answer_id}"


class QuotationQuerySet(models.QuerySet["Quotation"]):
    """Words about quotations."""

    def still_said(self) -> QuotationQuerySet:
        """Keep those whose answer still counts, and still has words."""
        return self.filter(answer__response__merged_into=None).exclude(answer__text="")


class Quotation(models.Model):
    """Words of an open answer, without what tells who wrote them. No fact holds them: they go when the answer goes."""

    consultation = models.ForeignKey(Consultation, on_delete=models.CASCADE, related_name="quotations")
    answer = models.OneToOneField(Answer, on_delete=models.CASCADE, related_name="quotation")
    text = models.TextField()
    is_public = models.BooleanField(default=False)

    objects = QuotationQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"quotation {self.pk}"
