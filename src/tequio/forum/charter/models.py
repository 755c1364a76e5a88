"""The rules of a body in versions, and the work of reforming them."""

from __future__ import annotations

from typing import Any, ClassVar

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
from tequio.people.models import Jurisdiction, Publishable


class OfBody(Publishable):
    """What is published of a body, and is of its place."""

    body: Any

    class Meta:
        abstract = True

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.body.jurisdiction  # type: ignore[no-any-return]

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return reverse(f"forum:{name}", args=[self.jurisdiction.slug, self.public_id])


class Reform(OfBody):
    """The work on what should change in a body's rules (R081): its meetings and topics."""

    ROUTE = "forum:{}_reform"

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="reforms")
    title = models.CharField(max_length=LONGEST_TITLE)
    considerations = models.TextField(blank=True)
    meetings = models.ManyToManyField(Gathering, blank=True, related_name="reforms")
    state = models.CharField(max_length=10, choices=ReformState.choices, default=ReformState.STUDY)
    is_public = models.BooleanField(default=False)
    changed_on = models.DateField()
    reason = ""  # it is work under way: its changes have none

    objects: ClassVar[models.Manager[Reform]]

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.address("reform")

    @property
    def PUBLISHED(self) -> str:  # type: ignore[override]
        """Its `state` says how far the work is, and publishing leaves that as it is."""
        return self.state

    @property
    def stands(self) -> bool:
        return self.is_public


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


class Charter(OfBody):
    """One version of a body's rules (R067): clauses that were written here, a brought PDF, or both.

    It is in force from `in_force_on` until a later one is, by an `agreement`, by the signatures of its `instrument`,
    or by what `basis` says of an approval that this site never saw.
    """

    ROUTE = "forum:{}_charter"
    PUBLISHED = CharterState.PROPOSED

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

    objects: ClassVar[Any] = CharterQuerySet.as_manager()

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

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("propose" if step == "publish" else step)

    @property
    def stands(self) -> bool:
        return self.is_public and not self.is_withdrawn

    @property
    def sheet(self) -> Instrument | None:
        """What its parties sign, unless that was made void; needs its instrument at hand."""
        return self.instrument if self.instrument and self.instrument.voided_at is None else None
