"""Sessions, their agendas and their papers."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import ClassVar
from zoneinfo import ZoneInfo

from django.db import models
from django.utils.text import capfirst
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.formalities.correspondence.models import Letter
from tequio.forum.models import Body, Holder
from tequio.forum.sessions.vocab import (
    AHEAD,
    CALENDAR_NOTICE,
    USUAL_MINUTES,
    WORKING_NOTICE,
    Change,
    ItemKind,
    SessionKind,
    SessionMode,
    SessionState,
)
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE, Threshold
from tequio.kit import clock, ids
from tequio.kit.language import find_language
from tequio.kit.ordinal import write_alphabetic, write_ordinal, write_roman
from tequio.kit.policy import YES, Decision, no
from tequio.kit.route import address_of
from tequio.people.models import Jurisdiction, Publishable


class Session(Publishable):
    """A session of a body (R070). One on second call has the number of its `first_call`."""

    PUBLISHED, WITHDRAWN = SessionState.CALLED, SessionState.CANCELLED
    reason = ""  # its amendments hold them all

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="sessions")
    kind = models.CharField(_("kind"), max_length=16, choices=SessionKind.choices, default=SessionKind.ORDINARY)
    number = models.PositiveSmallIntegerField(_("number"))
    first_call = models.OneToOneField(
        "self", on_delete=models.PROTECT, null=True, blank=True, related_name="second_call"
    )
    objective = models.TextField(_("what for"), blank=True)
    starts_at = models.DateTimeField()
    # The zone of its place when it was written down: the hour of a call stays as it was published.
    time_zone = models.CharField(max_length=64, blank=True)
    # How long calendars are told that it takes.
    minutes = models.PositiveSmallIntegerField(default=USUAL_MINUTES)
    mode = models.CharField(max_length=10, choices=SessionMode.choices, default=SessionMode.IN_PERSON)
    venue = models.CharField(_("place"), max_length=LONGEST_LINE, blank=True)
    room = models.CharField(max_length=LONGEST_TITLE, blank=True)
    street = models.CharField(max_length=LONGEST_LINE, blank=True)
    accessibility = models.CharField(max_length=LONGEST_LINE, blank=True, default="")
    # C09: where the seats take part from afar, which is theirs alone unless said otherwise; where anybody watches.
    remote_url = models.URLField(max_length=LONGEST_LINE, blank=True)
    remote_is_public = models.BooleanField(default=False)
    watch_url = models.URLField(max_length=LONGEST_LINE, blank=True)
    # Whether it deals with how the plan is carried out: the Partnership's requirement 5.1.
    on_implementation = models.BooleanField(default=True)
    # It was written down after it took place: nobody was called from here, and its hours are those of its act.
    is_retold = models.BooleanField(default=False)
    state = models.CharField(max_length=10, choices=SessionState.choices, default=SessionState.DRAFT)
    called_at = models.DateTimeField(null=True, blank=True)
    # The days that the rule asked for and those that the call gave; if they were fewer, why.
    notice_owed = models.PositiveSmallIntegerField(null=True, blank=True)
    notice_given = models.PositiveSmallIntegerField(null=True, blank=True)
    notice_in_working_days = models.BooleanField(default=True)
    short_notice = models.TextField(blank=True)
    # How often the call changed after it left (SEQUENCE of RFC 5545), and when last.
    sequence = models.PositiveIntegerField(default=0)
    changed_at = models.DateTimeField(default=clock.now)

    # What `floor` writes: how many steps it has, and the rules and seats that it is judged by from the opening on.
    steps = models.PositiveIntegerField(default=0)
    procedure = models.JSONField(default=dict, blank=True)
    opened_at = models.DateTimeField(null=True, blank=True)
    agenda_approved_at = models.DateTimeField(null=True, blank=True)
    closed_at = models.DateTimeField(null=True, blank=True)
    # When its act was frozen: nothing of it changes afterwards.
    sealed_at = models.DateTimeField(null=True, blank=True)

    objects: ClassVar[models.Manager[Session]]

    class Meta:
        ordering = ["-starts_at", "-pk"]
        indexes = [models.Index(fields=["body", "-starts_at"], name="forum_sessions_of_body")]

    def __str__(self) -> str:
        said = {"numeral": self.numeral, "kind": self.get_kind_display().lower()}
        return gettext("%(numeral)s %(kind)s session") % said

    def get_absolute_url(self) -> str:
        return self.address("session")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return address_of(f"forum:{name}", self.jurisdiction.slug, self.public_id)

    def get_step_url(self, step: str) -> str:
        verb = {"publish": "call", "change": "edit", "withdraw": "cancel"}.get(step, step)
        return self.address(f"{verb}_session")

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.body.jurisdiction

    @property
    def numeral(self) -> str:
        return write_roman(self.number)

    @property
    def is_withdrawable(self) -> Decision:
        return YES if self.stands else no(_("Only a session that was called and has not begun can be cancelled."))

    @property
    def has_fixed_numerals(self) -> bool:
        """Whether anybody may have cited it or its points."""
        return self.is_public or self.first_call_id is not None

    @property
    def name(self) -> str:
        return gettext("%(session)s, second call") % {"session": self} if self.first_call_id else str(self)

    @property
    def title(self) -> str:
        """What it is called away from its body's page."""
        return f"{self.name} · {self.body}"

    @property
    def ordinal(self) -> str:
        """Its number as some acts on paper spell it, by which it is found too: 18/a décima octava."""
        return f"{self.number}/a {write_ordinal(self.number, is_feminine=True)}"

    @property
    def spelled(self) -> str:
        """Its name within a sentence: décima octava sesión ordinaria."""
        number = write_ordinal(self.number, is_feminine=True) if find_language() == "es" else self.numeral
        return gettext("%(numeral)s %(kind)s session") % {"numeral": number, "kind": self.get_kind_display().lower()}

    @property
    def full_name(self) -> str:
        name = str(capfirst(self.spelled))
        return gettext("%(session)s, second call") % {"session": name} if self.first_call_id else name

    @property
    def local_start(self) -> datetime:
        return self.starts_at.astimezone(ZoneInfo(self.time_zone or self.jurisdiction.time_zone))

    @property
    def on(self) -> date:
        return self.local_start.date()

    @property
    def hour(self) -> str:
        return f"{self.local_start:%H:%M}"

    @property
    def ends_at(self) -> datetime:
        """When it is expected to end."""
        return self.starts_at + timedelta(minutes=self.minutes)

    @property
    def where(self) -> str:
        """Its venue, room and street; nothing of one that is only remote."""
        return "" if self.mode == SessionMode.REMOTE else ", ".join(filter(None, (self.venue, self.room, self.street)))

    @property
    def public_remote_url(self) -> str:
        return self.remote_url if self.remote_is_public and self.mode != SessionMode.IN_PERSON else ""

    @property
    def quorum_rule(self) -> str:
        """How many seats it needs, by the rule of its body for a first call or a second; nothing once it has begun."""
        rule = self.body.second_quorum if self.first_call_id else self.body.quorum
        return str(Threshold(rule).label) if self.state in AHEAD else ""

    @property
    def notice_words(self) -> str:
        """The notice that it was called with; nothing of a draft, or of one that was written down afterwards."""
        said = {"given": self.notice_given, "owed": self.notice_owed}
        if self.notice_owed is None:
            return ""
        return (WORKING_NOTICE if self.notice_in_working_days else CALENDAR_NOTICE) % said


