"""Meetings and events: when and where, who took part in figures, what happened, what everybody takes away."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any, ClassVar

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.events import GatheringPassedOn, RecommendationPassedOn
from tequio.gatherings.vocab import (
    COUNTED_SECTORS,
    COUNTS,
    LONGEST_LINE,
    LONGEST_TITLE,
    MINUTE,
    REPORT_NAMES,
    UNSORTED,
    Kind,
    LessonKind,
    Presence,
    State,
)
from tequio.kit import ids, month
from tequio.kit.policy import YES, Decision, no
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.record import queries as record
from tequio.web.process import Status
from tequio.web.ways import Link

PRECISIONS = [(one.value, one.value) for one in month.Precision]


class Gathering(Publishable, Inheritable):
    """People who met (R048, R053–R055, R058). No list of names: participants are counted by sector and sex.

    `on` may be as exact as a month: that is how old reports tell it.
    """

    PASSED = GatheringPassedOn
    HOLDER = "convener"
    PUBLISHED, WITHDRAWN = State.ANNOUNCED, State.CANCELLED

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="gatherings")
    kind = models.CharField(_("kind"), max_length=16, choices=Kind.choices)
    title = models.CharField(_("title"), max_length=LONGEST_TITLE)
    on = models.DateField(_("day"))
    precision = models.CharField(max_length=5, choices=PRECISIONS, default=month.Precision.DAY)
    hours = models.CharField(_("hours"), max_length=60, blank=True)
    venue = models.CharField(_("place"), max_length=LONGEST_LINE, blank=True)
    url = models.URLField(_("link to take part from afar"), max_length=500, blank=True)
    # Where it is not said, the place and the address tell.
    presence = models.CharField(_("how people take part"), max_length=10, choices=Presence.choices, blank=True)
    region = models.CharField(_("region"), max_length=LONGEST_TITLE, blank=True)
    accessibility = models.CharField(_("accessibility of the place"), max_length=LONGEST_LINE, blank=True)
    purpose = models.TextField(_("what for"), blank=True)
    convener = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    summary = models.TextField(_("what happened"), blank=True)
    # Each of these three holds one thing on each line.
    parties = models.TextField(_("who met"), blank=True)
    decisions = models.TextField(_("what was decided"), blank=True)
    practices = models.TextField(_("practices that were shared"), blank=True)
    links = models.TextField(_("photographs, recordings and documents"), blank=True)
    # Whether it deals with how the plan is carried out: the Partnership's requirement 5.1.
    on_implementation = models.BooleanField(default=False)
    # Whether only public servants are invited: an electoral period does not hold it (R170).
    is_for_servants = models.BooleanField(default=False)
    state = models.CharField(max_length=10, choices=State.choices, default=State.DRAFT)
    # Each correction, oldest first: its `day` and `why`; the day that it `was` (with its `precision`) if it moved,
    # what it was `cancelled_for` if that was taken back, or the `reported_people` of a withdrawn report. Public.
    changes = models.JSONField(default=list, blank=True)
    changed_at = models.DateTimeField()

    # Told by `queries.with_places`: the last day to register, if it takes registrations, and whether no place is left.
    registers_until: date | None = None
    is_full = False

    objects: ClassVar[models.Manager[Gathering]]

    class Meta:
        ordering = ["-on", "-pk"]
        indexes = [models.Index(fields=["jurisdiction", "-on", "-id"], name="gatherings_of_place")]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("gatherings:gathering", args=[self.jurisdiction.slug, self.public_id, self.slug])

    def address(self, name: str) -> str:
        """Return another of its pages, by the name of the address."""
        return reverse(name if ":" in name else f"gatherings:{name}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        """Its own page, which leads to whichever room changes it."""
        return Link(self.title, self.get_absolute_url())

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "encuentro"

    def get_step_url(self, step: str) -> str:
        return self.address({"publish": "announce", "change": "edit", "withdraw": "cancel"}.get(step, step))

    @property
    def stands(self) -> bool:
        return self.state in (State.ANNOUNCED, State.REPORTED)

    @property
    def is_withdrawable(self) -> Decision:
        why = _("Only what was announced and has not been reported can be cancelled.")
        return YES if self.state == State.ANNOUNCED else no(why)

    @property
    def is_reported(self) -> bool:
        return self.state == State.REPORTED

    def status_on(self, today: date) -> Status:
        """Tell how it stands on a day of its place; needs `queries.with_places`."""
        if self.state != State.ANNOUNCED:
            return Status.PAST if self.is_reported else Status(self.state)
        if month.end_of(self.on, self.precision) < today:
            return Status.PAST
        if self.is_full:
            return Status.FULL
        return Status.REGISTERING if self.registers_until and today <= self.registers_until else Status.COMING

    def is_coming(self, at: datetime) -> bool:
        """Tell whether it is still to take place, or was until it was cancelled."""
        return not self.is_reported and month.end_of(self.on, self.precision) >= self.jurisdiction.day_of(at)

    @property
    def history(self) -> list[dict[str, Any]]:
        """Its `changes` with their days as dates, the newest first."""
        return [
            one | {name: date.fromisoformat(one[name]) for name in ("day", "was") if name in one}
            for one in reversed(self.changes)
        ]

    @property
    def addresses(self) -> list[str]:
        """The links, one by one."""
        return [line.strip() for line in self.links.splitlines() if line.strip()]

    @property
    def minute(self) -> dict[str, list[str]]:
        """Who met, what was decided and which practices were shared, one by one; without what was not said."""
        return {name: said.splitlines() for name in MINUTE if (said := getattr(self, name))}

    @property
    def report_name(self) -> str:
        """What its report is called."""
        return str(REPORT_NAMES.get(Kind(self.kind), _("Report of the event")))

    @property
    def how_to_attend(self) -> Presence | None:
        """Whether people take part in person, from afar or both, if anything tells."""
        if self.presence:
            return Presence(self.presence)
        if self.url:
            return Presence.BOTH if self.venue else Presence.REMOTE
        return Presence.IN_PERSON if self.venue else None


class Attendance(models.Model):
    """How many people of a sector took part, by sex (R093, C01)."""

    gathering = models.ForeignKey(Gathering, on_delete=models.CASCADE, related_name="attendance")
    sector = models.CharField(_("sector"), max_length=16, choices=COUNTED_SECTORS)
    women = models.PositiveIntegerField(_("women"), default=0)
    men = models.PositiveIntegerField(_("men"), default=0)
    other = models.PositiveIntegerField(_("another identity"), default=0)
    unsaid = models.PositiveIntegerField(_("not said"), default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["gathering", "sector"], name="gatherings_sector_once")]

    def __str__(self) -> str:
        return f"{self.sector}: {self.total}"

    @property
    def total(self) -> int:
        return sum(getattr(self, name) for name in COUNTS)

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of the day of the gathering."""
        if self.sector == UNSORTED:
            return str(COUNTED_SECTORS[UNSORTED])
        return self.gathering.jurisdiction.name_sector(self.sector, self.gathering.on)


