"""What happened in a session: a log that only grows, and what its steps made."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.events import AgreementPassedOn
from tequio.forum.floor.vocab import LONGEST_KEY, AgreementKind, StepKind, VoteMethod, VotePurpose, VoteResult
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.vocab import LONGEST_TITLE, Capacity
from tequio.kit import ids
from tequio.kit.language import find_language
from tequio.kit.ordinal import write_ordinal
from tequio.people.models import Inheritable, Institution, Jurisdiction
from tequio.record import queries as record
from tequio.web.ways import Link


class Attendee(models.Model):
    """Somebody who came (R073), in the words of that day. `seat` is the public id of the seat, if any."""

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="attendees")
    key = models.CharField(max_length=LONGEST_KEY)
    holder = models.ForeignKey(Holder, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    seat = models.CharField(max_length=10, blank=True)
    capacity = models.CharField(max_length=12, choices=Capacity.choices)
    title = models.CharField(_("post"), max_length=LONGEST_TITLE)
    name = models.CharField(_("name"), max_length=200, blank=True)
    institution = models.CharField(_("institution"), max_length=LONGEST_TITLE, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["session", "key"], name="forum_attendee_keyed_once"),
            models.UniqueConstraint(fields=["session", "holder"], name="forum_holder_attends_once"),
        ]

    def __str__(self) -> str:
        return self.title


class Vote(models.Model):
    """A question put to the seats (R074); `result` is empty while it is open.

    `frozen` keeps who counted when it closed; `ballots` what each seat said, where that was said aloud.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="votes")
    key = models.CharField(max_length=LONGEST_KEY)
    item = models.ForeignKey(Item, on_delete=models.PROTECT, null=True, blank=True, related_name="votes")
    question = models.TextField(_("what is voted"))
    purpose = models.CharField(max_length=8, choices=VotePurpose.choices, default=VotePurpose.MATTER)
    method = models.CharField(max_length=10, choices=VoteMethod.choices)
    result = models.CharField(max_length=8, choices=VoteResult.choices, blank=True)
    yes = models.PositiveSmallIntegerField(default=0)
    no = models.PositiveSmallIntegerField(default=0)
    abstain = models.PositiveSmallIntegerField(default=0)
    # The ballot by which the presidency broke a tie.
    casting = models.CharField(max_length=8, blank=True)
    ballots = models.JSONField(default=dict, blank=True)
    frozen = models.JSONField(default=dict, blank=True)
    closed_at = models.DateTimeField(null=True, blank=True)
    is_recounted = models.BooleanField(default=False)
    is_struck = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["session", "key"], name="forum_vote_keyed_once")]

    def __str__(self) -> str:
        return self.question

    def get_absolute_url(self) -> str:
        return self.session.get_absolute_url()

    @property
    def urn(self) -> str:
        return record.urn("vote", self.public_id)

    @property
    def is_approved(self) -> bool:
        return self.result == VoteResult.APPROVED and not self.is_struck

    @property
    def is_named(self) -> bool:
        """Whether it is known what each seat said."""
        return self.method in (VoteMethod.UNANIMITY, VoteMethod.ROLL_CALL)

    @property
    def is_unanimous(self) -> bool:
        return self.is_approved and not (self.no or self.abstain) and self.yes >= len(self.frozen.get("voters", ()))


class AgreementQuerySet(models.QuerySet["Agreement"]):
    """Words about agreements."""

    def standing(self) -> AgreementQuerySet:
        """Keep those that were not struck out."""
        return self.filter(is_struck=False)


