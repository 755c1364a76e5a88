"""The working tables of a gathering: one for each theme or axis."""

from __future__ import annotations

from typing import Any

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.vocab import TEXTS
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.kit import ids
from tequio.record import queries as record


class Table(models.Model):
    """Some people of a gathering who work on one theme (R053): what they start from, and what they come to."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    gathering = models.ForeignKey(Gathering, on_delete=models.CASCADE, related_name="tables")
    number = models.PositiveSmallIntegerField()
    theme = models.CharField(max_length=LONGEST_TITLE)
    inputs = models.TextField(blank=True)
    conclusions = models.TextField(blank=True)
    proposals = models.TextField(blank=True)  # one on each line
    wording = models.TextField(blank=True)
    is_public = models.BooleanField(default=False)
    # Why it was last corrected: public.
    reason = models.TextField(blank=True)
    revision = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["gathering", "number"], name="gatherings_table_numbered_once")]

    def __str__(self) -> str:
        return _("Table %(number)s: %(theme)s") % {"number": self.number, "theme": self.theme}

    def get_absolute_url(self) -> str:
        return self.address("gatherings:table")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs the gathering and its place at hand."""
        return reverse(name, args=[self.gathering.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("table", self.public_id)

    @property
    def has_results(self) -> bool:
        return bool(self.conclusions or self.proposals or self.wording)

    @property
    def passages(self) -> list[tuple[str, Any, list[str]]]:
        """What it says, in order: the name of each text, its heading and its lines."""
        said = ((name, heading, getattr(self, name)) for name, heading in TEXTS.items())
        return [(name, head, [one for one in text.split("\n") if one.strip()]) for name, head, text in said if text]
