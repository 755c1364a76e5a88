"""Acts and their addenda: little is written by hand, and what was frozen never changes."""

from __future__ import annotations

import json
from functools import cached_property
from typing import Any

from django.db import models
from django.urls import reverse

from tequio.files.models import File
from tequio.formalities.signing.models import Instrument
from tequio.forum.acts.vocab import ActKind
from tequio.forum.sessions.models import Session
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


class Frozen(models.Model):
    """A document as canonical JSON, with its SHA-256 and the PDF that is signed; all empty in a draft."""

    title = models.CharField(max_length=250, blank=True)
    text = models.TextField(blank=True)
    sha256 = models.CharField(max_length=64, blank=True)
    instrument = models.OneToOneField(Instrument, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    frozen_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        abstract = True

    @cached_property
    def document(self) -> dict[str, Any]:
        """What was frozen."""
        found: dict[str, Any] = json.loads(self.text)
        return found


class Act(Frozen):
    """The act of a session (R076), whose public id it has. A draft needs no row until somebody writes in it."""

    public_id = models.CharField(max_length=10, unique=True, editable=False)
    session = models.OneToOneField(Session, on_delete=models.PROTECT, related_name="act")
    kind = models.CharField(max_length=8, choices=ActKind.choices, default=ActKind.ACT)
    # What stands in its free places; and by the key of an attendee, whether they sign, where the keeper said otherwise.
    words = models.JSONField(default=dict, blank=True)
    sheet = models.JSONField(default=dict, blank=True)
    # Whether its narrative is kept in the notation of `paper/richtext.py`; `find_act` hands out every draft so.
    is_rich = models.BooleanField(default=False)
    # What the keeper said of who presided and who was secretary: `papers/officers.py` reads it.
    officers = models.JSONField(default=dict, blank=True)
    # Counts the changes of its words, so that nobody undoes one without seeing it.
    revision = models.PositiveIntegerField(default=0)
    # When its words last changed, and the key of the newest step of any session then: only a later vote approves them.
    written_at = models.DateTimeField(null=True, blank=True)
    written_after = models.BigIntegerField(default=0)
    # The words that a vote approved before they were changed: `vote` (its public id) and `words`.
    approved = models.JSONField(default=dict, blank=True)
    # Its objective, agenda and agreements as they were frozen: what it is found by.
    searched = models.TextField(blank=True)
    # The text of each page of the site that it annexes, as it was frozen, by its SHA-256.
    pages = models.JSONField(default=dict, blank=True)
    # Of one that was signed on paper: that paper.
    original = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title or self.public_id

    def get_absolute_url(self) -> str:
        return self.address("act")

    def address(self, name: str, *more: Any) -> str:
        """Return one of its pages, by the name of the address; needs its session, body and place at hand."""
        return reverse(f"forum:{name}", args=[self.jurisdiction.slug, self.public_id, *more])

    @property
    def jurisdiction(self) -> Jurisdiction:
        return self.session.jurisdiction

    @property
    def urn(self) -> str:
        return record.urn("act", self.public_id)

    @property
    def is_public(self) -> bool:
        return self.frozen_at is not None


class Addendum(Frozen):
    """What corrects a frozen act, and stands beside it. It is frozen as it is made."""

    act = models.ForeignKey(Act, on_delete=models.PROTECT, related_name="addenda")
    number = models.PositiveSmallIntegerField()

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["act", "number"], name="forum_addendum_numbered_once")]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return f"{self.act.get_absolute_url()}#adenda-{self.number}"
