"""The places of a gathering, and who asked for one. Nothing here is public but the terms."""

from __future__ import annotations

from datetime import date, timedelta

from django.db import models

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration.vocab import (
    CODE_LENGTH,
    KEEP_DAYS,
    LONGEST_INSTITUTION,
    LONGEST_NAME,
    LONGEST_NEEDS,
    REMIND_DAYS,
    Standing,
)
from tequio.gatherings.tables.models import Table
from tequio.kit import ids
from tequio.people.models import Institution, Profile
from tequio.web.ways import Link


class Seating(models.Model):
    """The terms on which people register for a gathering: how many places, until when, and how long names are kept."""

    gathering = models.OneToOneField(Gathering, on_delete=models.CASCADE, related_name="seating")
    places = models.PositiveIntegerField()
    closes_on = models.DateField()
    keep_days = models.PositiveSmallIntegerField(default=KEEP_DAYS)
    erased_at = models.DateTimeField(null=True, blank=True)
    remind_days = models.PositiveSmallIntegerField(default=REMIND_DAYS)  # 0: no reminder
    asks_groups = models.BooleanField(default=False)  # sensitive: counted apart, never in a registration
    # The day of which people were reminded: a gathering that moves reminds again.
    reminded_of = models.DateField(null=True, blank=True)
    # The codes of those whom a telephone wrote down: once taken off the list, a resend does not bring them back.
    walked_in = models.JSONField(default=list, blank=True)

    def __str__(self) -> str:
        return str(self.gathering)

    @property
    def edit_link(self) -> Link:
        """The page of its list, where people name their institutions."""
        return Link(str(self), self.gathering.address("door"))

    @property
    def last_day(self) -> date:
        """The last day to register; the gathering may have moved before the one that was set."""
        return min(self.closes_on, self.gathering.on)

    @property
    def kept_until(self) -> date:
        """The last day on which names are kept."""
        return self.gathering.on + timedelta(days=self.keep_days)


class Registration(Profile):
    """One person on the list of a gathering, in the order of their coming. Once erased, it is only counted."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    seating = models.ForeignKey(Seating, on_delete=models.CASCADE, related_name="registrations")
    standing = models.CharField(max_length=8, choices=Standing.choices)
    name = models.CharField(max_length=LONGEST_NAME, blank=True)
    # The name without accents or case, to search and sort.
    plain_name = models.TextField(blank=True)
    email = models.EmailField(blank=True)
    language = models.CharField(max_length=10, blank=True)
    needs = models.CharField(max_length=LONGEST_NEEDS, blank=True)
    # What they show at the door. It opens nothing.
    code = models.CharField(max_length=CODE_LENGTH, blank=True)
    # The one that they asked for; once they arrive, the one at which they sit.
    table = models.ForeignKey(Table, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    has_arrived = models.BooleanField(default=False)  # as it is counted: the report freezes it
    # Each time that their arrival was noted, by its key: whether it stands. They have arrived while one does.
    marks = models.JSONField(default=dict, blank=True)
    institution = models.ForeignKey(Institution, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    # One that the directory lacks, as it was typed. It is erased with the name.
    other_institution = models.CharField(max_length=LONGEST_INSTITUTION, blank=True)
    # With spaces between: the codes of the doubles that were joined to it, which the door still takes…
    joined_codes = models.TextField(blank=True)
    # …and the ids of those who look like it, and are somebody else.
    namesakes = models.TextField(blank=True)
    # Whether they mended their own name after they came: that is done once.
    is_respelt = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["seating", "code"], condition=~models.Q(code=""), name="gatherings_code")
        ]
        indexes = [models.Index(fields=["seating", "standing"], name="gatherings_standing")]

    def __str__(self) -> str:
        return self.public_id

    @property
    def spoken_code(self) -> str:
        """Its code as it is printed and read aloud."""
        return f"{self.code[:3]}-{self.code[3:]}".upper() if self.code else ""

    @property
    def institution_name(self) -> str:
        """Where they come from, if they said."""
        return self.institution.current.name if self.institution else self.other_institution

    @property
    def all_marks(self) -> dict[str, bool]:
        """Its marks; an arrival that was written without one stands under the key of the registration."""
        return dict(self.marks) or ({self.public_id: True} if self.has_arrived else {})

    @property
    def was_seen(self) -> bool:
        """Whether they came by all that the doors have sent, before the report or after."""
        return any(self.all_marks.values())


class RegistrationLink(models.Model):
    """A private link to a registration, by the SHA-256 of its secret: each mail brings one of its own."""

    registration = models.ForeignKey(Registration, on_delete=models.CASCADE, related_name="links")
    token_hash = models.CharField(max_length=64, unique=True)

    def __str__(self) -> str:
        return str(self.registration)
