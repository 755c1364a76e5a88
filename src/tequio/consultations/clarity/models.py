"""Texts whose readers say how plain they are. Ratings are only added up: no row stands for a reader."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.consultations.clarity.events import SurveyPassedOn
from tequio.kit import ids, secret
from tequio.people.models import Inheritable, Institution, Jurisdiction
from tequio.record import queries as record
from tequio.web.ways import Link


class ClaritySurvey(Inheritable):
    """The three questions about one document or site."""

    PASSED = SurveyPassedOn

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    salt = models.CharField(max_length=43, default=secret.make, editable=False)  # decides how its counts are rounded
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="clarity_surveys")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="+")
    title = models.CharField(max_length=160)
    address = models.URLField(max_length=500, blank=True)
    is_open = models.BooleanField(default=True)
    # {readers|clear:yes|channel:web|quarter:2020-1|plain:2020-1: how many}: as it stands, and as of its last step.
    counts = models.JSONField(default=dict)
    told = models.JSONField(default=dict)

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
    def urn(self) -> str:
        return record.urn("clarity-survey", self.public_id)

    @property
    def readers(self) -> int:
        """How many ratings everybody is told of."""
        return int(self.told.get("readers", 0))

    @property
    def names_in_public(self) -> bool:
        return True
