"""Requests for information: what is left of each, their topics, and the reports that rank them.

No column takes words of a file: a request is a keyed number, a day, an addressee and terms of our own vocabulary.
"""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.diagnostics.requests.vocab import MOVING, Cause, Failure, ReportState, Stage
from tequio.diagnostics.vocab import LONGEST_LINE, LONGEST_TOPIC
from tequio.kit import ids, secret
from tequio.kit.route import make_slug
from tequio.people.models import Institution, Jurisdiction, Publishable
from tequio.plans.models import Commitment
from tequio.web.ways import Link


class RequestRules(models.Model):
    """How a place reads requests: the words that it adds to the vocabulary, and the suggestions that it dismissed."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    # Keys folios and rounds counts. It stays with them, so that a new key of the site counts nothing twice.
    secret = models.CharField(max_length=64, default=secret.make)
    words = models.JSONField(default=list)
    dismissed = models.JSONField(default=list)

    def __str__(self) -> str:
        return str(self.jurisdiction)


class RequestImport(models.Model):
    """One export that was brought, without its name."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="request_imports")
    stage = models.CharField(max_length=8, choices=Stage.choices, default=Stage.WAITING)
    failure = models.CharField(max_length=12, choices=Failure.choices, blank=True)
    begun_at = models.DateTimeField()
    moved_at = models.DateTimeField()
    # While it waits for a worker: the SHA-256 of its sealed bytes, and the salt without which they never open again.
    sealed = models.CharField(max_length=64, blank=True)
    salt = models.CharField(max_length=64, blank=True)
    # Sealed like the file, and erased with it: what is asked about its columns, or what was answered.
    matching = models.TextField(blank=True, default="")
    # The terms that were looked for.
    terms = models.JSONField(default=list)
    read = models.PositiveIntegerField(default=0)
    taken = models.PositiveIntegerField(default=0)
    # Of those taken: brought before, about personal data, and of no stated kind.
    known = models.PositiveIntegerField(default=0)
    personal = models.PositiveIntegerField(default=0)
    unsorted = models.PositiveIntegerField(default=0)
    # By cause: {"count": how many, "rows": the places of the first}.
    skipped = models.JSONField(default=dict)

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.public_id

    def get_absolute_url(self) -> str:
        return reverse("diagnostics:request_import", args=[self.jurisdiction.slug, self.public_id])

    @property
    def is_moving(self) -> bool:
        return self.stage in MOVING

    @property
    def is_asking(self) -> bool:
        """Whether it failed for its columns, and keeps its file until somebody matches them."""
        return self.stage == Stage.FAILED and bool(self.matching)

    @property
    def is_done(self) -> bool:
        return self.stage == Stage.DONE

    @property
    def new(self) -> int:
        return self.taken - self.known

    @property
    def causes(self) -> list[dict[str, Any]]:
        """What was not taken, each cause with its words."""
        return [{"cause": one.label, **self.skipped[one]} for one in Cause if one in self.skipped]


class RequestAddressee(models.Model):
    """A way in which exports name an institution. Without one of the directory, it counts only in the total."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    mark = models.BigIntegerField()
    # Those of its words that are in the vocabulary, and where it last stood first: a cell may hold anything.
    outline = models.CharField(max_length=LONGEST_LINE)
    seen_in = models.ForeignKey(RequestImport, on_delete=models.PROTECT, related_name="+")
    row = models.CharField(max_length=20)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    is_decided = models.BooleanField(default=False)
    is_left_out = models.BooleanField(default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "mark"], name="one_request_addressee")]

    def __str__(self) -> str:
        return self.outline

    @property
    def edit_link(self) -> Link:
        url = reverse("diagnostics:request_addressees", args=[self.jurisdiction.slug])
        return Link(_("Institutions of the requests"), url)


class InformationRequest(models.Model):
    """A request as one import brought it. Of those with one mark the newest counts, so any import can be undone."""

    batch = models.ForeignKey(RequestImport, on_delete=models.PROTECT, related_name="requests")
    mark = models.BigIntegerField()
    addressee = models.ForeignKey(RequestAddressee, on_delete=models.PROTECT, related_name="+")
    day = models.DateField()
    is_personal = models.BooleanField()
    # In the order of the alphabet: |beca|sueldo|.
    terms = models.TextField(blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["mark", "batch"], name="one_request_in_an_import")]

    def __str__(self) -> str:
        return self.terms


class RequestTopic(models.Model):
    """What people named: a request is of it if it has one of its words."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    name = models.CharField(max_length=LONGEST_TOPIC)
    words = models.JSONField(default=list)
    is_suggested = models.BooleanField(default=False)
    axes = models.ManyToManyField(Commitment, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class RequestReport(Publishable):
    """The ranking and the load of one period, as they were counted. Later imports change nothing of it."""

    ROUTE = "diagnostics:{}_request_report"
    TOLD = ("title", "starts_on", "ends_on", "caveat", "topics")

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="request_reports")
    title = models.CharField(max_length=LONGEST_LINE)
    starts_on = models.DateField()
    ends_on = models.DateField()
    caveat = models.TextField(blank=True)
    # Each topic as it was then: name, words, is_suggested.
    topics = models.JSONField(default=list)
    state = models.CharField(max_length=10, choices=ReportState.choices, default=ReportState.DRAFT)

    class Meta:
        ordering = ["-ends_on", "starts_on", "-pk"]

    def get_absolute_url(self) -> str:
        return reverse("diagnostics:request_report", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "informe"

    @property
    def urn_kind(self) -> str:
        return "demand"


class RequestTally(models.Model):
    """What a report says of one institution, or of all. What requests are about is rounded (decision 0032)."""

    report = models.ForeignKey(RequestReport, on_delete=models.CASCADE, related_name="tallies")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    received = models.PositiveIntegerField()
    staff = models.DecimalField(max_digits=7, decimal_places=2, null=True, blank=True)
    personal = models.PositiveIntegerField(null=True, blank=True)
    without_topic = models.PositiveIntegerField(null=True, blank=True)
    # [name, count] of each topic that has enough to be told, the most asked first.
    ranking = models.JSONField(default=list)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.institution or self.report)

    @property
    def staff_words(self) -> str:
        """The staff as it is typed: 2.5, and not 2.50."""
        return "" if self.staff is None else f"{self.staff.normalize():f}"

    @property
    def load(self) -> Decimal | None:
        """Requests for each person who answers them; nothing without any."""
        return (self.received / self.staff).quantize(Decimal("0.1"), ROUND_HALF_UP) if self.staff else None
