"""Bodies, their seats, and who sits in them."""

from __future__ import annotations

from datetime import date, datetime
from typing import ClassVar

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.models import Letter
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE, BodyKind, Capacity, HolderState, Majority, Threshold, Tie
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Institution, Jurisdiction, Office, Publishable
from tequio.people.vocab import Publicity, Sector, Sex
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.web.ways import Link


class Body(Publishable):
    """People of several institutions who decide together (R069), with the procedure by which they do."""

    ROUTE = "forum:{}_body"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="bodies")
    kind = models.CharField(_("kind"), max_length=16, choices=BodyKind.choices)
    name = models.CharField(_("name"), max_length=LONGEST_TITLE)
    short_name = models.CharField(_("short name"), max_length=60, blank=True)
    purpose = models.TextField(_("what for"), blank=True)
    secretary = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # R063: the body that a commission works for, its axis, and its tasks, one on each line.
    parent = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="commissions")
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    tasks = models.TextField(blank=True)
    # R083: the bodies that meet in a national space.
    joined = models.ManyToManyField("self", symmetrical=False, blank=True, related_name="spaces")
    founded_on = models.DateField(null=True, blank=True)
    dissolved_on = models.DateField(null=True, blank=True)
    is_public = models.BooleanField(default=False)
    # Why it changed since it is public: [{on, of, reason}]; `of` is the label of a seat, or empty.
    changes = models.JSONField(default=list, blank=True)
    reason = ""  # `changes` holds them all

    quorum = models.CharField(max_length=16, choices=Threshold.choices, default=Threshold.MAJORITY)
    second_quorum = models.CharField(max_length=16, choices=Threshold.choices, default=Threshold.THIRD)
    majority = models.CharField(max_length=16, choices=Majority.choices, default=Majority.PRESENT)
    tie = models.CharField(max_length=16, choices=Tie.choices, default=Tie.FAILS)
    # Whether somebody who takes part from afar counts and votes; whether a recused seat still makes quorum.
    remote_counts = models.BooleanField(default=True)
    recused_counts = models.BooleanField(default=True)
    # Days between the call and an ordinary session, an extraordinary one, and one on second call.
    notice_days = models.PositiveSmallIntegerField(default=5)
    urgent_notice_days = models.PositiveSmallIntegerField(default=2)
    second_notice_days = models.PositiveSmallIntegerField(default=1)
    notice_in_working_days = models.BooleanField(default=True)
    # R080: after so many absences in a row a seat is told; 0: never.
    most_absences = models.PositiveSmallIntegerField(default=3)
    after_absences = models.CharField(max_length=LONGEST_LINE, blank=True)
    # R079: how long a term lasts, and how often it is renewed; empty: without a limit.
    term_months = models.PositiveSmallIntegerField(null=True, blank=True)
    most_renewals = models.PositiveSmallIntegerField(null=True, blank=True)
    renewal_conditions = models.CharField(max_length=LONGEST_LINE, blank=True)

    objects: ClassVar[models.Manager[Body]]

    class Meta:
        ordering = ["name", "pk"]

    def __str__(self) -> str:
        return self.short_name or self.name

    def get_absolute_url(self) -> str:
        name = "forum:commission" if self.parent_id else "forum:body"
        return reverse(name, args=[self.jurisdiction.slug, self.public_id, self.slug])

    def address(self, name: str) -> str:
        """Return another of its pages, by the name of the address."""
        return reverse(f"forum:{name}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def slug(self) -> str:
        return make_slug(self.name) or "organo"

    @property
    def state(self) -> str:
        return Publicity.PUBLISHED if self.is_public else Publicity.DRAFT

    @state.setter
    def state(self, state: str) -> None:
        self.is_public = state != Publicity.DRAFT


class Seat(models.Model):
    """One presence and one vote, whoever fills it (R072). It is part of the body between its two days."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    body = models.ForeignKey(Body, on_delete=models.CASCADE, related_name="seats")
    order = models.PositiveSmallIntegerField(default=0)
    label = models.CharField(_("seat"), max_length=LONGEST_TITLE)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    sector = models.CharField(_("sector"), max_length=16, choices=Sector.choices)
    presides = models.BooleanField(default=False)
    facilitates = models.BooleanField(default=False)
    counts = models.BooleanField(default=True)
    has_vote = models.BooleanField(default=True)
    starts_on = models.DateField(_("from"), null=True, blank=True)
    ends_on = models.DateField(_("until"), null=True, blank=True)
    # C17: its institution ended, and this is the successor's seat: a new one, or one that it had.
    passed_to = models.ForeignKey("self", on_delete=models.SET_NULL, null=True, blank=True, related_name="passed_from")

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.label

    def get_absolute_url(self) -> str:
        return self.address("seat")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return reverse(f"forum:{name}", args=[self.body.jurisdiction.slug, self.public_id])

    def stands_on(self, day: date) -> bool:
        """Tell whether it is part of its body on a day."""
        return (self.starts_on or day) <= day <= (self.ends_on or day)

    @property
    def edit_link(self) -> Link:
        """Its page."""
        return Link(f"{self.body}: {self.label}", self.get_absolute_url())

    @property
    def urn(self) -> str:
        return record.urn("seat", self.public_id)

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of today, or of its last day."""
        return self.body.jurisdiction.name_sector(self.sector, self.ends_on or self.body.dissolved_on)


class Holder(models.Model):
    """Who sits in a seat, as titular or substitute (R079, R086).

    A substitute who was named has no `since` until the body takes note. `ended_at` is when somebody else took the
    place, or the nomination was withdrawn; `term_ends_on` the last day of the term.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    seat = models.ForeignKey(Seat, on_delete=models.CASCADE, related_name="holders")
    capacity = models.CharField(max_length=12, choices=Capacity.choices)
    title = models.CharField(_("post"), max_length=LONGEST_TITLE)
    name = models.CharField(_("name"), max_length=200, blank=True)
    sex = models.CharField(_("sex"), max_length=8, choices=Sex.choices, default=Sex.UNSAID)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    email = models.EmailField(_("e-mail"), blank=True)
    letter = models.ForeignKey(Letter, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    since = models.DateTimeField(null=True, blank=True)
    ended_at = models.DateTimeField(null=True, blank=True)
    term_ends_on = models.DateField(null=True, blank=True)
    # How it was named, as the letter says: it may be one that is not registered here.
    letter_number = models.CharField(max_length=120, blank=True)
    named_on = models.DateField(null=True, blank=True)
    named_by = models.CharField(max_length=LONGEST_TITLE, blank=True)
    basis = models.CharField(max_length=LONGEST_LINE, blank=True)
    reason = models.CharField(max_length=LONGEST_LINE, blank=True)
    # Whose place it took; and why it ended, if nobody took its own.
    replaces = models.ForeignKey("self", on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    end_reason = models.TextField(blank=True)
    # Each renewal of its term: [{on, before, until, reason}].
    renewals = models.JSONField(default=list, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["seat", "capacity"],
                condition=models.Q(since__isnull=False, ended_at=None),
                name="forum_seat_held_once",
            ),
            models.UniqueConstraint(
                fields=["seat"], condition=models.Q(since=None, ended_at=None), name="forum_seat_awaited_once"
            ),
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.seat.get_absolute_url()

    @property
    def urn(self) -> str:
        return record.urn("holder", self.public_id)

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its seat, body and place at hand."""
        return reverse(f"forum:{name}", args=[self.seat.body.jurisdiction.slug, self.public_id])

    @property
    def state(self) -> HolderState:
        if self.since is None:
            return HolderState.WITHDRAWN if self.ended_at else HolderState.WAITING
        return HolderState.ENDED if self.ended_at else HolderState.ACCREDITED

    @property
    def is_waiting(self) -> bool:
        """Whether the body has still to take note of it."""
        return self.since is None and self.ended_at is None

    def sits_at(self, at: datetime, place: Jurisdiction) -> bool:
        """Tell whether it fills the seat at an instant."""
        if self.since is None or at < self.since or (self.ended_at is not None and self.ended_at <= at):
            return False
        return self.term_ends_on is None or place.day_of(at) <= self.term_ends_on