class Moment(models.Model):
    """A part of what happened, in order (002-OGP: four of them)."""

    gathering = models.ForeignKey(Gathering, on_delete=models.CASCADE, related_name="moments")
    order = models.PositiveSmallIntegerField(default=0)
    title = models.CharField(_("moment"), max_length=LONGEST_TITLE)
    text = models.TextField(_("what was said"), blank=True)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.title


class LessonQuerySet(models.QuerySet["Lesson"]):
    """Words about lessons."""

    def public(self) -> LessonQuerySet:
        """Keep what everybody may read: outside any gathering, or of one whose report is public."""
        return self.filter(Q(gathering__isnull=True) | Q(gathering__state=State.REPORTED))

    def open(self) -> LessonQuerySet:
        """Keep the recommendations that somebody has to see to and has not."""
        return self.filter(kind=LessonKind.RECOMMENDATION, owner__isnull=False, settled_on__isnull=True)


class Lesson(Inheritable):
    """An achievement, a challenge, something learned or a recommendation (R049). A recommendation may be a task."""

    PASSED = RecommendationPassedOn
    HOLDER = "owner"

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="lessons")
    gathering = models.ForeignKey(Gathering, on_delete=models.CASCADE, null=True, blank=True, related_name="lessons")
    order = models.PositiveSmallIntegerField(default=0)
    kind = models.CharField(_("kind"), max_length=16, choices=LessonKind.choices)
    text = models.TextField(_("what"))
    addressee = models.CharField(_("for whom"), max_length=LONGEST_TITLE, blank=True)
    # The activity that it comes from, where that is no gathering.
    source = models.CharField(_("where it comes from"), max_length=LONGEST_TITLE, blank=True)
    said_on = models.DateField()
    owner = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    due_on = models.DateField(_("due"), null=True, blank=True)
    settled_on = models.DateField(null=True, blank=True)
    outcome = models.TextField(_("what was done"), blank=True)
    # Why its words, or what was done, were last corrected: public.
    reason = models.TextField(blank=True)

    objects = LessonQuerySet.as_manager()

    class Meta:
        ordering = ["-said_on", "order", "pk"]
        indexes = [models.Index(fields=["jurisdiction", "-said_on", "id"], name="gatherings_lessons")]

    def __str__(self) -> str:
        return self.text

    @property
    def urn(self) -> str:
        return record.urn("lesson", self.public_id)

    @property
    def edit_link(self) -> Link:
        """The page where it is given to another institution."""
        return Link(self.text, reverse("gatherings:assign", args=[self.jurisdiction.slug, self.public_id]))

    @property
    def short(self) -> str:
        """Its words in one line."""
        return Truncator(self.text.replace("\n", " ")).chars(90)

    def is_late(self, on: date) -> bool:
        """Tell whether its day has passed and nobody has seen to it."""
        return self.settled_on is None and self.due_on is not None and self.due_on < on

    @property
    def names_in_public(self) -> bool:
        return self.gathering is None or self.gathering.is_reported

    @property
    def subject_urn(self) -> str:
        return self.gathering.urn if self.gathering else self.jurisdiction.urn
