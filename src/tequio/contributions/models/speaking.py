"""What people say about a thing, who says it, and what moderation did."""

from __future__ import annotations

from datetime import date

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.contributions.vocab import (
    DEFAULT_ANSWER_DAYS,
    DEFAULT_MAIL_DAYS,
    DEFAULT_MOST_PER_HOUR,
    LONGEST_NAME,
    LONGEST_SOURCE,
    Channel,
    Kind,
    Origin,
    Purpose,
    Reason,
    State,
)
from tequio.files.models import File
from tequio.kit import ids, urn
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction, Office, User
from tequio.record import queries as record
from tequio.tables.personal.prose import MASK


class Rules(models.Model):
    """How a place answers; where there is no row, the defaults hold."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    answer_days = models.PositiveSmallIntegerField(default=DEFAULT_ANSWER_DAYS)
    most_per_hour = models.PositiveSmallIntegerField(default=DEFAULT_MOST_PER_HOUR)
    mail_days = models.PositiveSmallIntegerField(default=DEFAULT_MAIL_DAYS)

    class Meta:
        verbose_name_plural = "rules"

    def __str__(self) -> str:
        return f"answers within {self.answer_days} working days"


class Thread(models.Model):
    """All that is said about one thing, named by its urn. Whoever closes or speaks locks this row first."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    thing = models.CharField(max_length=160)
    # Whose chain in the record tells it: the commitment of a milestone or of its evidence.
    subject = models.CharField(max_length=160, db_index=True)
    purpose = models.CharField(max_length=8, choices=Purpose.choices, default=Purpose.TALK)
    # The last day in time; what comes later is kept and marked late.
    deadline = models.DateField(null=True, blank=True)
    opened_at = models.DateTimeField()
    closed_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["thing", "purpose"], name="contributions_thread_once")]

    def __str__(self) -> str:
        return f"{self.purpose} about {self.thing}"

    @property
    def is_open(self) -> bool:
        """Whether it still takes what people say."""
        return self.closed_at is None

    @property
    def annex_url(self) -> str:
        """The comments that the thing's form carries, as JSON; needs the jurisdiction at hand."""
        named = urn.parse(self.thing)
        return reverse("contributions:annex_json", args=[self.jurisdiction.slug, named.kind, named.id])

    @property
    def matrix_url(self) -> str:
        """Its points with their answers, as a table; needs the jurisdiction at hand."""
        named = urn.parse(self.thing)
        return reverse("contributions:matrix", args=[self.jurisdiction.slug, named.kind, named.id])

    def is_past(self, on: date) -> bool:
        """Tell whether its last day has gone by."""
        return self.deadline is not None and on > self.deadline


class Voice(models.Model):
    """One author in one review, known by a private link or by an account. Never public."""

    thread = models.ForeignKey(Thread, on_delete=models.CASCADE, related_name="voices")
    user = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    # The key of the newest answer that a mail told; answers in one thread take turns, so their keys only grow.
    told = models.PositiveBigIntegerField(default=0)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["user", "thread"], name="contributions_voice_once")]

    def __str__(self) -> str:
        return f"voice {self.pk}"


class VoiceLink(models.Model):
    """The private link that one mail carried: no secret is kept, so each mail brings its own."""

    voice = models.ForeignKey(Voice, on_delete=models.CASCADE, related_name="links")
    token_hash = models.CharField(max_length=64, unique=True)

    def __str__(self) -> str:
        return f"link of voice {self.voice_id}"


class ContributionQuerySet(models.QuerySet["Contribution"]):
    """Words about contributions."""

    def without_error_reports(self) -> ContributionQuerySet:
        """Keep what everybody may read, or may read that it was hidden; never reports of errors."""
        return self.exclude(kind=Kind.ERROR)

    def waiting(self) -> ContributionQuerySet:
        """Keep what nobody has wholly answered yet."""
        return self.filter(state=State.SHOWN, answered_at__isnull=True)

    def overdue(self, *, on: date) -> ContributionQuerySet:
        """Keep what waits past its last day."""
        return self.waiting().filter(due_on__lt=on)


