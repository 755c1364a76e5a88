"""Rulings: what a jury decided, in the words that its members signed."""

from __future__ import annotations

import json
from functools import cached_property
from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.formalities.signing.models import Instrument
from tequio.kit import ids
from tequio.practices.models import Call
from tequio.practices.vocab import LONGEST_LINE
from tequio.record import queries as record


class Ruling(models.Model):
    """The results of a call (R150: dictamen). Private until it is published; its text never changes after that."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    call = models.OneToOneField(Call, on_delete=models.PROTECT, related_name="+")
    # Canonical JSON, of which the act is made; both are replaced if the signing fails.
    text = models.TextField()
    instrument = models.OneToOneField(Instrument, on_delete=models.PROTECT, related_name="+")
    published_on = models.DateField(null=True, blank=True)
    # What changed its results since: [{published_on, instrument, act_sha256, text}], the oldest first.
    addenda = models.JSONField(default=list, blank=True)
    # The next one, while it is signed: its canonical JSON, and its act.
    addendum_text = models.TextField(blank=True)
    addendum = models.OneToOneField(Instrument, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # R152: in which event the diplomas are handed over. Until it is said, the call tells what was planned.
    ceremony = models.CharField(max_length=LONGEST_LINE, blank=True)
    ceremony_on = models.DateField(null=True, blank=True)
    venue = models.CharField(max_length=LONGEST_LINE, blank=True)

    def __str__(self) -> str:
        return _("Results of “%(title)s”") % {"title": self.call.title}

    def get_absolute_url(self) -> str:
        return reverse("practices:ruling", args=[self.call.jurisdiction.slug, self.public_id])

    @property
    def is_public(self) -> bool:
        """Whether everybody may see it."""
        return self.published_on is not None

    @property
    def urn(self) -> str:
        return record.urn("ruling", self.public_id)

    @property
    def chain(self) -> dict[str, Any]:
        """Where its events belong."""
        return {"tenant": self.call.jurisdiction.urn, "subject": self.urn}

    @property
    def winners(self) -> str:
        """What it recognises and whose that is, one on each line."""
        return "\n".join(" · ".join(filter(None, (one["title"], one["applicant"]))) for one in self.results["awards"])

    @property
    def editions(self) -> list[dict[str, Any]]:
        """What it said at first, and after each addendum."""
        return [self.document, *(self.document | one["text"] for one in self.addenda)]

    @property
    def results(self) -> dict[str, Any]:
        """What holds now."""
        return self.editions[-1]

    @cached_property
    def document(self) -> dict[str, Any]:
        """Its text, read."""
        return dict(json.loads(self.text))
