"""Official letters, what the filing office notes on them, their folios and their templates."""

from __future__ import annotations

from typing import ClassVar

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.formalities.correspondence import words
from tequio.formalities.correspondence.vocab import (
    FOLIO,
    LONGEST_LINE,
    LONGEST_NUMBER,
    LONGEST_SUBJECT,
    TEMPLATED,
    YEAR,
    Direction,
    LetterState,
)
from tequio.formalities.signing.models import Instrument
from tequio.kit import ids
from tequio.kit.days import write_day
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Institution, Jurisdiction, Office, Publishable
from tequio.people.vocab import Publicity
from tequio.web.ways import Link


class Unit(models.Model):
    """A part of an institution that numbers its own letters (R087). Each year begins at 1, but its first one."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="issuing_units")
    name = models.CharField(max_length=LONGEST_LINE)
    pattern = models.CharField(max_length=LONGEST_NUMBER)
    digits = models.PositiveSmallIntegerField(default=3)
    first_year = models.PositiveSmallIntegerField()
    first_number = models.PositiveIntegerField(default=1)

    class Meta:
        ordering = ["name", "pk"]

    def __str__(self) -> str:
        return self.name

    @property
    def edit_link(self) -> Link:
        """The page of the folios; needs its institution and place at hand."""
        return Link(self.name, reverse("formalities:stationery", args=[self.institution.jurisdiction.slug]))

    def write_folio(self, number: int, year: int) -> str:
        """Write a folio as its letters carry it."""
        return words.fill_placeholders(self.pattern, {FOLIO: str(number).zfill(self.digits), YEAR: str(year)})

    def count_on(self, last: int | None, year: int) -> int:
        """Return the number that follows the last one of a year."""
        return last + 1 if last else self.first_number if year == self.first_year else 1


class Folio(models.Model):
    """A number that a unit gave, for ever. `about` is the urn of what carries it."""

    unit = models.ForeignKey(Unit, on_delete=models.PROTECT, related_name="folios")
    year = models.PositiveSmallIntegerField()
    number = models.PositiveIntegerField()
    written = models.CharField(max_length=LONGEST_NUMBER)
    about = models.CharField(max_length=160)
    taken_at = models.DateTimeField()

    class Meta:
        ordering = ["year", "number"]
        constraints = [
            models.UniqueConstraint(fields=["unit", "year", "number"], name="formalities_folio_given_once"),
            models.UniqueConstraint(fields=["unit", "about"], name="formalities_folio_taken_once"),
        ]

    def __str__(self) -> str:
        return self.written


class Letter(Publishable):
    """An official letter (R084). `number` is as it was written; `number_key` is what finds it however it is spelled.

    `office` wrote it down, and its institution keeps it. One with a `unit` is written and issued here. Its `state`
    says whether it counts, and its `reason` why it was voided or last corrected. Withdrawn, it is private again.
    """

    ROUTE = "formalities:{}_letter"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="letters")
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The successor that keeps it since that institution ended.
    heir = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    direction = models.CharField(max_length=3, choices=Direction.choices, default=Direction.IN)
    state = models.CharField(max_length=6, choices=LetterState.choices, default=LetterState.FILED)
    number = models.CharField(_("number"), max_length=LONGEST_NUMBER, blank=True)
    number_key = models.TextField(blank=True)
    subject = models.CharField(max_length=LONGEST_SUBJECT)
    place = models.CharField(max_length=LONGEST_LINE, blank=True)
    dated_on = models.DateField(null=True, blank=True)
    sender = models.CharField(max_length=LONGEST_SUBJECT, blank=True)
    addressee = models.CharField(max_length=LONGEST_SUBJECT, blank=True)
    text = models.TextField(blank=True)
    legal_basis = models.TextField(blank=True)
    # C.c.p.: one on each line.
    copies = models.TextField(blank=True)
    initials = models.CharField(max_length=LONGEST_NUMBER, blank=True)
    scan = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    answers = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="replies")
    # The letter that mentions it, where nobody here has seen this one.
    cited_in = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="cited")
    unit = models.ForeignKey(Unit, on_delete=models.PROTECT, null=True, blank=True, related_name="letters")
    folio = models.OneToOneField(Folio, on_delete=models.PROTECT, null=True, blank=True, related_name="letter")
    instrument = models.ForeignKey(Instrument, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    is_public = models.BooleanField(default=False)
    # Why it is no longer public.
    withdrawal = models.TextField(blank=True)

    objects: ClassVar[models.Manager[Letter]] = models.Manager()

    class Meta:
        ordering = ["-dated_on", "-pk"]
        indexes = [models.Index(fields=["jurisdiction", "number_key"], name="formalities_letter_number")]

    def __str__(self) -> str:
        return self.number or words.cut_private(self.subject)

    def get_absolute_url(self) -> str:
        return self.address("letter")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its place at hand."""
        return reverse(f"formalities:{name}", args=[self.jurisdiction.slug, self.public_id])

    def move_to(self, state: str, reason: str = "") -> None:
        self.is_public, self.withdrawal = state == self.PUBLISHED, reason

    def count_change(self, reason: str, revision: int | None) -> None:
        """Make it the next revision. Why it was voided stays; and while it is private, why it was corrected."""
        kept = self.reason if self.is_voided or not self.is_public else ""
        super().count_change(reason, revision)
        self.reason = f"{kept} {self.reason}".strip()

    @property
    def stands(self) -> bool:
        return self.is_public

    @property
    def is_withdrawn(self) -> bool:
        return bool(self.withdrawal)

    @property
    def why_withdrawn(self) -> str:
        return self.withdrawal

    @property
    def is_withdrawable(self) -> Decision:
        return YES if self.is_public else no(_("It is not public"))

    @property
    def is_draft(self) -> bool:
        return self.state == LetterState.DRAFT

    @property
    def is_voided(self) -> bool:
        return self.state == LetterState.VOIDED


