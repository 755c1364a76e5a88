"""Messages from networks, which are private, and the figures of their replies, which are public."""

from __future__ import annotations

from fractions import Fraction
from secrets import token_hex

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.kit.share import whole_percent
from tequio.outreach.inbox import vocab
from tequio.outreach.inbox.vocab import Dismissal, Fate, Via
from tequio.people.models import Jurisdiction, Office
from tequio.record import queries as record


class Inbox(models.Model):
    """Who answers in a place, and in how many working days. Every change of its messages locks this row."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    answer_days = models.PositiveSmallIntegerField(default=vocab.ANSWER_DAYS)
    team = models.ManyToManyField(Office, related_name="+")
    salt = models.CharField(max_length=64, default=token_hex)
    # Public, so that figures which nobody brings up to date do not pass for today's.
    counted_on = models.DateField(null=True)

    def __str__(self) -> str:
        return f"inbox of {self.jurisdiction_id}"


class MessageBatch(models.Model):
    """One import, so that it can be undone."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    entered_at = models.DateTimeField()

    def __str__(self) -> str:
        return self.public_id


class Message(models.Model):
    """What somebody wrote to an official account. When it came and when it is due never change."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    # Only until somebody works on it: from then on, undoing the import leaves it alone.
    batch = models.ForeignKey(MessageBatch, on_delete=models.SET_NULL, null=True, related_name="messages")
    # By which it is known again, also once its words are erased.
    digest = models.CharField(max_length=64)
    network = models.CharField(max_length=12, choices=Via.choices)
    author = models.CharField(max_length=vocab.LONGEST_AUTHOR, blank=True)
    text = models.TextField(blank=True)
    link = models.URLField(max_length=vocab.LONGEST_LINK, blank=True)
    topic = models.CharField(max_length=vocab.LONGEST_TOPIC, blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, related_name="+")
    received_at = models.DateTimeField()
    entered_at = models.DateTimeField()
    answer_days = models.PositiveSmallIntegerField()
    due_on = models.DateField()
    fate = models.CharField(max_length=10, choices=Fate.choices, default=Fate.WAITING)
    dismissal = models.CharField(max_length=12, choices=Dismissal.choices, blank=True)
    reply = models.TextField(blank=True)
    answered_at = models.DateTimeField(null=True)
    is_backdated = models.BooleanField(default=False)
    # Once it is in a public figure, its row stays.
    is_counted = models.BooleanField(default=False)
    is_erased = models.BooleanField(default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "digest"], name="outreach_message_once")]
        indexes = [models.Index(fields=["jurisdiction", "fate", "due_on"], name="outreach_message_queue")]

    def __str__(self) -> str:
        return self.public_id

    def get_absolute_url(self) -> str:
        return reverse("outreach:inbox_message", args=[self.jurisdiction.slug, self.public_id])


class ReplyTally(models.Model):
    """The published figures of a month (2024-03) and a network; without either, of all the messages of a place."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    month = models.CharField(max_length=7, blank=True)
    network = models.CharField(max_length=12, choices=Via.choices, blank=True)
    received = models.PositiveIntegerField()
    answered = models.PositiveIntegerField()
    in_time = models.PositiveIntegerField()
    backdated = models.PositiveIntegerField()
    waiting = models.PositiveIntegerField()
    overdue = models.PositiveIntegerField()
    set_aside = models.PositiveIntegerField()
    reasons = models.JSONField(default=dict)
    median_minutes = models.PositiveIntegerField(null=True)
    answer_days = models.PositiveSmallIntegerField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["jurisdiction", "month", "network"], name="outreach_replies_counted_once")
        ]

    def __str__(self) -> str:
        return f"{self.get_network_display()}, {self.month}" if self.month else str(_("Replies on social networks"))

    def get_absolute_url(self) -> str:
        return reverse("outreach:replies", args=[self.jurisdiction.slug])

    @property
    def urn(self) -> str:
        return record.urn("replies", self.public_id)

    @property
    def share(self) -> Fraction:
        """The part answered of all that came, with those set aside."""
        return Fraction(self.answered, self.received)

    @property
    def rate(self) -> int:
        """Its share as a whole per cent; 100 only if none is left."""
        return min(whole_percent(self.share), 100 - (self.answered < self.received))
