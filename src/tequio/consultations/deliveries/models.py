"""Deliveries of a programme. No beneficiary is named: the institution's folio is all that is kept, and for a while."""

from __future__ import annotations

from datetime import date, timedelta
from typing import ClassVar

from django.db import models
from django.urls import reverse

from tequio.consultations.deliveries.events import ProgrammePassedOn
from tequio.consultations.deliveries.vocab import CODE_LENGTH, KEPT_DAYS, LONGEST_FOLIO, Outcome
from tequio.kit import secret
from tequio.kit.suppression import LEAST
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.people.vocab import Publicity
from tequio.web.ways import Link


class Programme(Publishable, Inheritable):
    """A round of support that an institution says it delivered."""

    PASSED = ProgrammePassedOn
    ROUTE = "consultations:{}_programme"

    salt = models.CharField(max_length=43, default=secret.make, editable=False)  # decides how its counts are rounded
    state = models.CharField(max_length=10, choices=Publicity.choices, default=Publicity.PUBLISHED)
    revision = 0  # its changes are not counted
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="programmes")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    title = models.CharField(max_length=160)
    support = models.CharField(max_length=300)
    closes_on = models.DateField()
    kept_days = models.PositiveSmallIntegerField(default=KEPT_DAYS)
    deliveries_stated = models.PositiveIntegerField(default=0)
    # {outcome: deliveries} as of its last step, and how many answers came since.
    told = models.JSONField(default=dict)
    untold = models.PositiveSmallIntegerField(default=0)
    is_erased = models.BooleanField(default=False)

    objects: ClassVar[models.Manager[Programme]]

    class Meta:
        ordering = ["-closes_on", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.url_of("programme")

    def url_of(self, name: str) -> str:
        """One of its addresses; needs the jurisdiction at hand."""
        return reverse(f"consultations:{name}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        """The page where it is changed."""
        return Link(self.title, self.get_absolute_url() if self.is_erased else self.url_of("edit_programme"))

    @property
    def answered(self) -> int:
        """Of how many deliveries everybody is told the answer, in whole steps: one may have moved the sums twice."""
        least: int = getattr(self, "ruled_least", LEAST)
        return int(sum(self.told.values())) // least * least

    @property
    def erased_on(self) -> date:
        """The day on which folios, codes and comments go."""
        return self.closes_on + timedelta(days=self.kept_days)

    @property
    def names_in_public(self) -> bool:
        return True


class Delivery(models.Model):
    """One delivery. Its code is kept as it is, to be printed again: it lets one answer, and read nothing."""

    programme = models.ForeignKey(Programme, on_delete=models.CASCADE, related_name="deliveries")
    folio = models.CharField(max_length=LONGEST_FOLIO)
    code = models.CharField(max_length=CODE_LENGTH, unique=True)
    outcome = models.CharField(max_length=8, choices=Outcome.choices, blank=True)
    comments = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["programme", "folio"], name="consultations_folio_once")]
        indexes = [models.Index(fields=["programme", "outcome"], name="consultations_outcomes")]

    def __str__(self) -> str:
        return self.folio

    @property
    def printed_code(self) -> str:
        """In three groups, as it is read aloud."""
        return "-".join(self.code[start : start + 4] for start in range(0, CODE_LENGTH, 4)).upper()


class DeliveryComment(models.Model):
    """What a beneficiary added; never public. It has the folio only if they asked for their case to be seen to."""

    programme = models.ForeignKey(Programme, on_delete=models.CASCADE, related_name="comments")
    outcome = models.CharField(max_length=8, choices=Outcome.choices)
    text = models.TextField(blank=True)
    folio = models.CharField(max_length=LONGEST_FOLIO, blank=True)

    class Meta:
        ordering = ["-folio", "text"]  # not as they came: who answered when is known at the counter

    def __str__(self) -> str:
        return self.text
