"""Jurisdictions, institutions, posts, and the offices that people hold."""

from __future__ import annotations

from contextvars import ContextVar
from datetime import date, datetime, timedelta
from typing import Any

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.kit import clock, ids
from tequio.kit.language import choose_words
from tequio.kit.part import note_unused
from tequio.kit.route import address_of, slugify_name
from tequio.kit.term import Term
from tequio.kit.text import fold
from tequio.people.models.accounts import User
from tequio.people.vocab import GUARANTOR, Branch, ContactKind, Level, Sector
from tequio.record import queries as record
from tequio.web.ways import Link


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
    # R186: what its pages carry at their head. There are no colours: contrast is the platform's.
    motto = models.CharField(max_length=80, blank=True)
    official_url = models.URLField(max_length=200, blank=True)
    logo = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    logo_alt = models.CharField(max_length=120, blank=True)
    # C21: codes of the parts of the site that it does without (kit/part.py).
    unused_parts = models.JSONField(default=list)
    # By the code of a term (vocab.TERMS), the first day of its new word here; null while the old one goes on.
    term_days = models.JSONField(default=dict)
    # Whether it belongs to the Open Government Partnership; null until it says.
    is_ogp_member = models.BooleanField(null=True, blank=True)

    class Meta:
        ordering = ["name"]
        indexes = [models.Index(fields=["time_zone"], name="people_place_zone")]

    def __str__(self) -> str:
        return self.name

    @classmethod
    def from_db(cls, *row: Any, **how: Any) -> Jurisdiction:
        """Read a place, and with it which links to it lead on."""
        place = super().from_db(*row, **how)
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


class InstitutionQuerySet(models.QuerySet["Institution"]):
    """Whom a read is for: everybody, or whoever works in the place. Each read says it (tests/house/test_listed.py)."""

    def listed(self) -> InstitutionQuerySet:
        """Keep those that everybody may know of, and what was merged into one of them."""
        return self.filter(Q(is_listed=True) | Q(merged_into__is_listed=True))

    def with_unlisted(self) -> InstitutionQuerySet:
        """Keep also those that only private drafts name: for whoever works in the place."""
        return self.all()

    def existing(self, named: Institution | int | None = None) -> InstitutionQuerySet:
        """Keep those that can take on a duty: not ended. Also the one that a thing names already, so that it saves."""
        return self.filter(Q(ended_on=None) | Q(pk=named.pk if isinstance(named, Institution) else named))


class Institution(models.Model):
    """A public body, organisation or group; it outlives its people."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="institutions")
    name = models.CharField(_("name"), max_length=200)
    short_name = models.CharField(_("short name"), max_length=60, blank=True)
    sector = models.CharField(_("sector"), max_length=16, choices=Sector.choices)
    branch = models.CharField(_("branch of government"), max_length=16, choices=Branch.choices, blank=True)
    # Whether the transparency law obliges it to answer requests for information (R092).
    is_obliged = models.BooleanField(default=False)
    # The post that answers requests for information there (R092).
    transparency_post = models.ForeignKey(
        "people.Post", on_delete=models.SET_NULL, null=True, blank=True, related_name="+"
    )
    # The same body written twice: this one is kept only because others point at it.
    merged_into = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="merged")
    # Other ways in which documents write it, so that nobody matches by exact name.
    aliases = models.JSONField(default=list, blank=True)
    # Whether everybody may know of it. What an import adds waits for the publication of what names it.
    is_listed = models.BooleanField(default=True)
    # C17, set once it is so: the first day without it, who follow it, and which of them answers for all else.
    ended_on = models.DateField(null=True, blank=True)
    successors = models.ManyToManyField("self", symmetrical=False, blank=True, related_name="predecessors")
    successor = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    objects = InstitutionQuerySet.as_manager()

    class Meta:
        ordering = ["name"]
        constraints = [
            models.UniqueConstraint(fields=["jurisdiction", "name"], name="people_institution_named_once"),
        ]

    def __str__(self) -> str:
        return self.short_name or self.name

    def get_absolute_url(self) -> str:
        """Its public page; needs the jurisdiction at hand, but on the pages of its own place."""
        here = place_at_hand.get()
        place = here if here and here.pk == self.jurisdiction_id else self.jurisdiction
        return address_of("people:institution", place.slug, self.public_id, self.slug)

    @property
    def slug(self) -> str:
        return slugify_name(self.name)

    @property
    def name_url(self) -> str:
        """Where its name leads: to its page, or that of the one that it was merged into; nowhere while unlisted."""
        return self.current.get_absolute_url() if self.current.is_listed else ""

    @property
    def urn(self) -> str:
        return record.urn("institution", self.public_id)

    @property
    def current(self) -> Institution:
        """This institution, or the one that it was merged into."""
        return self.merged_into or self

    @property
    def current_id(self) -> int:
        """Its key, or that of the one that it was merged into; no query."""
        return self.merged_into_id or self.pk

    @property
    def names(self) -> list[str]:
        """Every way in which it may be written."""
        return [name for name in (self.name, self.short_name, *self.aliases) if name]

    @property
    def exists_until(self) -> date:
        """Its last day; `date.max` while it has not ended."""
        return self.ended_on - timedelta(days=1) if self.ended_on else date.max

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of today, or of its last day."""
        here = place_at_hand.get()
        place = here if here and here.pk == self.jurisdiction_id else self.jurisdiction
        return place.name_sector(self.sector, self.exists_until if self.ended_on else None)


