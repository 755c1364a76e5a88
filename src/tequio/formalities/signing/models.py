"""What is signed, and by whom."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.files.models import Blob, File
from tequio.formalities.signing.vocab import (
    LONGEST_LINE,
    LONGEST_NAME,
    LONGEST_TITLE,
    SIGNED,
    InstrumentState,
    LineState,
)
from tequio.kit import ids
from tequio.kit.route import make_slug
from tequio.people.models import Jurisdiction, Office, User
from tequio.record import queries as record


class Instrument(models.Model):
    """A PDF that never changes, put to those who sign it. `about` is the urn of what it is the paper of."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="instruments")
    about = models.CharField(max_length=160)
    title = models.CharField(max_length=LONGEST_TITLE)
    pdf = models.ForeignKey(Blob, on_delete=models.PROTECT, related_name="+")
    # The same bytes, followed by every signature that was made with a certificate.
    signed = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The office that froze it.
    keeper = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    is_public = models.BooleanField(default=True)
    # What it is the paper of can never be taken back, so neither can it.
    is_final = models.BooleanField(default=False)
    state = models.CharField(max_length=8, choices=InstrumentState.choices, default=InstrumentState.OPEN)
    frozen_at = models.DateTimeField()
    # When no line waited any more, and at least one was signed.
    completed_at = models.DateTimeField(null=True, blank=True)
    voided_at = models.DateTimeField(null=True, blank=True)
    reason = models.TextField(blank=True)
    # A scan that its keeper has yet to look at: it signs nothing, and nobody else sees it.
    draft_scan = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Each has `at`, its `reason`, its `lines` as they stood before, and the SHA-256 of the scans that were `removed`.
    corrections = models.JSONField(default=list, blank=True)

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.address("instrument")

    def address(self, name: str, *more: int) -> str:
        """Return one of its pages, by the name of the address."""
        return reverse(f"formalities:{name}", args=[self.jurisdiction.slug, self.public_id, *more])

    @property
    def urn(self) -> str:
        return record.urn("instrument", self.public_id)

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "documento"

    @property
    def sha256(self) -> str:
        return self.pdf_id

    @property
    def latest(self) -> Blob:
        """What the next signature with a certificate is added to."""
        return self.signed or self.pdf


class Signatory(models.Model):
    """A line of the signature sheet, in the words that it was frozen with. `office` may sign it in the platform."""

    instrument = models.ForeignKey(Instrument, on_delete=models.CASCADE, related_name="signatories")
    order = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=LONGEST_LINE)
    institution = models.CharField(max_length=LONGEST_LINE, blank=True)
    name = models.CharField(max_length=LONGEST_NAME, blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Or somebody who holds no office, such as a juror. Private.
    account = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    state = models.CharField(max_length=8, choices=LineState.choices, default=LineState.WAITING)
    # When this site learned what became of it, and from which office where that is not the line's own.
    settled_at = models.DateTimeField(null=True, blank=True)
    noted_by = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    reason = models.TextField(blank=True)
    # On paper: the scan, and the day that whoever brought it says.
    scan = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    signed_on = models.DateField(null=True, blank=True)
    # With a certificate: the PDF as this signature left it, and the fields of signer.Checked.
    edition = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    certificate = models.JSONField(default=dict, blank=True)

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["instrument", "order"], name="formalities_line_numbered_once")]

    def __str__(self) -> str:
        return ", ".join(filter(None, [self.title, self.institution]))

    @property
    def is_signed(self) -> bool:
        return self.state in SIGNED

    @property
    def shape(self) -> str:
        """The status whose glyph and dye it borrows."""
        return "finished" if self.is_signed else "not-started" if self.state == LineState.WAITING else "incomplete"
