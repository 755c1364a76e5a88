"""What proves a milestone, and what a second person said of it."""

from __future__ import annotations

from django.db import models

from tequio.catalogue.models import Distribution
from tequio.catalogue.vocab import MEDIA_TYPES, Shape
from tequio.evidence.models import Piece
from tequio.evidence.vocab import UNDONE, ReviewDecision
from tequio.kit.event import Proof
from tequio.people.models import Institution, Office, User
from tequio.plans.models import Milestone


class Evidence(Piece):
    """A file or a link that proves a milestone (R038). Reviewed by a second person of another institution."""

    named = "evidence"

    milestone = models.ForeignKey(Milestone, on_delete=models.PROTECT, related_name="evidence")
    # For a numeric target: the value reached that this piece proves.
    value = models.DecimalField(max_digits=14, decimal_places=2, null=True, blank=True)
    supersedes = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="successors")
    # Where the piece is a version of a dataset: its file, whose hash and size outlive an erasure. `url` is its page.
    cited = models.ForeignKey(Distribution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Who answers for it since the institution that handed it in ended.
    heir = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta(Piece.Meta):
        verbose_name_plural = "evidence"

    def get_absolute_url(self) -> str:
        """Where it stands on its milestone's page; needs the milestone with its place at hand."""
        return f"{self.milestone.get_absolute_url()}#p-{self.public_id}"

    @property
    def proof(self) -> Proof:
        """The bytes that were handed in; of a version of a dataset, its rows."""
        file = self.cited
        return Proof(file.sha256, file.size, MEDIA_TYPES[Shape(file.shape)]) if file else super().proof

    @property
    def proofs(self) -> tuple[Proof, ...]:
        """What a fact cites; of a version of a dataset, its rows and then its address."""
        return (self.proof, super().proof) if self.cited else super().proofs


class Review(models.Model):
    """What a second person said of a piece. Never changed; the reason is public only where it undoes the one before."""

    evidence = models.ForeignKey(Evidence, on_delete=models.PROTECT, related_name="reviews")
    decision = models.CharField(max_length=8, choices=[*ReviewDecision.choices, (UNDONE, UNDONE)])
    reason = models.TextField(blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    person = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, related_name="+")
    at = models.DateTimeField()

    class Meta:
        ordering = ["-at", "-pk"]

    def __str__(self) -> str:
        return f"{self.decision} by {self.office_id}"
