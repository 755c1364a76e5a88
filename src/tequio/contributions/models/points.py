"""The points of a contribution, those that say the same, and their answers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import models
from django.utils.translation import gettext as _

from tequio.contributions.models.speaking import Contribution, Thread
from tequio.contributions.vocab import LONGEST_GROUP, REVIEW_RULINGS, RULING_WORDS, Kind, Purpose, Ruling
from tequio.kit import ids
from tequio.people.models import Institution, Office
from tequio.record.queries import Resolved
from tequio.web.ways import Link


class Group(models.Model):
    """Points of one thread that say the same, under a title that an office gave them."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    thread = models.ForeignKey(Thread, on_delete=models.CASCADE, related_name="groups")
    title = models.CharField(max_length=LONGEST_GROUP)

    def __str__(self) -> str:
        return self.title


class Point(models.Model):
    """One thing that a contribution says, with its ruling. An empty text means the whole contribution."""

    contribution = models.ForeignKey(Contribution, on_delete=models.CASCADE, related_name="points")
    number = models.PositiveSmallIntegerField(default=1)
    text = models.TextField(blank=True)
    ruling = models.CharField(max_length=12, choices=Ruling.choices, blank=True)
    group = models.ForeignKey(Group, on_delete=models.SET_NULL, null=True, blank=True, related_name="points")
    # Who answers it besides those who answer for the thing, and by when.
    assignee = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    due_on = models.DateField(null=True, blank=True)
    # The urn of the paragraph that changed by it, or of the commitment that it became.
    outcome = models.CharField(max_length=160, blank=True, db_index=True)

    public_outcome: Resolved | None = None  # queries.name_parts tells it

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["contribution", "number"], name="contributions_point_once"),
        ]

    def __str__(self) -> str:
        return f"point {self.number}"

    @property
    def edit_link(self) -> Link:
        """The page where it is assigned to somebody else."""
        return Link(_("Matrix of answers"), self.contribution.thread.matrix_url)

    @property
    def key(self) -> str:
        """What people, files and facts call it: the id of its contribution, and its number there."""
        return f"{self.contribution.public_id}-{self.number}"

    @property
    def ruling_words(self) -> str:
        """What was decided, in words that fit what was written; empty while it waits."""
        return str(name_rulings(self.contribution)[Ruling(self.ruling)]) if self.ruling else ""


class Answer(models.Model):
    """A reasoned answer of an office to a point. A correction is one more, and the newest counts.

    It never changes, but its words can be erased by law.
    """

    point = models.ForeignKey(Point, on_delete=models.PROTECT, related_name="answers")
    ruling = models.CharField(max_length=12, choices=Ruling.choices)
    text = models.TextField()
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.ruling} by {self.office_id}"

    @property
    def ruling_words(self) -> str:
        """What it decided, in words that fit what was written."""
        return str(name_rulings(self.point.contribution)[Ruling(self.ruling)])


def name_rulings(contribution: Contribution) -> Mapping[Ruling, Any]:
    """Return the words of each ruling on a contribution, those of the matrix in a review; needs its thread at hand."""
    return REVIEW_RULINGS if contribution.thread.purpose == Purpose.REVIEW else RULING_WORDS[Kind(contribution.kind)]
