"""What every piece of evidence has, whatever it proves. The table is of the room whose thing it proves."""

from __future__ import annotations

import hashlib
import re
from typing import ClassVar, Self
from urllib.parse import urlsplit

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import (
    PEOPLE_KINDS,
    PEOPLE_TITLE,
    SHARED_DRIVES,
    STANDING_PIECES,
    EvidenceKind,
    EvidenceState,
)
from tequio.files.models import File
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Licence
from tequio.kit import ids
from tequio.kit.event import Proof
from tequio.kit.text import fold
from tequio.people.models import Office, User
from tequio.record import queries as record

_PEOPLE_TITLE = re.compile(PEOPLE_TITLE)


class PieceQuerySet[P: Piece](models.QuerySet[P]):
    """Words about pieces of evidence."""

    def standing(self) -> Self:
        """Keep what was handed in and neither returned nor withdrawn."""
        return self.filter(state__in=STANDING_PIECES)


class Piece(models.Model):
    """A file or an address that proves something; a second person of another institution reviews it."""

    # What its urn calls it.
    named: ClassVar[str]

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    kind = models.CharField(_("kind"), max_length=20, choices=EvidenceKind.choices)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    url = models.URLField(_("address"), max_length=500, blank=True)
    title = models.CharField(_("what it shows"), max_length=TITLE_LENGTH)
    credit = models.CharField(_("whose work it is"), max_length=CREDIT_LENGTH)
    licence = models.CharField(_("licence"), max_length=20, choices=Licence.choices)
    dated_on = models.DateField(_("date of the document"), null=True, blank=True)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, related_name="+")
    submitted_by = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, related_name="+")
    submitted_at = models.DateTimeField()
    # The same as a day of the jurisdiction, so that policy and list ask alike who worked where on it.
    submitted_on = models.DateField()
    state = models.CharField(max_length=10, choices=EvidenceState.choices, default=EvidenceState.SUBMITTED)

    objects = PieceQuerySet.as_manager()

    class Meta:
        abstract = True
        ordering = ["submitted_at", "pk"]
        indexes = [models.Index(fields=["state", "submitted_at"], name="%(app_label)s_%(class)s_queue")]
        constraints = [
            models.CheckConstraint(
                condition=Q(file__isnull=False, url="") | (Q(file__isnull=True) & ~Q(url="")),
                name="%(app_label)s_%(class)s_file_or_url",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def urn(self) -> str:
        return record.urn(self.named, self.public_id)

    @property
    def address(self) -> str:
        """Where it is read."""
        return self.file.get_absolute_url() if self.file else self.url

    @property
    def is_standing(self) -> bool:
        """Whether it was handed in and not returned."""
        return self.state in STANDING_PIECES

    @property
    def is_accepted(self) -> bool:
        return self.state == EvidenceState.ACCEPTED

    @property
    def lists_people(self) -> bool:
        """Whether it is a list of people, by its kind or its title."""
        return self.kind in PEOPLE_KINDS or bool(_PEOPLE_TITLE.search(fold(self.title)))

    @property
    def is_on_shared_drive(self) -> bool:
        """Whether it is a link that may ask its readers for permission."""
        host = f".{urlsplit(self.url).hostname}"
        return any(host.endswith(f".{one}") for one in SHARED_DRIVES)

    @property
    def proof(self) -> Proof:
        """The bytes that were handed in: the file's, or those of the address."""
        if self.file:
            return self.file.ref
        address = self.url.encode()
        return Proof(hashlib.sha256(address).hexdigest(), len(address), "text/uri-list")

    @property
    def proofs(self) -> tuple[Proof, ...]:
        """What a fact cites: the file as received and, where it differs, the copy that anybody can download."""
        if self.file is None:
            return (self.proof,)
        return tuple(dict.fromkeys((self.file.ref, self.file.public_ref)))
