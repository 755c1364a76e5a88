"""What a place says about its data, line by line, and the data that people want."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.vocab import (
    CHECKS,
    LONGEST_TEXT,
    LONGEST_WANT,
    Medium,
    Outcome,
    Priority,
    Quality,
    Result,
)
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.vocab import LONGEST_LINE, State
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import State as Spoken
from tequio.kit import ids
from tequio.people.models import Institution, Jurisdiction, Office, Publishable
from tequio.record import queries as record


class Line(Publishable):
    """A line of one of a place's lists."""

    class Meta:
        abstract = True

    def get_absolute_url(self) -> str:
        return reverse("catalogue:line", args=self.address)

    def get_step_url(self, step: str) -> str:
        """Return the address at which it is published, changed, withdrawn or deleted."""
        return reverse(f"catalogue:{step}_line", args=self.address)

    @property
    def address(self) -> tuple[str, str, str]:
        """The arguments of its address, and of those below it."""
        return self.jurisdiction.slug, self.NOUN, self.public_id

    @property
    def kind(self) -> str:
        return self.urn_kind


def _long_text(label: Any, **more: Any) -> models.TextField[str, str]:
    return models.TextField(label, max_length=LONGEST_TEXT, **more)


def _responsible() -> models.ForeignKey[Institution | None, Institution | None]:
    return models.ForeignKey(
        Institution, models.PROTECT, null=True, blank=True, related_name="+", verbose_name=_("Who is responsible")
    )


class Holding(Line):
    """Some data that an institution has, or should have and does not (R102)."""

    NOUN = "inventario"
    TOLD = ("title", "institution", "description", "exists", "format", "quality", "dataset")

    title = models.CharField(_("Which data"), max_length=LONGEST_LINE)
    institution = models.ForeignKey(Institution, models.PROTECT, related_name="+", verbose_name=_("Institution"))
    description = _long_text(_("Description"), blank=True)
    exists = models.BooleanField(
        _("They exist"), default=True, help_text=_("If they do not, they appear among the missing data.")
    )
    format = models.CharField(
        _("Format"), max_length=80, blank=True, help_text=_("How they are kept today: Excel, a system, PDF, paper.")
    )
    quality = models.CharField(_("Quality"), max_length=4, choices=Quality.choices, blank=True)
    dataset = models.ForeignKey(
        Dataset, models.PROTECT, null=True, blank=True, related_name="+", verbose_name=_("Where they are open")
    )


class Appraisal(Line):
    """What a citizen representative or a monitoring body found in a version (R122)."""

    NOUN = "revision"
    TOLD = ("version", "institution", "checks")

    version = models.ForeignKey(Version, models.PROTECT, related_name="+", verbose_name=_("Version"))
    institution = models.ForeignKey(Institution, models.PROTECT, related_name="+", verbose_name=_("Who reviewed"))
    # For each of vocab.CHECKS, in its order: check, result, issue.
    checks = models.JSONField(_("What was found"), default=list)

    def __str__(self) -> str:
        return str(self.version)

    @property
    def findings(self) -> list[tuple[Any, Result, str]]:
        """Each quality by its name, with its result and its issue."""
        return [(CHECKS[one["check"]][0], Result(one["result"]), one["issue"]) for one in self.checks]

    @property
    def met(self) -> int:
        """How many of the qualities it meets."""
        return sum(one["result"] == Result.MET for one in self.checks)


class Attribute(Line):
    """Something that the datasets of a place must meet, or should (R123)."""

    NOUN = "atributo"
    TOLD = ("title", "definition", "is_mandatory", "norm")

    title = models.CharField(_("Attribute"), max_length=LONGEST_LINE)
    definition = _long_text(_("Definition"))
    is_mandatory = models.BooleanField(_("It is mandatory"), default=True)
    norm = models.CharField(_("Norm that it comes from"), max_length=LONGEST_LINE, blank=True)


