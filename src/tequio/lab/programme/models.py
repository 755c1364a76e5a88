"""A programme with its calls, spaces, teams and mentors, each a work; and what is private about them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils.dates import WEEKDAYS
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext, pgettext_lazy

from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Presence
from tequio.kit import ids
from tequio.kit.clock import now, today
from tequio.kit.days import write_day
from tequio.kit.hours import read_hours
from tequio.kit.policy import YES, Decision, Refused, no
from tequio.lab.events import WorkPassedOn
from tequio.lab.models import WorkKind, list_kinds
from tequio.lab.programme.vocab import LONGEST_LINK, LONGEST_NAME, LONGEST_NOTE, WEEK
from tequio.lab.vocab import State, Writer
from tequio.people.models import Inheritable, Institution, User
from tequio.plans.models import Commitment

Span = tuple[datetime, datetime]
_OPTIONAL: dict[str, Any] = {"on_delete": models.PROTECT, "null": True, "blank": True, "related_name": "+"}
_PRESENCE: dict[str, Any] = {"max_length": 10, "choices": Presence.choices, "default": Presence.BOTH}
_PROGRAMME = pgettext_lazy("lab", "Programme")
_CALL = _("Call for teams")


class Programme(WorkKind, Inheritable):
    """People use open data to try out solutions (R129). Its page is the programme's site."""

    PASSED = WorkPassedOn

    NOUN, LABEL, PLURAL = "programa", _PROGRAMME, pgettext_lazy("lab", "Programmes")
    TOLD = ("title", "summary", "commitment", "institution", "guidelines", "gathering")
    RELATED = ("commitment__plan__jurisdiction", "institution__merged_into", "gathering__jurisdiction")
    WRITER, PROMOTES = Writer.COORDINATION, True

    commitment = models.ForeignKey(Commitment, verbose_name=_("Commitment"), **_OPTIONAL)
    institution = models.ForeignKey(Institution, verbose_name=_("Who runs it"), **_OPTIONAL)
    guidelines = models.URLField(_("Address of its guidelines"), max_length=LONGEST_LINK, blank=True)
    gathering = models.ForeignKey(Gathering, verbose_name=_("Its launch"), **_OPTIONAL)


def open_on(day: date) -> Q:
    """Return which calls take teams on a day."""
    is_running = Q(closes_on=None) | Q(closes_on__gte=day)
    return is_running & Q(opens_on__lte=day, state=State.PUBLISHED, programme__state=State.PUBLISHED)


class Challenge(WorkKind):
    """A call to the inhabitants to form teams; without a last day it is permanent."""

    NOUN, LABEL, PLURAL = "convocatoria", _CALL, _("Calls for teams")
    TOLD = ("title", "summary", "programme", "terms", "presence", "opens_on", "closes_on")
    RELATED = ("programme__jurisdiction",)
    WRITER, PROMOTES = Writer.COORDINATION, True

    programme = models.ForeignKey(Programme, models.PROTECT, verbose_name=_PROGRAMME, related_name="+")
    terms = models.TextField(_("What is asked and what is offered"), max_length=6000, blank=True)
    presence = models.CharField(_("Way of taking part"), **_PRESENCE)
    opens_on = models.DateField(_("First day"))
    closes_on = models.DateField(
        _("Last day"), null=True, blank=True, help_text=_("Leave it empty for a permanent call.")
    )

    def clean(self) -> None:
        if self.closes_on and self.closes_on < self.opens_on:
            raise Refused("closes_on", _("The call cannot close before it opens."))

    def span_days(self) -> tuple[date | None, date | None]:
        """Tell the electoral guard its days."""
        return self.opens_on, self.closes_on


def _make_day(number: int, **more: Any) -> Any:
    return models.CharField(WEEKDAYS[number], max_length=60, blank=True, **more)


