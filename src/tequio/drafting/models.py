"""Documents, their lasting paragraphs, their drafts, and how each draft words a paragraph."""

from __future__ import annotations

from typing import Any, ClassVar

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.drafting.events import DocumentPassedOn
from tequio.drafting.vocab import LONGEST_TITLE, Genre, Line, Phase, Style
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.people.vocab import Publicity
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.web.ways import Link


class Document(Publishable):
    """A text that institutions write together, draft after draft (R105). Whoever changes it locks this row first."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="documents")
    title = models.CharField(_("title"), max_length=LONGEST_TITLE)
    summary = models.TextField(blank=True)
    kind = models.CharField(_("kind"), max_length=12, choices=Genre.choices, default=Genre.OTHER)
    authors = models.ManyToManyField(
        Institution, through="Authorship", through_fields=("document", "institution"), related_name="+"
    )
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The other titles by which people know it (X08).
    aliases = models.JSONField(default=list, blank=True)
    isbn = models.CharField(max_length=13, blank=True)
    print_run = models.PositiveIntegerField(null=True, blank=True)
    phase = models.CharField(max_length=12, choices=Phase.choices, default=Phase.DRAFT)
    # The last day in time of the phase that takes comments.
    closes_on = models.DateField(null=True, blank=True)
    # Each time that a last day was brought forward, the newest first: on, before, after, reason. Public.
    shortenings = models.JSONField(default=list, blank=True)
    # Each draft that was withdrawn, the newest first: number, on, sha256, reason. Public.
    withdrawals = models.JSONField(default=list, blank=True)
    # Every draft that it issued was withdrawn: there is nothing to read or to comment on.
    is_blank = models.BooleanField(default=False)
    # When its first draft was issued; until then it is private.
    published_at = models.DateTimeField(null=True, blank=True)
    # Counts the changes of its working copy, so that nobody undoes one without seeing it.
    revision = models.PositiveIntegerField(default=0)

    objects: ClassVar[models.Manager[Document]]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("drafting:document", args=[self.jurisdiction.slug, self.public_id, self.slug])

    def address(self, name: str, *more: object) -> str:
        """Return one of its pages, by the name of its address in this room."""
        return reverse(f"drafting:{name}", args=[self.jurisdiction.slug, self.public_id, *more])

    @property
    def details_url(self) -> str:
        """What is said of it, as the JSON whose hash the record cites."""
        return self.address("details_json")

    @property
    def edit_link(self) -> Link:
        """The page where its authors and its commitment are changed."""
        return Link(self.title, self.address("details"))

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "documento"

    @property
    def state(self) -> str:  # type: ignore[override]
        return Publicity.PUBLISHED if self.published_at else Publicity.DRAFT

    def get_step_url(self, step: str) -> str:
        return self.address({"publish": "issue", "change": "details"}.get(step, step))

    def move_to(self, state: str, reason: str = "") -> None:
        """Stay as it is: only issuing a draft makes it public."""

    def count_change(self, reason: str, revision: int | None) -> None:
        """Take the reason for other details; its `revision` stays, so whoever is writing its text can still save."""
        super().count_change(reason, revision)
        self.revision -= 1

    @property
    def authorships(self) -> models.QuerySet[Authorship]:
        """Its authors, each with its heir; read only when they are gone through."""
        return Authorship.objects.filter(document=self).select_related("institution", "heir")


class Authorship(Inheritable):
    """An institution writes a document. While it does, it stays in the directory."""

    PASSED = DocumentPassedOn

    document = models.ForeignKey(Document, on_delete=models.CASCADE, related_name="+")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["document", "institution"], name="drafting_author_once")]

    def __str__(self) -> str:
        return f"author {self.institution_id}"

    @property
    def main_thing(self) -> Document:
        return self.document


class Paragraph(models.Model):
    """What stays the same of a paragraph while drafts reword and move it: its anchor."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    document = models.ForeignKey(Document, on_delete=models.CASCADE, related_name="paragraphs")

    def __str__(self) -> str:
        return self.public_id

    @property
    def urn(self) -> str:
        return record.urn("paragraph", self.public_id)


class Draft(Publishable):
    """A document's whole text: the private working copy until it is issued, and then never changed."""

    revision = 0  # no column: its document counts the changes
    reason = ""  # no column: its document says why it was withdrawn
    document = models.ForeignKey(Document, on_delete=models.CASCADE, related_name="drafts")
    number = models.PositiveSmallIntegerField()
    # That of its document when it was issued.
    title = models.CharField(max_length=LONGEST_TITLE, blank=True)
    # What changed since the one before, in the authors' words.
    changes = models.TextField(blank=True)
    is_final = models.BooleanField(default=False)
    # The body or session that approved the final version (R111); never a person.
    approved_by = models.CharField(max_length=LONGEST_TITLE, blank=True)
    approved_on = models.DateField(null=True, blank=True)
    issued_at = models.DateTimeField(null=True, blank=True)
    sha256 = models.CharField(max_length=64, blank=True)
    # Nobody reads its text any more; its document says why.
    is_withdrawn = models.BooleanField(default=False)
    # How easily it is read, on the INFLESZ scale; none of a text that is too short to tell.
    ease = models.FloatField(null=True, blank=True)
    # The pictures that it was issued with: the SHA-256 of each public copy, by its reference.
    pictures = models.JSONField(default=dict, blank=True)

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["document", "number"], name="drafting_draft_numbered_once")]

    def __str__(self) -> str:
        return f"draft {self.number}"

    def get_absolute_url(self) -> str:
        return self.document.address("draft", self.number)

    @property
    def text_url(self) -> str:
        """The JSON whose hash the record cites."""
        return self.document.address("draft_json", self.number)

    def get_step_url(self, step: str) -> str:
        return self.document.address(step, self.number) if step == "withdraw" else self.document.get_step_url(step)

    @property
    def jurisdiction(self) -> Jurisdiction:  # type: ignore[override]
        return self.document.jurisdiction

    @property
    def envelope(self) -> dict[str, Any]:
        return self.document.envelope

    @property
    def state(self) -> str:
        if self.is_withdrawn:
            return Publicity.WITHDRAWN
        return Publicity.PUBLISHED if self.is_issued else Publicity.DRAFT

    @state.setter
    def state(self, state: str) -> None:
        self.is_withdrawn = state == Publicity.WITHDRAWN

    @property
    def label(self) -> str:
        """What people call it."""
        if self.is_final:
            return str(Phase.FINAL.label)
        return str(_("Draft %(number)s") % {"number": self.number} if self.is_issued else _("Working copy"))

    @property
    def is_issued(self) -> bool:
        return self.issued_at is not None


class Wording(models.Model):
    """A paragraph as one draft has it; `position` counts from 1."""

    draft = models.ForeignKey(Draft, on_delete=models.CASCADE, related_name="wordings")
    paragraph = models.ForeignKey(Paragraph, on_delete=models.CASCADE, related_name="wordings")
    position = models.PositiveIntegerField()
    style = models.CharField(max_length=12, choices=Style.choices, default=Style.TEXT)
    text = models.TextField()
    # The same with its bold, links and footnotes, or its picture; empty for plain words.
    shaped = models.TextField(blank=True, default="")

    class Meta:
        ordering = ["position"]
        constraints = [models.UniqueConstraint(fields=["draft", "paragraph"], name="drafting_worded_once")]

    def __str__(self) -> str:
        return self.text[:40]

    @property
    def line(self) -> Line:
        """It, apart from its draft; needs the paragraph at hand."""
        return Line(self.style, self.text, self.paragraph.public_id, self.shaped)
