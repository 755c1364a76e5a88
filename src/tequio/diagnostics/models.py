"""Diagnoses: what is studied, whom it asks in each jurisdiction, what it found and what it recommends."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, ClassVar

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.models import Line
from tequio.diagnostics.events import DiagnosisPassedOn
from tequio.diagnostics.vocab import BADGES, LONGEST_LINE, REMINDER_DAYS, DiagnosisState, NoteKind, Order, Uptake
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.vocab import Channel
from tequio.web.ways import Link


class Diagnosis(Publishable):
    """A study of how things stand (R098), with a theoretical part and a form of its own.

    It is public from when it is opened; what it found, from when it is published.
    """

    PUBLISHED = DiagnosisState.ASKING
    TOLD = ("title", "scope", "starts_on", "ends_on", "closes_on")  # its whole text: `queries.write_text`

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="diagnoses")
    title = models.CharField(max_length=LONGEST_LINE)
    scope = models.TextField()
    starts_on = models.DateField()
    ends_on = models.DateField()
    # What a reader must know before trusting its figures.
    caveat = models.TextField(blank=True)
    theory = models.TextField(blank=True)
    questionnaire = models.OneToOneField(Questionnaire, on_delete=models.PROTECT, related_name="+")
    # The last day to answer, and how many days pass between reminders; 0: only by hand.
    closes_on = models.DateField()
    reminder_days = models.PositiveSmallIntegerField(default=REMINDER_DAYS)
    # The codes of the questions that ask for topics and for reasons.
    topics_code = models.CharField(max_length=60, blank=True)
    reasons_code = models.CharField(max_length=60, blank=True)
    # The public name of each wording that was read, by the hash of its roots; empty: it is one of the other topics.
    topic_names = models.JSONField(default=dict, blank=True)
    # Its tables as they stood when it was published: they outlive the answers.
    figures = models.JSONField(default=list, blank=True)
    state = models.CharField(max_length=10, choices=DiagnosisState.choices, default=DiagnosisState.DRAFT)

    class Meta:
        ordering = ["-ends_on", "-pk"]

    def get_absolute_url(self) -> str:
        return reverse("diagnostics:diagnosis", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def workbench_url(self) -> str:
        return reverse("diagnostics:workbench", args=[self.jurisdiction.slug, self.public_id])

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "diagnostico"

    @property
    def stands(self) -> bool:
        return self.is_public and not self.is_withdrawn

    @property
    def is_published(self) -> bool:
        return self.state == DiagnosisState.PUBLISHED

    @property
    def last_state(self) -> str:
        """How far it got, also if it was withdrawn since."""
        if not self.is_withdrawn:
            return self.state
        return DiagnosisState.PUBLISHED if self.figures else DiagnosisState.ASKING

    @property
    def was_published(self) -> bool:
        """Whether what it found is public: a withdrawal does not hide it."""
        return self.last_state == DiagnosisState.PUBLISHED

    def get_step_url(self, step: str) -> str:
        """Return the address of a step; the one that makes it public is to open it."""
        name = "open" if step == "publish" else step
        return reverse(f"diagnostics:{name}", args=[self.jurisdiction.slug, self.public_id])


class Area(Inheritable):
    """A jurisdiction of a diagnosis, and the comptroller's office that activates the form there (R099)."""

    PASSED = DiagnosisPassedOn
    HOLDER = "comptroller"

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    diagnosis = models.ForeignKey(Diagnosis, on_delete=models.CASCADE, related_name="areas")
    name = models.CharField(max_length=LONGEST_LINE)
    comptroller = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    activated_on = models.DateField(null=True, blank=True)
    # The letter by which it did so, where coordination noted it.
    letter = models.CharField(max_length=LONGEST_LINE, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        """The private page of its institutions and their links."""
        return reverse("diagnostics:area", args=[self.diagnosis.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        return Link(f"{self.diagnosis}: {self}", self.get_absolute_url())

    @property
    def main_thing(self) -> Diagnosis:
        return self.diagnosis


class Recipient(models.Model):
    """An obliged institution that is asked. Most are in no directory and have no account: they have a link."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    area = models.ForeignKey(Area, on_delete=models.CASCADE, related_name="recipients")
    name = models.CharField(max_length=LONGEST_LINE)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Private, and erased when the diagnosis is published.
    email = models.EmailField(blank=True)
    # Its link is signed with this, and kept nowhere: another salt ends the links that were handed out.
    salt = models.CharField(max_length=10, default=ids.public_id)
    # The last day on which it was written to, and how often it was reminded.
    written_on = models.DateField(null=True, blank=True)
    reminders = models.PositiveSmallIntegerField(default=0)
    # The answer that counts: its newest, into which so many earlier ones were merged.
    response = models.ForeignKey(Response, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    answered_on = models.DateField(null=True, blank=True)
    channel = models.CharField(max_length=8, choices=Channel.choices, blank=True)
    duplicates = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    @property
    def edit_link(self) -> Link:
        return self.area.edit_link


class Note(models.Model):
    """A source that was reviewed, a finding or a good practice."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    diagnosis = models.ForeignKey(Diagnosis, on_delete=models.CASCADE, related_name="notes")
    kind = models.CharField(max_length=8, choices=NoteKind.choices)
    title = models.CharField(max_length=LONGEST_LINE)
    text = models.TextField(blank=True)
    url = models.URLField(max_length=500, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title


class Recommendation(Inheritable):
    """What a diagnosis asks of an order of government, or of one institution (R103)."""

    PASSED = DiagnosisPassedOn

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    diagnosis = models.ForeignKey(Diagnosis, on_delete=models.CASCADE, related_name="recommendations")
    topic = models.CharField(max_length=LONGEST_LINE)
    text = models.TextField()
    order = models.CharField(max_length=10, choices=Order.choices)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    state = models.CharField(max_length=12, choices=Uptake.choices, default=Uptake.MADE)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.topic

    def get_absolute_url(self) -> str:
        return f"{self.diagnosis.get_absolute_url()}#r-{self.public_id}"

    @property
    def edit_link(self) -> Link:
        place = self.diagnosis.jurisdiction.slug
        return Link(self.topic, reverse("diagnostics:part", args=[place, "recomendaciones", self.public_id]))

    @property
    def badge(self) -> str:
        """How pages mark its state."""
        return BADGES.get(Uptake(self.state), "")

    @property
    def main_thing(self) -> Diagnosis:
        return self.diagnosis

    @property
    def names_in_public(self) -> bool:
        return self.diagnosis.is_published


class Brief(Line):
    """An index, a panorama or a candidate practice: a line as those of the catalogue, and under their policies."""

    PLURAL: ClassVar[Any]  # what its list is called
    TYPED: ClassVar[tuple[str, ...]]  # the fields that people fill in
    SEARCHED: ClassVar[tuple[str, ...]]

    title = models.CharField(_("Title"), max_length=LONGEST_LINE)

    class Meta:
        abstract = True

    def get_absolute_url(self) -> str:
        return reverse(f"diagnostics:{self.kind}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def change_url(self) -> str:
        return reverse(f"diagnostics:change_{self.kind}", args=[self.jurisdiction.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        """Return the address at which it is published, changed, withdrawn or deleted."""
        return self.change_url if step == "change" else reverse(f"diagnostics:{step}_brief", args=self.address)

    def check_among(self, others: Iterable[Any]) -> None:
        """Raise Refused if it cannot stand beside the others of its kind and place."""

    @property
    def list_url(self) -> str:
        return f"/{self.jurisdiction.slug}/{self.NOUN}/"