class Need(Line):
    """What people who use data lack (R104)."""

    NOUN = "necesidad"
    TOLD = ("title", "medium", "users", "priority", "solution")

    title = models.CharField(_("What is needed"), max_length=LONGEST_LINE)
    medium = models.CharField(_("Kind"), max_length=8, choices=Medium.choices)
    users = models.CharField(_("Who needs it"), max_length=LONGEST_LINE)
    priority = models.CharField(_("Priority"), max_length=8, choices=Priority.choices)
    solution = _long_text(_("Solution"), blank=True)


class Strategy(Line):
    """How a place means to bring about its repository (R121). One stands at a time."""

    NOUN = "estrategia"
    TOLD = ("scope", "participants", "infrastructure", "institution")

    scope = _long_text(_("What the repository covers"))
    participants = _long_text(_("Institutions that take part"))
    infrastructure = _long_text(_("Infrastructure"))
    institution = _responsible()

    class Meta:
        verbose_name_plural = "strategies"

    def __str__(self) -> str:
        return str(_("Repository strategy"))


class Phase(Line):
    """A phase of the strategy of a place (R121)."""

    NOUN = "fase"
    TOLD = ("title", "description", "starts_on", "ends_on", "institution")

    title = models.CharField(_("Phase"), max_length=LONGEST_LINE)
    description = _long_text(_("Description"), blank=True)
    starts_on = models.DateField(_("First day"))
    ends_on = models.DateField(_("Last day"))
    institution = _responsible()


LINES: Mapping[str, type[Line]] = {one.NOUN: one for one in (Holding, Appraisal, Attribute, Need, Strategy, Phase)}


class Want(models.Model):
    """Data that should exist and do not (R122): somebody asked for them, or an inventory says so.

    It keeps no word of whoever asked: those are its contribution's, and are hidden and erased there.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    contribution = models.OneToOneField(Contribution, models.PROTECT, null=True, blank=True, related_name="+")
    holding = models.OneToOneField(Holding, models.PROTECT, null=True, blank=True, related_name="want")
    # Who answers, besides the coordination; of a holding, its own.
    institution = models.ForeignKey(Institution, models.PROTECT, null=True, blank=True, related_name="+")
    created_at = models.DateTimeField()
    # The newest answer.
    outcome = models.CharField(max_length=10, choices=Outcome.choices, blank=True)
    answer = models.TextField(blank=True)
    promised_on = models.DateField(null=True, blank=True)
    dataset = models.ForeignKey(Dataset, models.PROTECT, null=True, blank=True, related_name="+")
    office = models.ForeignKey(Office, models.PROTECT, null=True, blank=True, related_name="+")
    answered_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return self.title or str(_("Request for data"))

    def get_absolute_url(self) -> str:
        return reverse("catalogue:one_want", args=[self.jurisdiction.slug, self.public_id])

    @property
    def card_title(self) -> str:
        """What its picture says, since anybody may have written its words (web/head.py)."""
        return str(_("Data that somebody asks for"))

    @property
    def urn(self) -> str:
        return record.urn("want", self.public_id)

    @property
    def is_shown(self) -> bool:
        """Whether it stands among the missing data: neither hidden, erased nor withdrawn."""
        if self.holding:
            return self.holding.state == State.PUBLISHED
        return self.contribution is not None and self.contribution.state == Spoken.SHOWN

    @property
    def title(self) -> str:
        """Which data; nothing once it is not shown."""
        return self.holding.title if self.holding and self.is_shown else self._split_words()[0]

    @property
    def purpose(self) -> str:
        """What they are for; nothing once it is not shown."""
        return self.holding.description if self.holding and self.is_shown else self._split_words()[1]

    @property
    def opened_as(self) -> Dataset | None:
        """The dataset that fulfilled it."""
        return self.holding.dataset if self.holding else self.dataset

    def _split_words(self) -> tuple[str, str]:
        first, _break, rest = (self.contribution.text if self.contribution and self.is_shown else "").partition("\n")
        return Truncator(first).chars(LONGEST_WANT), rest.strip()


class Support(models.Model):
    """Somebody wants the same. `key` is a keyed hash that differs for each want: two rows never tell of one person."""

    want = models.ForeignKey(Want, on_delete=models.CASCADE, related_name="+")
    key = models.CharField(max_length=64, unique=True)

    def __str__(self) -> str:
        return f"support of {self.want_id}"