class Annex(models.Model):
    """A file that goes with a letter."""

    letter = models.ForeignKey(Letter, on_delete=models.CASCADE, related_name="annexes")
    file = models.ForeignKey(File, on_delete=models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.file.title


class Note(models.Model):
    """What a filing office writes on a letter, with the day and hour that the paper says. It is never rewritten."""

    STANDING = models.Q(correction=None, struck_on=None)

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    on = models.DateField()
    time = models.TimeField(null=True, blank=True)
    corrects = models.OneToOneField("self", on_delete=models.PROTECT, null=True, blank=True, related_name="correction")
    reason = models.TextField(blank=True)
    noted_at = models.DateTimeField()
    # When it was struck out, as one that does not belong on this letter, and why.
    struck_on = models.DateField(null=True, blank=True)
    struck_why = models.TextField(blank=True)

    class Meta:
        abstract = True
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{write_day(self.on)} {self.hour}".strip()

    @property
    def hour(self) -> str:
        """The hour as a stamp has it; empty where it has none."""
        return "" if self.time is None else f"{self.time:%H:%M}"


class Stamp(Note):
    """That an office received a letter (R085), and with which annexes."""

    letter = models.ForeignKey(Letter, on_delete=models.PROTECT, related_name="stamps")
    office = models.CharField(max_length=LONGEST_LINE)
    annexes = models.CharField(max_length=LONGEST_LINE, blank=True)


class Routing(Note):
    """That a letter was turned to a post (R085). With an `office`, it stands on that desk until it is seen to."""

    letter = models.ForeignKey(Letter, on_delete=models.PROTECT, related_name="routings")
    post = models.CharField(max_length=LONGEST_SUBJECT)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The successor whose offices read the letter, and owe what waits, since the institution of that office ended.
    heir = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Private, like what was done.
    instruction = models.TextField(blank=True)
    due_on = models.DateField(null=True, blank=True)
    seen_on = models.DateField(null=True, blank=True)
    outcome = models.TextField(blank=True)

    @property
    def is_stranded(self) -> bool:
        """Whether its office ended before seeing to it; needs that office's institution at hand."""
        return bool(self.office and self.office.institution.ended_on and not self.seen_on)


class LetterTemplate(Publishable):
    """The words of a letter with placeholders (R087). The ready ones are data, and have no row. None is public."""

    ROUTE, TOLD = "formalities:{}_template", ("name",)
    state, reason, revision = Publicity.DRAFT, "", 0  # no columns

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="letter_templates")
    name = models.CharField(max_length=LONGEST_LINE)
    subject = models.CharField(max_length=LONGEST_SUBJECT)
    addressee = models.CharField(max_length=LONGEST_SUBJECT, blank=True)
    text = models.TextField()
    legal_basis = models.TextField(blank=True)
    copies = models.TextField(blank=True)

    objects: ClassVar[models.Manager[LetterTemplate]] = models.Manager()

    class Meta:
        ordering = ["name", "pk"]

    def get_absolute_url(self) -> str:
        return reverse("formalities:stationery", args=[self.jurisdiction.slug])

    @property
    def placeholders(self) -> dict[str, str]:
        """What it asks for: each by its name, as it is written."""
        return words.find_placeholders(getattr(self, name) for name in TEMPLATED)
