"""Rankings of topics, and the topics that they weigh."""

from __future__ import annotations

from typing import ClassVar

from django.db import models
from django.urls import reverse

from tequio.catalogue.models import Dataset
from tequio.consultations.models import Consultation
from tequio.consultations.priorities.vocab import Factor, State
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.vocab import LONGEST_TITLE
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Jurisdiction, Publishable
from tequio.record import queries as record


class Ranking(Publishable):
    """Topics in the order of feasibility, priority, demand and data (R131). Once published nothing in it changes."""

    ROUTE = "consultations:{}_ranking"
    TOLD = ("title", "purpose", "weights")

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="rankings")
    title = models.CharField(max_length=LONGEST_TITLE)
    purpose = models.TextField()
    # {factor: how many times its score is multiplied}.
    weights = models.JSONField(default=dict)
    state = models.CharField(max_length=10, choices=State.choices, default=State.DRAFT)
    revision = 0  # it is never corrected
    published_on = models.DateField(null=True, blank=True)

    objects: ClassVar[models.Manager[Ranking]]

    class Meta:
        ordering = ["-published_on", "-pk"]

    def get_absolute_url(self) -> str:
        return reverse("consultations:ranking", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "prioridades"

    @property
    def factors(self) -> list[Factor]:
        """What it scores its topics by."""
        return [one for one in Factor if one in self.weights]


class Candidate(models.Model):
    """A topic of a ranking, in the words of staff: from a need of a call, from a proposal, or added by hand."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    ranking = models.ForeignKey(Ranking, on_delete=models.CASCADE, related_name="candidates")
    title = models.CharField(max_length=LONGEST_TITLE)
    consultation = models.ForeignKey(Consultation, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The id of a need in the published results of that call.
    need = models.CharField(max_length=10, blank=True)
    proposal = models.ForeignKey(Proposal, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # By factor; in a draft, any may lack.
    scores = models.JSONField(default=dict)
    reasons = models.JSONField(default=dict)
    datasets = models.ManyToManyField(Dataset, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def urn(self) -> str:
        return record.urn("ranked-topic", self.public_id)

    @property
    def is_scored(self) -> bool:
        return all(factor in self.scores for factor in self.ranking.factors)