class Item(models.Model):
    """A point of an agenda, or a sub-item of one (R071). `order` counts from 1 among its siblings.

    `matter` is the urn of what it deals with, where that stands on this site.
    """

    # Set by queries.read_agenda.
    subitems: list[Item]
    documents: list[Paper]

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="items")
    parent = models.ForeignKey("self", on_delete=models.CASCADE, null=True, blank=True, related_name="children")
    order = models.PositiveSmallIntegerField()
    kind = models.CharField(max_length=10, choices=ItemKind.choices, default=ItemKind.OTHER)
    text = models.TextField(_("what"))
    presenter = models.CharField(_("who presents it"), max_length=LONGEST_TITLE, blank=True)
    matter = models.CharField(max_length=160, blank=True, db_index=True)
    # Taken off after the call: it keeps its place, so that no numeral shifts.
    is_withdrawn = models.BooleanField(default=False)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.text

    @property
    def mark(self) -> str:
        """What stands before it: IV, or c."""
        return write_alphabetic(self.order) if self.parent_id else write_roman(self.order)

    @property
    def anchor(self) -> str:
        """Its place on the page of its session: fraccion-iv-c; needs its parent at hand."""
        return f"{self.parent.anchor}-{self.mark}" if self.parent else f"fraccion-{self.mark.lower()}"

    @property
    def cite(self) -> str:
        """How an act cites it; needs its parent at hand."""
        if self.parent is None:
            return gettext("point %(numeral)s") % {"numeral": self.mark}
        return gettext("point %(numeral)s, letter %(letter)s)") % {"numeral": self.parent.mark, "letter": self.mark}


class Paper(models.Model):
    """A document of a session (R071, R077): a file, a letter, or a page at `url`."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="papers")
    item = models.ForeignKey(Item, on_delete=models.SET_NULL, null=True, blank=True, related_name="papers")
    title = models.CharField(_("title"), max_length=LONGEST_TITLE)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    letter = models.ForeignKey(Letter, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    url = models.CharField(max_length=500, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def link(self) -> str:
        """Where it is read; needs its file, or its letter with its place, at hand."""
        thing = self.file or self.letter
        return thing.get_absolute_url() if thing else self.url

    @property
    def is_private(self) -> bool:
        """Whether only its title is for everybody."""
        return bool((self.file and self.file.is_private) or (self.letter and not self.letter.is_public))


class Amendment(models.Model):
    """A change of a call or its agenda after the call, as everybody reads it."""

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="amendments")
    sequence = models.PositiveIntegerField()
    change = models.CharField(max_length=14, choices=Change.choices)
    item = models.ForeignKey(Item, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    reason = models.TextField(blank=True)
    # Of a move: when it was to begin.
    was_at = models.DateTimeField(null=True, blank=True)
    at = models.DateTimeField()

    class Meta:
        ordering = ["sequence"]
        constraints = [models.UniqueConstraint(fields=["session", "sequence"], name="forum_amendment_numbered_once")]

    def __str__(self) -> str:
        said = self.get_change_display()
        return f"{said.removesuffix('.')}: {self.item.cite}." if self.item else said


class Dispatch(models.Model):
    """The call, as it read at a `sequence`, was put in the mail for a holder. No address is kept here."""

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="dispatches")
    holder = models.ForeignKey(Holder, on_delete=models.CASCADE, related_name="+")
    sequence = models.PositiveIntegerField()
    at = models.DateTimeField()

    class Meta:
        ordering = ["sequence"]
        constraints = [models.UniqueConstraint(fields=["session", "holder", "sequence"], name="forum_call_sent_once")]

    def __str__(self) -> str:
        return f"{self.holder_id}: {self.sequence}"

    @property
    def version(self) -> int:
        """What people call it: the first call is version 1."""
        return self.sequence + 1
