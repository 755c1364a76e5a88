"""Reports: what everybody knows of one, the draft that people work on, and its versions as they were published."""

from __future__ import annotations

import json
from functools import cached_property
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.diagnostics.models import Diagnosis
from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.kit.days import write_digits
from tequio.kit.policy import Decision, no
from tequio.kit.route import make_slug
from tequio.people.models import Institution, Publishable
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.reports.vocab import KINDS, LONGEST_LINE, Kind
from tequio.training.models import Workshop
from tequio.web.ways import Link

_OPTIONAL: dict[str, Any] = {"null": True, "blank": True, "related_name": "+"}


class Details(models.Model):
    """What a report says of itself, and its stamp: the day of its data, and how many facts the record held then."""

    title = models.CharField(max_length=LONGEST_LINE)
    credit = models.CharField(max_length=CREDIT_LENGTH)
    licence = models.CharField(max_length=20, choices=Licence.choices)
    data_on = models.DateField(null=True, blank=True)
    record_size = models.PositiveBigIntegerField(default=0)

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return self.title


class Report(Details, Publishable):
    """A report (R175 to R179, R193). Its details are its newest version's; before there is one, its draft's."""

    ROUTE = "reports:{}"

    revision = 0  # no column: its draft counts the changes
    kind = models.CharField(max_length=40)
    language = models.CharField(max_length=20)
    # Whose offices write it, besides the coordination.
    author = models.ForeignKey(Institution, on_delete=models.PROTECT, **_OPTIONAL)
    # What it is about, and what that belongs to. An amendment may take a milestone away.
    plan = models.ForeignKey(ActionPlan, on_delete=models.SET_NULL, **_OPTIONAL)
    commitment = models.ForeignKey(Commitment, on_delete=models.SET_NULL, **_OPTIONAL)
    milestone = models.ForeignKey(Milestone, on_delete=models.SET_NULL, **_OPTIONAL)
    workshop = models.ForeignKey(Workshop, on_delete=models.SET_NULL, **_OPTIONAL)
    diagnosis = models.ForeignKey(Diagnosis, on_delete=models.SET_NULL, **_OPTIONAL)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, **_OPTIONAL)
    first_on = models.DateField(null=True, blank=True)
    last_on = models.DateField(null=True, blank=True)
    version = models.PositiveSmallIntegerField(default=0)
    issued_on = models.DateField(null=True, blank=True)
    is_kept = models.BooleanField(default=False)  # withdrawn and not erased, so it can be published again
    # Each withdrawal that was taken back, as its fact cites it: [{version, title, reason}].
    returns = models.JSONField(default=list, blank=True)
    # The SHA-256 of each PDF that was handed in, by which the evidence that it became is found.
    proofs = models.JSONField(default=list, blank=True)

    class Meta:
        ordering = ["-pk"]

    def get_absolute_url(self) -> str:
        return reverse("reports:report", args=[self.jurisdiction.slug, self.public_id, self.slug])

    @property
    def draft_url(self) -> str:
        return reverse("reports:draft", args=[self.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        """The page where it is changed; its own once it was withdrawn."""
        return Link(self.title, self.get_absolute_url() if self.is_withdrawn else self.draft_url)

    @property
    def is_changeable(self) -> Decision:
        if self.is_kept:
            return no(_("This was withdrawn: first publish it again, with a reason."))
        return super().is_changeable

    @property
    def withdrawals(self) -> list[dict[str, Any]]:
        """Each time that it was withdrawn, the oldest first."""
        last = {"version": self.version, "title": self.title, "reason": self.reason}
        return [*self.returns, last] if self.is_withdrawn else list(self.returns)

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "informe"

    @property
    def period(self) -> str:
        return f"{write_digits(self.first_on)} – {write_digits(self.last_on)}" if self.first_on else ""

    @property
    def template(self) -> Kind:
        return KINDS[self.kind]

    @property
    def about(self) -> Any:
        """What it is about; None if that is gone."""
        return self.jurisdiction if self.template.about == "place" else getattr(self, self.template.about)


class Draft(Details):
    """The next version of a report, which only those who write it see."""

    report = models.OneToOneField(Report, on_delete=models.CASCADE, related_name="draft")
    # Its chapters as a template has them, in the report's language and in its writers' order; some `is_hidden`.
    outline = models.JSONField(default=list)
    # What the site told for each chapter, by its key: `queries/collecting.py`.
    data = models.JSONField(default=dict, blank=True)
    # People's passages by their keys: `queries/passages.py`.
    words = models.JSONField(default=dict, blank=True)
    # What people chose, where the usual does not do: its cover, its photographs' places, its first figures.
    layout = models.JSONField(default=dict, blank=True)
    # Counts the changes of its words: a file that comes back says which one it was written from.
    revision = models.PositiveIntegerField(default=0)
    # While the worker gathers: since when, how many chapters are done, and the part that it is at.
    asked_at = models.DateTimeField(null=True, blank=True)
    done = models.PositiveSmallIntegerField(default=0)
    step = models.TextField(blank=True)


class Edition(models.Model):
    """A published version: the canonical JSON that the record cites. Its page and its files are made of that alone."""

    report = models.ForeignKey(Report, on_delete=models.CASCADE, related_name="editions")
    number = models.PositiveSmallIntegerField()
    # For the list of versions, which reads no text; a page takes both from the document.
    issued_on = models.DateField()
    reason = models.TextField(blank=True)
    text = models.TextField()

    class Meta:
        ordering = ["-number"]
        constraints = [models.UniqueConstraint(fields=["report", "number"], name="reports_edition_numbered_once")]

    def __str__(self) -> str:
        return f"{self.report_id}: {self.number}"

    def get_absolute_url(self) -> str:
        return reverse("reports:version", args=[self.report.jurisdiction.slug, self.report.public_id, self.number])

    @cached_property
    def document(self) -> dict[str, Any]:
        """What it says."""
        told: dict[str, Any] = json.loads(self.text)
        return told