class Contribution(models.Model):
    """A question, a comment, a disagreement, a proposal, or the report of an error (R057, R182).

    Its text, name, source and quote are personal values: the record holds their salted digests; they can be erased.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    thread = models.ForeignKey(Thread, on_delete=models.PROTECT, related_name="contributions")
    kind = models.CharField(_("kind"), max_length=8, choices=Kind.choices)
    origin = models.CharField(max_length=8, choices=Origin.choices, default=Origin.SITE)
    text = models.TextField(_("text"), blank=True)
    name = models.CharField(_("name or pseudonym"), max_length=LONGEST_NAME, blank=True)
    # Whoever speaks for an institution speaks in its name.
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    channel = models.CharField(_("channel"), max_length=12, choices=Channel.choices, default=Channel.WEB)
    # Which table, group or letter, in public words.
    source = models.CharField(_("where it was said"), max_length=LONGEST_SOURCE, blank=True)
    # The office that wrote it down for somebody else.
    entered_by = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The urn of the part of the thing that it is about, and the thing's own words that it points at.
    passage = models.CharField(max_length=160, blank=True)
    quote = models.TextField(blank=True)
    voice = models.ForeignKey(Voice, on_delete=models.SET_NULL, null=True, blank=True, related_name="contributions")
    # Private: whoever was signed in and spoke for no office, so that she finds it among her data.
    account = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    # Private; forgotten some days after the last answer.
    email = models.EmailField(blank=True)
    # SHA-256 of the secret in the private link.
    token_hash = models.CharField(max_length=64, unique=True, null=True, blank=True)
    # For an error: the address of the page.
    path = models.CharField(max_length=300, blank=True)
    state = models.CharField(max_length=10, choices=State.choices, default=State.SHOWN)
    is_late = models.BooleanField(default=False)
    submitted_at = models.DateTimeField()
    # The last day to answer in time; none for what a document brought in.
    due_on = models.DateField(null=True, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    # The entry of the record that holds its salted digests.
    fact = models.UUIDField(null=True, blank=True)
    # When its author last edited its text, and the entry that holds the digest of the edited or masked text.
    edited_at = models.DateTimeField(null=True, blank=True)
    edit = models.UUIDField(null=True, blank=True)

    objects = ContributionQuerySet.as_manager()
    public_passage: record.Resolved | None = None  # queries.name_parts tells it

    class Meta:
        ordering = ["-submitted_at", "-pk"]
        indexes = [
            models.Index(fields=["state", "answered_at", "due_on"], name="contributions_waiting"),
            models.Index(fields=["thread", "-submitted_at"], name="contributions_of_thread"),
            models.Index(fields=["passage"], name="contributions_of_passage"),
            models.Index(fields=["thread", "passage"], name="contributions_passages"),
        ]

    def __str__(self) -> str:
        return f"{self.kind} {self.public_id}"

    def get_absolute_url(self) -> str:
        """Its page; needs the thread's jurisdiction at hand."""
        return reverse("contributions:contribution", args=[self.thread.jurisdiction.slug, self.public_id])

    @property
    def is_public(self) -> bool:
        """Whether everybody may see it."""
        return self.state == State.SHOWN and not self.is_error

    @property
    def card_title(self) -> str:
        """What its picture says, since anybody may have written its words (web/head.py)."""
        return str(_("What somebody asked or said"))

    @property
    def urn(self) -> str:
        return record.urn("contribution", self.public_id)

    @property
    def is_hidden(self) -> bool:
        return self.state == State.HIDDEN

    @property
    def has_mask(self) -> bool:
        return MASK in self.text

    @property
    def is_withdrawn(self) -> bool:
        return self.state == State.WITHDRAWN

    @property
    def is_error(self) -> bool:
        return self.kind == Kind.ERROR

    @property
    def is_from_document(self) -> bool:
        return self.origin == Origin.DOCUMENT

    @property
    def is_from_web(self) -> bool:
        return self.channel == Channel.WEB

    @property
    def is_answered(self) -> bool:
        return self.answered_at is not None

    @property
    def is_past_due(self) -> bool:
        """Whether the last day for its answer has gone by, in its place."""
        return self.due_on is not None and self.due_on < self.thread.jurisdiction.day_of(now())

    def is_overdue(self, on: date) -> bool:
        """Tell of one what `overdue` tells of many."""
        return self.state == State.SHOWN and not self.is_answered and self.due_on is not None and self.due_on < on


class Attachment(models.Model):
    """A file that somebody handed in with what they said: seen with it, hidden with it, erased with it."""

    contribution = models.ForeignKey(Contribution, on_delete=models.CASCADE, related_name="files")
    number = models.PositiveSmallIntegerField(default=1)
    file = models.OneToOneField(File, on_delete=models.PROTECT, related_name="+")

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["contribution", "number"], name="contributions_attachment_once"),
        ]

    def __str__(self) -> str:
        return f"file {self.number}"

    @property
    def withheld_as(self) -> str:
        """How the record calls the salted digest of its hash."""
        return f"file-{self.number}"


class Moderation(models.Model):
    """Coordination hid a contribution with a reason, or showed it again (no reason). Never changed."""

    contribution = models.ForeignKey(Contribution, on_delete=models.PROTECT, related_name="moderations")
    reason = models.CharField(max_length=16, choices=Reason.choices, blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.reason or "shown again"


def thread_url(jurisdiction: Jurisdiction, thing: str, *, purpose: str = Purpose.TALK) -> str:
    """Return the page where people speak about a thing."""
    named = urn.parse(thing)
    name = "review" if purpose == Purpose.REVIEW else "thread"
    return reverse(f"contributions:{name}", args=[jurisdiction.slug, named.kind, named.id])
