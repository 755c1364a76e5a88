"""The rules of a body in versions, and the work of reforming them."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext

from tequio.files.models import File
from tequio.formalities.signing.models import Instrument
from tequio.forum.charter.vocab import UNDER_WAY, CharterState, ReformState, TopicState
from tequio.forum.floor.models import Agreement
from tequio.forum.models import Body
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.gatherings.models import Gathering
from tequio.kit import ids
from tequio.record import queries as record


class Reform(models.Model):
    """The work on what should change in a body's rules (R081): its meetings and topics."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="reforms")
    title = models.CharField(max_length=LONGEST_TITLE)
    considerations = models.TextField(blank=True)
    meetings = models.ManyToManyField(Gathering, blank=True, related_name="reforms")
    state = models.CharField(max_length=10, choices=ReformState.choices, default=ReformState.STUDY)
    is_public = models.BooleanField(default=False)
    revision = models.PositiveIntegerField(default=0)
    changed_on = models.DateField()

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.address("reform")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return reverse(f"forum:{name}", args=[self.body.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("reform", self.public_id)


class ReformTopic(models.Model):
    """Something that a reform looks at, and the wording that is proposed for it."""

    reform = models.ForeignKey(Reform, on_delete=models.CASCADE, related_name="topics")
    number = models.PositiveSmallIntegerField()
    text = models.TextField()
    proposal = models.TextField(blank=True)
    state = models.CharField(max_length=10, choices=TopicState.choices, default=TopicState.OPEN)

    class Meta:
        ordering = ["number"]

    def __str__(self) -> str:
        return self.text


class CharterQuerySet(models.QuerySet["Charter"]):
    """Words about versions of rules."""

    def public(self) -> CharterQuerySet:
        """Keep what everybody may read."""
        return self.exclude(state=CharterState.DRAFT)

    def enacted(self) -> CharterQuerySet:
        """Keep those that are, were or will be in force."""
        return self.filter(state=CharterState.ENACTED)


class Charter(models.Model):
    """One version of a body's rules (R067): clauses that were written here, a brought PDF, or both.

    It is in force from `in_force_on` until a later one is, by an `agreement`, by the signatures of its `instrument`,
    or by what `basis` says of an approval that this site never saw.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="charters")
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=LONGEST_TITLE)
    clauses = models.TextField(blank=True)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    changes = models.TextField(blank=True)
    reform = models.ForeignKey(Reform, on_delete=models.PROTECT, null=True, blank=True, related_name="charters")
    state = models.CharField(max_length=10, choices=CharterState.choices, default=CharterState.DRAFT)
    # The day on which it was last written as a draft, or else proposed.
    dated_on = models.DateField()
    instrument = models.ForeignKey(Instrument, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    agreement = models.ForeignKey(Agreement, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    basis = models.CharField(max_length=LONGEST_LINE, blank=True)
    in_force_on = models.DateField(null=True, blank=True)
    # Why it was withdrawn, or its approval corrected: public.
    reason = models.TextField(blank=True)
    revision = models.PositiveIntegerField(default=0)

    objects = CharterQuerySet.as_manager()

    class Meta:
        ordering = ["-number"]
        constraints = [
            models.UniqueConstraint(fields=["body", "number"], name="forum_charter_numbered_once"),
            models.UniqueConstraint(
                fields=["body"], condition=models.Q(state__in=UNDER_WAY), name="forum_one_charter_under_way"
            ),
        ]

    def __str__(self) -> str:
        return gettext("%(title)s, version %(number)s") % {"title": self.title, "number": self.number}

    def get_absolute_url(self) -> str:
        return self.address("charter")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return reverse(f"forum:{name}", args=[self.body.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("charter", self.public_id)

    @property
    def is_public(self) -> bool:
        return self.state != CharterState.DRAFT

    @property
    def sheet(self) -> Instrument | None:
        """What its parties sign, unless that was made void; needs its instrument at hand."""
        return self.instrument if self.instrument and self.instrument.voided_at is None else None
