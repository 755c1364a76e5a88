"""Institutions, posts, and the offices that people hold."""

from __future__ import annotations

from datetime import date, timedelta

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.kit.language import choose_words
from tequio.kit.route import address_of, slugify_name
from tequio.kit.text import fold
from tequio.people.models.accounts import User
from tequio.people.models.places import Jurisdiction, place_at_hand
from tequio.people.vocab import ROLE_PURPOSES, Branch, ContactKind, Sector
from tequio.record import queries as record
from tequio.web.ways import Link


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
    # Heads its papers, in place of its government's.
    logo = models.ForeignKey("files.File", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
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

    @property
    def purpose(self) -> str:
        """What it is for, in a sentence; nothing for a role that an installation added."""
        return str(ROLE_PURPOSES.get(self.code, ""))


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
    title = models.CharField(_("title of the role"), max_length=160)
    corrections = models.JSONField(default=list, blank=True)  # of its title, public: [{on, was, reason}]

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
