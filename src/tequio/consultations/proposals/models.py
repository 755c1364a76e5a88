"""Proposals, and who supports them. The words, files and answer of a proposal are those of a contribution."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.consultations.models import Consultation
from tequio.consultations.proposals.vocab import Origin
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import State
from tequio.gatherings.models import Gathering
from tequio.kit import ids
from tequio.kit.bounds import Bounds, bound_count, bound_floor
from tequio.kit.suppression import LEAST
from tequio.people.models import Institution, Profile
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.web.ways import Link


class Proposal(models.Model):
    """What somebody proposes in a consultation. Whoever changes any, or their support, locks the consultation first."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    consultation = models.ForeignKey(Consultation, on_delete=models.PROTECT, related_name="proposals")
    number = models.PositiveIntegerField()
    # Empty only while it is being made: a contribution is about something that exists.
    contribution = models.OneToOneField(Contribution, on_delete=models.PROTECT, null=True, related_name="+")
    origin = models.CharField(max_length=12, choices=Origin.choices, default=Origin.WEB)
    gathering = models.ForeignKey(Gathering, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    organisation = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The commitment or axis that it became.
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The one that it was joined with, which undoing needs; and the last of that chain, where its support counts.
    merged_with = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    merged_into = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="merged")
    # The people who support it or any that is merged into it, each once; none while it is merged itself.
    supports = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["consultation", "number"], name="consultations_proposal_once")]

    def __str__(self) -> str:
        return self.title or self.label

    def get_absolute_url(self) -> str:
        return reverse("consultations:proposal", args=[self.consultation.jurisdiction.slug, self.public_id])

    @property
    def card_title(self) -> str:
        """What its picture says, since anybody may have written its words (web/head.py)."""
        return _("A citizen's proposal")

    @property
    def edit_link(self) -> Link:
        """Its page."""
        return Link(self.label, self.get_absolute_url())

    @property
    def urn(self) -> str:
        return record.urn("proposal", self.public_id)

    @property
    def label(self) -> str:
        """What it is called without a word of whoever wrote it."""
        return _("Proposal %(n)s") % {"n": self.number}

    @property
    def words(self) -> Contribution:
        """Its contribution."""
        if self.contribution is None:
            raise Contribution.DoesNotExist
        return self.contribution

    @property
    def is_shown(self) -> bool:
        """Whether its words were neither hidden nor erased."""
        return self.words.state == State.SHOWN

    @property
    def title(self) -> str:
        """Its first line, while everybody reads it."""
        return self.words.text.partition("\n")[0] if self.is_shown else ""

    @property
    def text(self) -> str:
        """The rest of it, while everybody reads it."""
        return self.words.text.partition("\n")[2].strip() if self.is_shown else ""

    @property
    def least(self) -> int:
        """The fewest supports that are told: by the rule of its place, where queries.proposals read it."""
        return getattr(self, "ruled_least", LEAST)

    @property
    def public_supports(self) -> int | None:
        """Its support in whole steps, lest a merging tell the other's; None of a few, or if it counts in another."""
        is_untold = self.merged_into_id or 0 < self.supports < self.least
        return None if is_untold else self.supports // self.least * self.least

    @property
    def supporters(self) -> Bounds | None:
        """What `public_supports` stands for; None if they count in another."""
        if (told := self.public_supports) is None:
            return None if self.merged_into_id else Bounds(1, self.least - 1)
        return bound_floor(told, self.least) if told else bound_count(0)


class Participant(Profile):
    """Somebody who supported or proposed, to count who was heard. Nothing ties one to what they wrote."""

    consultation = models.ForeignKey(Consultation, on_delete=models.CASCADE, related_name="+")
    # Of whoever supports, a keyed hash of their account or browser, other in each consultation; forgotten in time.
    key = models.CharField(max_length=64, unique=True, null=True, blank=True)

    def __str__(self) -> str:
        return f"participant {self.pk}"


class Support(models.Model):
    """Somebody supports a proposal. Merging never moves it, so that undoing finds it where it was."""

    proposal = models.ForeignKey(Proposal, on_delete=models.CASCADE, related_name="+")
    participant = models.ForeignKey(Participant, on_delete=models.CASCADE, related_name="given")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["participant", "proposal"], name="consultations_support_once")]

    def __str__(self) -> str:
        return f"support of {self.proposal_id}"
