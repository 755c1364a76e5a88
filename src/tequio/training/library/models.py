"""What people learn with."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.files.models import File
from tequio.files.vocab import CREDIT_LENGTH, LICENCE_URL, OPEN_LICENCES, Licence
from tequio.gatherings.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.people.models import FlaggedPublishable, Jurisdiction
from tequio.training.library.vocab import MaterialKind
from tequio.training.models import Workshop


class Material(FlaggedPublishable):
    """A file or an address, with whose work it is and what others may do with it (R109)."""

    ROUTE = "training:{}_material"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="materials")
    title = models.CharField(max_length=LONGEST_TITLE)
    kind = models.CharField(max_length=12, choices=MaterialKind.choices)
    topic = models.CharField(max_length=LONGEST_TITLE, blank=True)
    credit = models.CharField(max_length=CREDIT_LENGTH)
    licence = models.CharField(max_length=20, choices=Licence.choices)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    link = models.URLField(max_length=LONGEST_LINE, blank=True)
    is_kept = models.BooleanField(default=False)  # withdrawn and not erased, so it can be published again
    workshops = models.ManyToManyField(Workshop, related_name="materials")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("training:material", args=[self.jurisdiction.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("edit" if step == "change" else step)

    @property
    def address(self) -> str:
        """Where it is read."""
        return self.file.get_absolute_url() if self.file else self.link

    @property
    def licence_url(self) -> str:
        return LICENCE_URL[Licence(self.licence)]

    @property
    def is_open(self) -> bool:
        return self.licence in OPEN_LICENCES