class PostQuerySet(models.QuerySet["Post"]):
    """Whom a read is for, as with institutions."""

    def listed(self) -> PostQuerySet:
        """Keep those that everybody may know of, like their institution."""
        return self.filter(is_listed=True, institution__is_listed=True)

    def with_unlisted(self) -> PostQuerySet:
        """Keep also those that only private drafts name: for whoever works in the place."""
        return self.all()


class Post(models.Model):
    """A position in an institution (Popolo). Posts outlive persons: records attach here."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="posts")
    unit = models.CharField(_("unit"), max_length=200, blank=True)
    title = models.CharField(_("post"), max_length=200, blank=True)
    level = models.CharField(_("level"), max_length=60, blank=True)
    # While the post exists, whoever holds it.
    starts_on = models.DateField(_("from"), null=True, blank=True)
    ends_on = models.DateField(_("until"), null=True, blank=True)
    # Other ways in which documents write it.
    aliases = models.JSONField(default=list, blank=True)
    # The same post written twice in a document: this one is kept only because others point at it.
    merged_into = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="merged")
    # Whether everybody may know of it, as with institutions.
    is_listed = models.BooleanField(default=True)

    objects = PostQuerySet.as_manager()

    class Meta:
        ordering = ["institution", "unit", "title"]
        constraints = [
            models.UniqueConstraint(fields=["institution", "unit", "title"], name="people_post_titled_once"),
        ]

    def __str__(self) -> str:
        return ", ".join(part for part in (self.title, self.unit, str(self.institution)) if part)

    @property
    def urn(self) -> str:
        return record.urn("post", self.public_id)

    @property
    def current(self) -> Post:
        """This post, or the one that it was merged into."""
        return self.merged_into or self

    @property
    def label(self) -> str:
        """The post without its institution."""
        return ", ".join(part for part in (self.title, self.unit) if part)


class Contact(models.Model):
    """A name, address or telephone of a post. Private by default."""

    post = models.ForeignKey(Post, on_delete=models.CASCADE, related_name="contacts")
    kind = models.CharField(max_length=8, choices=ContactKind.choices)
    value = models.CharField(max_length=254)
    is_public = models.BooleanField(default=False)
    # The last day on which it serves: whoever it belongs to left, and the post goes on.
    ends_on = models.DateField(null=True, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["post", "kind", "value"], name="people_contact_once")]

    def __str__(self) -> str:
        return f"{self.kind} of {self.post}"


class Role(models.Model):
    """What an office may do, as data: `code` is what policies ask for."""

    code = models.SlugField(max_length=40, primary_key=True)
    name_es = models.CharField(max_length=80)
    name_en = models.CharField(max_length=80)
    is_official = models.BooleanField(default=True)
    order = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["order", "code"]

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        """Its name in the language of the page."""
        return choose_words(self.name_es, self.name_en)


class OfficeQuerySet(models.QuerySet["Office"]):
    """Words about offices."""

    def existing(self, named: int | None = None) -> OfficeQuerySet:
        """Keep those whose institution has not ended, and the one that a thing names already."""
        return self.filter(Q(institution__ended_on=None) | Q(pk=named))


class Office(models.Model):
    """A role in an institution. Its urn is what the public record shows, whoever holds it."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="offices")
    role = models.ForeignKey(Role, on_delete=models.PROTECT, related_name="offices")
    title = models.CharField(_("how the office is called"), max_length=160)

    objects = OfficeQuerySet.as_manager()

    class Meta:
        ordering = ["title"]
        constraints = [
            models.UniqueConstraint(fields=["institution", "role", "title"], name="people_office_once"),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def urn(self) -> str:
        return record.urn("office", self.public_id)

    @property
    def name_url(self) -> str:
        """Where its title leads: to the page of its institution, which must be at hand."""
        return self.institution.name_url

    @property
    def full_title(self) -> str:
        """How it is called, with its institution where the title does not name it; needs the institution at hand."""
        said = f" {fold(self.title)} "
        is_named = any(f" {fold(name)} " in said for name in self.institution.names)
        return self.title if is_named else f"{self.title}, {self.institution}"

    @property
    def edit_link(self) -> Link:
        """The page that says who holds it; needs its institution and place at hand."""
        return Link(self.title, address_of("people:people", self.institution.jurisdiction.slug))


class TenureQuerySet(models.QuerySet["Tenure"]):
    """Words about who holds what, and when."""

    def in_force(self, *, on: date) -> TenureQuerySet:
        """Keep those that run on a day (both ends included; no end means until further notice)."""
        return self.filter(
            Q(ends_on__isnull=True) | Q(ends_on__gte=on), Q(cut_on__isnull=True) | Q(cut_on__gt=on), starts_on__lte=on
        )


class Tenure(models.Model):
    """An account that holds an office for a period. The only link between a person and the record; private."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="tenures")
    user = models.ForeignKey(User, on_delete=models.CASCADE, related_name="tenures")
    starts_on = models.DateField()
    ends_on = models.DateField(null=True, blank=True)
    # Ended before its time: the first day on which it no longer runs, and the private words of why.
    cut_on = models.DateField(null=True, blank=True)
    cut_reason = models.TextField(blank=True)

    objects = TenureQuerySet.as_manager()

    class Meta:
        ordering = ["-starts_on"]
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_on__isnull=True) | Q(ends_on__gte=models.F("starts_on")), name="people_tenure_forward"
            ),
            models.UniqueConstraint(
                fields=["office", "user", "starts_on"], condition=Q(cut_on__isnull=True), name="people_tenure_once"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.office} from {self.starts_on}"

    def is_in_force(self, *, on: date) -> bool:
        """Tell of one what `in_force` tells of many."""
        return (
            self.starts_on <= on
            and (self.ends_on is None or self.ends_on >= on)
            and (self.cut_on is None or self.cut_on > on)
        )