class Agreement(Inheritable):
    """What a body decided or took note of (R074), numbered as it was discussed. It may cite others (X13)."""

    PASSED = AgreementPassedOn
    HOLDER = "responsible"

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.PROTECT, related_name="agreements")
    key = models.CharField(max_length=LONGEST_KEY)
    number = models.PositiveSmallIntegerField()
    item = models.ForeignKey(Item, on_delete=models.PROTECT, null=True, blank=True, related_name="agreements")
    kind = models.CharField(_("kind"), max_length=12, choices=AgreementKind.choices)
    text = models.TextField(_("what was agreed"))
    vote = models.ForeignKey(Vote, on_delete=models.PROTECT, null=True, blank=True, related_name="agreements")
    cites = models.ManyToManyField("self", symmetrical=False, blank=True, related_name="cited_by")
    papers = models.ManyToManyField(Paper, blank=True, related_name="agreements")
    responsible = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    due_on = models.DateField(_("due"), null=True, blank=True)
    # R045: the last day for the seats' observations; the matter then enters the next agenda.
    observations_until = models.DateField(_("observations until"), null=True, blank=True)
    is_struck = models.BooleanField(default=False)

    objects = AgreementQuerySet.as_manager()

    class Meta:
        ordering = ["number", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["session", "key"], name="forum_agreement_keyed_once"),
            models.UniqueConstraint(
                fields=["session", "number"], condition=models.Q(is_struck=False), name="forum_agreement_numbered_once"
            ),
        ]

    def __str__(self) -> str:
        return self.ordinal

    def get_absolute_url(self) -> str:
        return self.address("agreement")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its session, body and place at hand."""
        return reverse(f"forum:{name}", args=[self.session.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        """Its page."""
        return Link(f"{self.ordinal}, {self.session}", self.get_absolute_url())

    @property
    def ordinal(self) -> str:
        """Its name in the act: Primero; for readers of another language, its number."""
        if find_language() != "es":
            return f"No. {self.number}"
        return write_ordinal(self.number).capitalize()

    @property
    def urn(self) -> str:
        return record.urn("agreement", self.public_id)

    @property
    def jurisdiction(self) -> Jurisdiction:
        return self.session.jurisdiction

    @property
    def names_in_public(self) -> bool:
        return True

    @property
    def subject_urn(self) -> str:
        return self.session.urn


class Step(models.Model):
    """One note of the secretary. `number` is its place in the session; `key` makes sending it twice harmless.

    `when` is the hour at which it happened, `noted_at` that at which the site learned of it. A step that was wrong
    stays, with `is_struck`, and another says why. `frozen` is the quorum at a step that depends on it.
    """

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="log")
    number = models.PositiveIntegerField()
    key = models.CharField(max_length=LONGEST_KEY)
    kind = models.CharField(max_length=14, choices=StepKind.choices)
    when = models.DateTimeField()
    noted_at = models.DateTimeField()
    item = models.ForeignKey(Item, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    attendee = models.ForeignKey(Attendee, on_delete=models.PROTECT, null=True, blank=True, related_name="steps")
    holder = models.ForeignKey(Holder, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    vote = models.ForeignKey(Vote, on_delete=models.PROTECT, null=True, blank=True, related_name="steps")
    agreement = models.ForeignKey(Agreement, on_delete=models.PROTECT, null=True, blank=True, related_name="steps")
    strikes = models.OneToOneField("self", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    text = models.TextField(blank=True)
    # Of an intervention: the urn of the axis or commitment that it is about (R075).
    about = models.CharField(max_length=160, blank=True, db_index=True)
    # Of an arrival: from afar; and whether its holder filled the seat then.
    is_remote = models.BooleanField(default=False)
    is_accredited = models.BooleanField(default=False)
    resumes_at = models.DateTimeField(null=True, blank=True)
    frozen = models.JSONField(default=dict, blank=True)
    is_struck = models.BooleanField(default=False)
    # Of an arrival or a departure that a correction of the roll added: the number of the step before which it counts.
    before = models.PositiveIntegerField(null=True, blank=True)
    # Of a recount: the `fate` of each `step` that it changed, and of a count its figures `before` and `after`.
    changes = models.JSONField(default=list, blank=True)

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["session", "number"], name="forum_step_numbered_once"),
            models.UniqueConstraint(fields=["session", "key"], name="forum_step_keyed_once"),
        ]

    def __str__(self) -> str:
        return f"{self.number}: {self.kind}"

    @property
    def place(self) -> float:
        """Where it counts among the others."""
        return self.before - 0.5 if self.before else self.number