class Space(WorkKind):
    """A room, in a building or virtual, that one party at a time can book (R130)."""

    NOUN, LABEL, PLURAL = "espacio", _("Space"), _("Spaces")
    ROOM = ("presence", "venue", "capacity", "equipment", "accessibility")
    TOLD = ("title", "summary", "programme", *ROOM, *WEEK, "opens_on_holidays", "longest_hours")
    RELATED = ("programme__jurisdiction",)
    WRITER = Writer.COORDINATION

    programme = models.ForeignKey(Programme, models.PROTECT, verbose_name=_PROGRAMME, related_name="+")
    presence = models.CharField(_("Way of taking part"), **_PRESENCE)
    venue = models.CharField(
        _("Where it is"),
        max_length=300,
        blank=True,
        help_text=_("Street and number. The link of a virtual room is private: you give it after saving."),
    )
    capacity = models.PositiveIntegerField(
        _("People who fit"), validators=[MinValueValidator(1), MaxValueValidator(10_000)]
    )
    equipment = models.TextField(_("Equipment"), max_length=2000, blank=True)
    accessibility = models.TextField(
        _("Accessibility"),
        max_length=2000,
        help_text=_("What it has and what it lacks: steps, lift, toilet, sign language, captions, joining by phone."),
    )
    monday = _make_day(
        0, help_text=_("Opening hours, such as “9:00 a 14:00, 16:00 a 19:00”. An empty day is a closed day.")
    )
    tuesday = _make_day(1)
    wednesday = _make_day(2)
    thursday = _make_day(3)
    friday = _make_day(4)
    saturday = _make_day(5)
    sunday = _make_day(6)
    opens_on_holidays = models.BooleanField(_("It also opens on local days off"), default=False)
    longest_hours = models.PositiveIntegerField(
        _("Longest booking, in hours"), default=4, validators=[MinValueValidator(1), MaxValueValidator(17)]
    )
    link = models.URLField(max_length=LONGEST_LINK, blank=True)  # private: for whoever booked

    def clean(self) -> None:
        if self.presence != Presence.REMOTE and not self.venue:
            raise Refused("venue", _("Say where it is, so that people can get there."))
        for name in WEEK:
            self.read_day(name)

    def list_losses(self) -> Iterable[str]:
        if n := self.bookings.filter(is_cancelled=False, ends_at__gt=now()).count():
            yield ngettext(
                "%(n)s booking is cancelled, and whoever made it is told.",
                "%(n)s bookings are cancelled, and whoever made them is told.",
                n,
            ) % {"n": n}

    @property
    def is_remote(self) -> bool:
        return bool(self.presence != Presence.IN_PERSON)

    @property
    def lacks_link(self) -> bool:
        return self.is_remote and not self.link

    @property
    def zone(self) -> ZoneInfo:
        return ZoneInfo(self.jurisdiction.time_zone)

    def read_day(self, name: str) -> list[tuple[timedelta, timedelta]]:
        """Return the opening hours of a weekday in order, joining those that touch. Raises Refused."""
        spans = [read_hours(one.strip()) for one in re.split(r"[,;]| y | and ", getattr(self, name)) if one.strip()]
        if None in spans:
            raise Refused(name, _("Write hours between 7:00 and 23:59, such as “9:00 a 18:00”, or leave it empty."))
        whole: list[tuple[timedelta, timedelta]] = []
        for starts, ends in sorted(filter(None, spans)):
            if whole and starts <= whole[-1][1]:
                whole[-1] = whole[-1][0], max(ends, whole[-1][1])
            else:
                whole.append((starts, ends))
        return whole

    def list_openings(self, day: date) -> list[Span]:
        """Return when it is open on a day, by the clock and the days off of its place."""
        if day.isoformat() in self.jurisdiction.holidays and not self.opens_on_holidays:
            return []
        midnight = datetime.combine(day, time(), self.zone)
        return [(midnight + starts, midnight + ends) for starts, ends in self.read_day(WEEK[day.weekday()])]


