"""Calls: an institution asks for practices of open government, to recognise the best."""

from __future__ import annotations

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.db import models
from django.urls import reverse

from tequio.kit.days import write_digits, write_zoned
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.people.vocab import Sector
from tequio.practices.events import CallPassedOn
from tequio.practices.vocab import LIMITS, LONGEST_LINE, MENTIONS, WINNERS, CallPhase, CallState, Component, Maturity
from tequio.web.ways import Link


def _default_limits() -> dict[str, int]:
    return dict(LIMITS)


def _default_sectors() -> list[str]:
    return list(Sector.values)


def _default_stages() -> list[str]:
    return [Maturity.ADVANCED.value, Maturity.CONCLUDED.value]


def _default_components() -> list[str]:
    return list(Component.values)


class Call(Publishable, Inheritable):
    """The rules of an award (R144: convocatoria). Whoever judges by its term asks `queries.find_phase`."""

    ROUTE = "practices:{}_call"
    PASSED = CallPassedOn
    HOLDER = "convener"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="practice_calls")
    convener = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="practice_calls")
    title = models.CharField(max_length=LONGEST_LINE)
    legal_basis = models.TextField(blank=True)
    considerations = models.JSONField(default=list)
    objective = models.TextField()
    objectives = models.JSONField(default=list)
    bases = models.JSONField(default=list)
    # An office and its hours, never a person.
    contact = models.TextField()
    # R156: the guide that applicants are asked to use.
    guide_title = models.CharField(max_length=LONGEST_LINE, blank=True)
    guide_url = models.URLField(max_length=500, blank=True)

    # That of its place when it was written: a later change of the place's moves nothing.
    time_zone = models.CharField(max_length=64)
    opens_at = models.DateTimeField()
    # The last second that enters, all of it.
    closes_at = models.DateTimeField()
    is_extensible = models.BooleanField(default=False)
    jury_by = models.DateField(null=True, blank=True)
    results_by = models.DateField()
    ceremony_on = models.DateField(null=True, blank=True)
    ceremony = models.CharField(max_length=LONGEST_LINE, blank=True)

    winners = models.PositiveSmallIntegerField(default=WINNERS)
    mentions = models.PositiveSmallIntegerField(default=MENTIONS)
    limits = models.JSONField(default=_default_limits)
    # By how many percent a text may pass its limit.
    tolerance = models.PositiveSmallIntegerField(default=0)
    # R145: what may be put forward, and by whom.
    began_from = models.DateField(null=True, blank=True)
    began_until = models.DateField(null=True, blank=True)
    sectors = models.JSONField(default=_default_sectors)
    stages = models.JSONField(default=_default_stages)
    components = models.JSONField(default=_default_components)
    needs_partners = models.BooleanField(default=True)
    needs_evidence = models.BooleanField(default=True)

    state = models.CharField(max_length=10, choices=CallState.choices, default=CallState.DRAFT)
    # Each change since it is public, the oldest first: kind, on, reason, and the closes_at that it had before.
    changes = models.JSONField(default=list)
    reason = ""  # no column: `changes` holds each
    changed_at = models.DateTimeField()

    is_altered = False  # whether its words or rules are not the signed ones; `queries.hold_to_record` finds out
    cancelled_at: datetime | None = None  # by the record, while that stands; the same finds out

    class Meta:
        ordering = ["-closes_at", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("practices:call", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def edit_link(self) -> Link:
        """Its page, from which it is changed."""
        return Link(self.title, self.get_absolute_url())

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "convocatoria"

    @property
    def hard_limits(self) -> dict[str, int]:
        """The longest that each text may be, with the tolerance."""
        return {name: self.limits[name] * (100 + self.tolerance) // 100 for name in LIMITS}

    @property
    def closing(self) -> str:
        """Its last second, as people read it."""
        return self.say_instant(self.closes_at)

    def say_instant(self, at: datetime, *, with_seconds: bool = False) -> str:
        """Write an instant for a sentence, by its clock."""
        return write_zoned(at, self.time_zone, with_seconds=with_seconds)

    def on_its_clock(self, at: datetime) -> datetime:
        """Return an instant in its time zone."""
        return at.astimezone(ZoneInfo(self.time_zone))

    def spell_instant(self, at: datetime) -> str:
        """Write an instant to the second, by its clock, for a table or a ruling."""
        local = self.on_its_clock(at)
        return f"{write_digits(local)} {local:%H:%M:%S} (UTC{local.isoformat()[-6:]})"

    def phase_at(self, at: datetime) -> CallPhase:
        """Say where it stands, by what this row holds."""
        if self.state != CallState.PUBLISHED:
            return CallPhase(self.state)
        if at < self.opens_at:
            return CallPhase.COMING
        return CallPhase.OPEN if at < self.closes_at + timedelta(seconds=1) else CallPhase.CLOSED
