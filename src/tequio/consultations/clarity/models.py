"""Texts whose readers say how plain they are. Ratings are only added up: no row stands for a reader."""

from __future__ import annotations

from typing import ClassVar

from django.db import models
from django.urls import reverse

from tequio.consultations.clarity.events import SurveyPassedOn
from tequio.kit import secret
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable
from tequio.people.vocab import Publicity
from tequio.web.ways import Link


class ClaritySurvey(Publishable, Inheritable):
    """The three questions about one document or site."""

    PASSED = SurveyPassedOn
    ROUTE = "consultations:{}_clarity"

    salt = models.CharField(max_length=43, default=secret.make, editable=False)  # decides how its counts are rounded
    state = models.CharField(max_length=10, choices=Publicity.choices, default=Publicity.PUBLISHED)
    revision = 0  # its changes are not counted
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="clarity_surveys")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    title = models.CharField(max_length=160)
    address = models.URLField(max_length=500, blank=True)
    is_open = models.BooleanField(default=True)
    # {readers|clear:yes|channel:web|quarter:2020-1|plain:2020-1: how many}: as it stands, and as of its last step.
    counts = models.JSONField(default=dict)
    told = models.JSONField(default=dict)

    objects: ClassVar[models.Manager[ClaritySurvey]]

    class Meta:
        ordering = ["title", "pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.url_of("clarity")

    def url_of(self, name: str) -> str:
        """One of its addresses; needs the jurisdiction at hand."""
        return reverse(f"consultations:{name}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def edit_link(self) -> Link:
        """The page where it is changed."""
        return Link(self.title, self.url_of("edit_clarity"))

    @property
    def urn_kind(self) -> str:
        return "clarity-survey"

    @property
    def readers(self) -> int:
        """How many ratings everybody is told of."""
        return int(self.told.get("readers", 0))

    @property
    def names_in_public(self) -> bool:
        return True
