"""Stored bytes, and what people say about them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import (
    CREDIT_LENGTH,
    LICENCE_URL,
    NAME_LENGTH,
    OPEN_LICENCES,
    PERSONAL_DATA,
    TITLE_LENGTH,
    Cause,
    Consent,
    Licence,
    Reading,
    Sharing,
)
from tequio.kit import ids
from tequio.kit.event import Proof


class Blob(models.Model):
    """Bytes that never change, named by their SHA-256. Equal bytes are stored once."""

    sha256 = models.CharField(max_length=64, primary_key=True)
    size = models.BigIntegerField()
    media_type = models.CharField(max_length=100)

    class Meta:
        constraints = [models.CheckConstraint(condition=models.Q(size__gt=0), name="files_blob_not_empty")]

    def __str__(self) -> str:
        return self.sha256

    @property
    def proof(self) -> Proof:
        return Proof(self.sha256, self.size, self.media_type)


class File(models.Model):
    """A file that an office handed in: the original as received, and the copy that may be shown.

    `title` tells what the file shows or says; it is also a picture's alternative text. `office` is the uploader's
    handle: who the person was is kept by the rooms above, or not at all.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    original = models.ForeignKey(Blob, on_delete=models.PROTECT, related_name="originals_of")
    public_copy = models.ForeignKey(Blob, on_delete=models.PROTECT, related_name="copies_of")
    name = models.CharField(_("file name"), max_length=NAME_LENGTH)
    title = models.CharField(_("what it shows"), max_length=TITLE_LENGTH)
    credit = models.CharField(_("whose work it is"), max_length=CREDIT_LENGTH)
    licence = models.CharField(_("licence"), max_length=20, choices=Licence.choices)
    dated_on = models.DateField(_("date of the document"), null=True, blank=True)
    # Empty where nobody was asked.
    consent = models.CharField(max_length=10, choices=Consent.choices, blank=True, default="")
    uploaded_at = models.DateTimeField()
    office = models.CharField(max_length=160)
    # Personal data: then only its office and whoever reviews it read it, whatever the room above shows.
    is_private = models.BooleanField(default=False)
    # The columns that the public copy goes without, by sheet.
    left_out = models.JSONField(default=dict, blank=True)
    # The black boxes that it has, by page: left, top, right and bottom, in thousandths.
    boxes = models.JSONField(default=dict, blank=True)
    # Which version of the cleaner made the public copy, and when an older copy was made again.
    cleaner = models.PositiveSmallIntegerField(default=0)
    cleaned_at = models.DateTimeField(null=True, blank=True)
    # Its copy still tells who made the file, or where: nobody can decide to show it.
    is_unclean = models.BooleanField(default=False)
    # It came in an ark: somebody else cleaned and screened it, and only what was public of its bytes is here.
    is_inherited = models.BooleanField(default=False)
    # Of a picture in a shaped text, the urn of what that text belongs to (illustrations.py).
    owner = models.CharField(max_length=160, blank=True, default="", db_default="", db_index=True)

    class Meta:
        ordering = ["-uploaded_at", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("files:public_copy", kwargs={"public_id": self.public_id, "name": self.name})

    @property
    def original_url(self) -> str:
        return reverse("files:original", kwargs={"public_id": self.public_id})

    @property
    def ref(self) -> Proof:
        """The original's hash, size and type: what a fact cites."""
        return self.original.proof

    @property
    def public_ref(self) -> Proof:
        """The same of the public copy: what anybody can download and hash."""
        return self.public_copy.proof

    @property
    def licence_url(self) -> str:
        return LICENCE_URL.get(Licence(self.licence), "")

    @property
    def is_open(self) -> bool:
        return Licence(self.licence) in OPEN_LICENCES

    @property
    def is_picture(self) -> bool:
        return self.public_copy.media_type.startswith("image/")

    @property
    def has_pages(self) -> bool:
        """Whether any part of it can be blacked out, and not only the pictures pasted in it."""
        return self.is_picture or self.public_copy.media_type == "application/pdf"

    @property
    def columns_left_out(self) -> list[str]:
        """Name the columns that the public copy goes without, each once."""
        return list(dict.fromkeys(column for columns in self.left_out.values() for column in columns))


class Screening(models.Model):
    """What was found of personal data in a file as received (never a value), and what was decided about it. Private."""

    may_decide = False  # whether whoever reads it now decides who reads the file

    file = models.OneToOneField(File, on_delete=models.CASCADE, related_name="screening")
    rules = models.PositiveSmallIntegerField()
    cause = models.CharField(max_length=10, choices=Cause.choices, blank=True)
    # Dictionaries of kind and count, with sheet and column, page or paragraph.
    found = models.JSONField(default=list, blank=True)
    # What a copy for everybody would go without.
    left_out = models.JSONField(default=dict, blank=True)
    screened_at = models.DateTimeField()
    # What only a person can read (screening/scans.py); null in an older file, until it is examined.
    scans = models.JSONField(null=True, blank=True)
    # What its reviewer answered on seeing them.
    shows_personal_data = models.BooleanField(null=True, blank=True)
    # Where a machine suspects personal data, by page: dictionaries of kind and box. And how much it could read.
    hints = models.JSONField(default=dict, blank=True)
    reading = models.CharField(max_length=5, choices=Reading.choices, blank=True, default="")
    # The boxes that its reviewer has drawn; the public copy has them once she says so.
    boxes = models.JSONField(default=dict, blank=True)
    # Empty until somebody decided.
    sharing = models.CharField(max_length=5, choices=Sharing.choices, blank=True)
    reason = models.TextField(blank=True)
    office = models.CharField(max_length=160, blank=True)
    decided_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        indexes = [models.Index(fields=["rules", "cause"], name="files_screening_waiting")]

    def __str__(self) -> str:
        return self.cause or "open"

    def get_absolute_url(self) -> str:
        """Where whoever reviews the file decides; needs the file at hand."""
        return reverse("files:sharing", kwargs={"public_id": self.file.public_id})

    @property
    def is_waiting(self) -> bool:
        """Whether a job has yet to search it, and nobody decided ahead of that."""
        return self.cause == Cause.WAITING and not self.sharing

    @property
    def is_blacked_out(self) -> bool:
        """Whether its blacked-out copy is approved, and nothing else keeps that private."""
        return self.sharing == Sharing.BLACK and not self.file.is_private and not self.file.is_unclean

    @property
    def needs_answer(self) -> bool:
        """Whether it has scans or photos about which nobody has answered or decided."""
        return bool(self.scans) and self.shows_personal_data is None and not self.sharing

    @property
    def withholds_scans(self) -> bool:
        """Whether its scans or photos are a reason to keep it private."""
        return bool(self.scans) if self.shows_personal_data is None else self.shows_personal_data

    @property
    def has_findings(self) -> bool:
        """Whether there is something to tell to whoever answers for the file."""
        return bool(self.cause or self.found or self.scans or self.boxes or self.file.is_unclean)

    @property
    def is_grave(self) -> bool:
        """Whether something is kept from everybody; otherwise there are only some telephones, as letters have."""
        return bool(self.cause or self.left_out or self.file.is_unclean)

    @property
    def only_needs_answer(self) -> bool:
        """Whether nothing was found or suspected in it, and all that is left is that somebody looks at its pictures."""
        return self.needs_answer and not (self.is_grave or self.found or self.suspicions)

    @property
    def findings(self) -> list[str]:
        """Say what was found where, one sentence for each."""
        return [_describe_finding(one) for one in self.found]

    @property
    def suspicions(self) -> list[str]:
        """Say what a machine seemed to read in its scans."""
        return describe_hints(hint for page in self.scans or () for hint in self.hints.get(page, ()))


def describe_hints(hints: Iterable[dict[str, Any]]) -> list[str]:
    """Say how many of some hints are of each kind."""
    counts = Counter(one["kind"] for one in hints)
    return [_describe_finding({"kind": kind, "count": count}) for kind, count in counts.items()]


def _describe_finding(one: dict[str, Any]) -> str:
    what = PERSONAL_DATA.get(one["kind"], _("other personal data"))
    said = {"what": what, "n": one["count"]} | one
    if one.get("sheet") and one.get("column"):
        return str(_("Sheet “%(sheet)s”, column “%(column)s”: %(what)s (%(n)s)") % said)
    if one.get("column"):
        return str(_("Column “%(column)s”: %(what)s (%(n)s)") % said)
    if one.get("page"):
        return str(_("Page %(page)s: %(what)s (%(n)s)") % said)
    if one.get("paragraph"):
        return str(_("Paragraph %(paragraph)s: %(what)s (%(n)s)") % said)
    return str(_("%(what)s (%(n)s)") % said)
