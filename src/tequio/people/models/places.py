"""The countries, states and municipalities that run plans here."""

from __future__ import annotations

from contextvars import ContextVar
from datetime import date, datetime, timedelta
from typing import Any

from django.core.validators import RegexValidator
from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.kit import clock, ids
from tequio.kit.part import note_unused
from tequio.kit.term import Term
from tequio.people.vocab import GUARANTOR, INTRODUCTION_LENGTH, Level, Sector
from tequio.record import queries as record

_LONGEST_WAIT = 400  # days: where no day is a working day, a deadline still ends


class Jurisdiction(models.Model):
    """A country, state or municipality that runs plans here. Its rules are data."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    slug = models.SlugField(max_length=40, unique=True)
    name = models.CharField(_("name"), max_length=120)
    level = models.CharField(max_length=12, choices=Level.choices)
    parent = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="children")
    time_zone = models.CharField(max_length=64, default="America/Mexico_City")
    # ISO weekdays (Monday is 1) on which deadlines in working days advance, and the days off.
    working_days = models.JSONField(default=list)
    holidays = models.JSONField(default=list)
    # Codes of the roles that may review evidence; and those that review what coordination itself submits.
    reviewers = models.JSONField(default=list)
    reviewers_of_coordination = models.JSONField(default=list)
    # How long the private trail is kept, in days.
    retention_days = models.PositiveIntegerField(default=1825)
    # R186: what its pages carry at their head, and how its front page presents it.
    motto = models.CharField(max_length=80, blank=True)
    official_url = models.URLField(max_length=200, blank=True)
    logo = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    logo_alt = models.CharField(max_length=120, blank=True)
    # As it was given: web/accent.py holds it to the site's contrast.
    accent = models.CharField(max_length=6, blank=True, validators=[RegexValidator(r"\A[0-9a-f]{6}\Z")])
    introduction = models.CharField(max_length=INTRODUCTION_LENGTH, blank=True)
    picture = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    picture_alt = models.CharField(max_length=120, blank=True)
    # C21: codes of the parts of the site that it does without (kit/part.py).
    unused_parts = models.JSONField(default=list)
    # By the code of a term (vocab.TERMS), the first day of its new word here; null while the old one goes on.
    term_days = models.JSONField(default=dict)
    # Whether it belongs to the Open Government Partnership; null until it says.
    is_ogp_member = models.BooleanField(null=True, blank=True)
    # What forms and the desk need of its newest privacy notice (privacy/actions.py); empty before the first.
    short_notice = models.JSONField(default=dict)

    class Meta:
        ordering = ["name"]
        indexes = [models.Index(fields=["time_zone"], name="people_place_zone")]

    def __str__(self) -> str:
        return self.name

    @classmethod
    def from_db(cls, *row: Any, fetch_mode: Any = None, **how: Any) -> Jurisdiction:
        """Read a place, and with it which links to it lead on."""
        place = super().from_db(*row, fetch_mode=fetch_mode, **how)
        if {"slug", "unused_parts"} <= vars(place).keys():
            note_unused(place.slug, place.unused_parts)
        return place

    @property
    def urn(self) -> str:
        return record.urn("jurisdiction", self.public_id)

    @property
    def follows_ogp(self) -> bool:
        """The Partnership's requirements and forms apply, unless it said that it is no member."""
        return self.is_ogp_member is not False

    def day_of(self, at: datetime) -> date:
        """Return the day that an instant belongs to here."""
        return clock.find_day(at, self.time_zone)

    def is_working_day(self, day: date) -> bool:
        """Tell whether deadlines counted in working days advance on a day."""
        return day.isoweekday() in self.working_days and day.isoformat() not in self.holidays

    def add_working_days(self, day: date, count: int) -> date:
        """Return the last of so many working days after a day."""
        for _turn in range(_LONGEST_WAIT):
            if not count:
                break
            day += timedelta(days=1)
            count -= self.is_working_day(day)
        return day

    def find_term_setter(self, term: Term) -> Jurisdiction:
        """Return whose day of a term holds here: a municipality that stated none reads that of its state."""
        follows = self.level == Level.MUNICIPALITY and term.code not in self.term_days
        return self.parent if follows and self.parent else self

    def find_term_day(self, term: Term) -> date | None:
        """Return the first day of a new word here; unless one was stated, that of the general law."""
        said = self.find_term_setter(term).term_days.get(term.code, term.since.isoformat())
        return date.fromisoformat(said) if said else None

    def has_new_term(self, term: Term, on: date) -> bool:
        """Tell whether a word had changed here by a day."""
        return (since := self.find_term_day(term)) is not None and since <= on

    def name_sector(self, code: str, on: date | None = None) -> str:
        """Call a sector as it was called here on a day, or is today."""
        if code == Sector.OVERSIGHT:
            return str(GUARANTOR.labels[self.has_new_term(GUARANTOR, on or self.day_of(clock.now()))])
        return str(dict(Sector.choices).get(code, code))


# The place of the page that is being made: the addresses of its own institutions need no further read of it.
place_at_hand: ContextVar[Jurisdiction | None] = ContextVar("place_at_hand", default=None)