class Booking(models.Model):
    """Some hours of a space for one account. The public sees only that they are not free."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    space = models.ForeignKey(Space, models.PROTECT, related_name="bookings")
    account = models.ForeignKey(User, models.CASCADE, related_name="+")
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    people = models.PositiveIntegerField()
    needs = models.TextField(blank=True)
    language = models.CharField(max_length=15, blank=True)
    is_cancelled = models.BooleanField(default=False)
    reason = models.TextField(blank=True)  # why somebody else cancelled it, or changed its space
    revision = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["starts_at", "pk"]
        indexes = [models.Index(fields=["space", "ends_at"], name="lab_bookings_ahead")]
        constraints = [models.CheckConstraint(condition=Q(starts_at__lt=F("ends_at")), name="lab_booking_forward")]

    def __str__(self) -> str:
        starts, ends = (one.astimezone(self.space.zone) for one in (self.starts_at, self.ends_at))
        return f"{write_day(starts)}, {starts:%H:%M}–{ends:%H:%M}"

    @property
    def day(self) -> date:
        return self.space.jurisdiction.day_of(self.starts_at)

    @property
    def is_within_hours(self) -> bool:
        return any(
            opens <= self.starts_at and self.ends_at <= ends for opens, ends in self.space.list_openings(self.day)
        )

    @property
    def link(self) -> str:
        return self.space.link if self.space.is_remote and not self.is_cancelled else ""


class Team(WorkKind):
    """People who answer a call together: its author, and its admitted members."""

    NOUN, LABEL, PLURAL = "equipo", _("Team"), _("Teams")
    RETURNS = False  # its members are erased, and free to join another
    TOLD = ("title", "summary", "challenge", "seeks")
    RELATED = ("challenge__jurisdiction",)

    challenge = models.ForeignKey(Challenge, models.PROTECT, verbose_name=_CALL, related_name="+")
    seeks = models.TextField(
        _("Whom the team is looking for"),
        max_length=LONGEST_NOTE,
        blank=True,
        help_text=_("If you write something, anybody can ask to join. If not, people join only by invitation."),
    )
    invited_at = models.DateTimeField(null=True, blank=True)  # its link to join is signed with this

    @classmethod
    def shared_with(cls, account: User) -> Q:
        """Let its members write it too."""
        return Q(pk__in=Member.objects.filter(account=account, is_admitted=True).values("team"))

    @classmethod
    def keep_unreviewed(cls) -> Q:
        """Keep the published teams in which somebody waits to be named."""
        waiting = Member.objects.filter(is_admitted=True, is_credited=True, is_reviewed=False)
        return Q(pk__in=waiting.values("team"), state=State.PUBLISHED)

    @classmethod
    def keep_own(cls, account: User) -> Q:
        """Keep the teams that an account founded or was admitted to, but none that was withdrawn."""
        return (Q(author=account) | cls.shared_with(account)) & ~Q(state=State.WITHDRAWN)

    @property
    def is_left_to_author(self) -> Decision:
        said = _("A published pilot names this team: only the coordination withdraws it, with its reason.")
        pilots: Any = list_kinds()["piloto"].objects
        return no(said) if pilots.filter(team=self, state=State.PUBLISHED).exists() else YES

    @property
    def is_of_others(self) -> bool:
        others = self.members.filter(is_admitted=True).exclude(account=self.author_id)
        return self.state != State.WITHDRAWN and (others.exists() or not self.is_left_to_author)

    def narrow_offer(self, table: Any) -> Q:
        """Offer the calls that are open today."""
        return super().narrow_offer(table) & open_on(today(self.jurisdiction.time_zone))


class Member(models.Model):
    """Somebody of a team, or who asks to be. Private, but for the name of whoever chose to be credited."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    team = models.ForeignKey(Team, models.CASCADE, related_name="members")
    account = models.ForeignKey(User, models.CASCADE, related_name="+")
    name = models.CharField(max_length=LONGEST_NAME)
    presence = models.CharField(**_PRESENCE)
    note = models.TextField(blank=True)
    is_credited = models.BooleanField(default=False)
    is_reviewed = models.BooleanField(default=False)  # the coordination let this very name be public
    is_admitted = models.BooleanField(default=False)
    saved_at = models.DateTimeField()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["team", "account"], name="lab_member_once")]

    def __str__(self) -> str:
        return f"member {self.public_id}"


class Mentor(WorkKind):
    """Somebody's offer to advise teams: its title says in what."""

    NOUN, LABEL, PLURAL = "mentoria", _("Offer of mentoring"), _("Offers of mentoring")
    TOLD = ("title", "summary", "programme", "presence", "availability")
    RELATED = ("programme__jurisdiction",)

    programme = models.ForeignKey(Programme, models.PROTECT, verbose_name=_PROGRAMME, related_name="+")
    presence = models.CharField(_("Way of taking part"), **_PRESENCE)
    availability = models.CharField(_("Time that can be given"), max_length=200, blank=True)
    teams = models.ManyToManyField(Team, related_name="mentors")
