"""Datasets: what is said of a table, whichever its version."""

from __future__ import annotations

from typing import ClassVar

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.vocab import DEFAULT_MOST_MB, LONGEST_LINE, BySex, Frequency, Theme
from tequio.files.vocab import LICENCE_URL, OPEN_LICENCES, Licence
from tequio.kit import ids
from tequio.kit.route import address_of, make_slug
from tequio.people.models import Institution, Jurisdiction, Publishable
from tequio.people.vocab import PriorityGroup


class Rules(models.Model):
    """What a place decides about its catalogue; where there is no row, the defaults hold."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    most_mb = models.PositiveIntegerField(_("largest file, in megabytes"), default=DEFAULT_MOST_MB)

    class Meta:
        verbose_name_plural = "rules"

    def __str__(self) -> str:
        return f"datasets of up to {self.most_mb} MB"


class Series(models.Model):
    """Datasets that tell the same of different periods or places."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="dataset_series")
    title = models.CharField(_("title"), max_length=LONGEST_LINE)

    class Meta:
        ordering = ["title", "pk"]
        verbose_name_plural = "series"

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return address_of("catalogue:series", self.jurisdiction.slug, self.public_id)


class Dataset(Publishable):
    """A table that an institution opens (R120). It is public from its first published version on."""

    NOUN, ROUTE = "datos", "catalogue:{}"

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="datasets")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, related_name="datasets")
    series = models.ForeignKey(Series, on_delete=models.PROTECT, null=True, blank=True, related_name="datasets")
    title = models.CharField(_("title"), max_length=LONGEST_LINE)
    description = models.TextField(_("description"), blank=True)
    theme = models.CharField(_("topic"), max_length=4, choices=Theme.choices, default=Theme.GOVERNMENT)
    keywords = models.JSONField(default=list, blank=True)
    licence = models.CharField(_("licence"), max_length=20, choices=Licence.choices, default=Licence.CC_BY)
    frequency = models.CharField(max_length=10, choices=Frequency.choices, default=Frequency.YEARLY)
    # The days and the territory that it tells of.
    covers_from = models.DateField(null=True, blank=True)
    covers_to = models.DateField(null=True, blank=True)
    territory = models.CharField(max_length=LONGEST_LINE, blank=True)
    # The unit that answers for it, never a person.
    unit = models.CharField(max_length=LONGEST_LINE, blank=True)
    # Where its figures come from, and whose they are.
    source = models.TextField(blank=True)
    by_sex = models.CharField(max_length=13, choices=BySex.choices, blank=True)
    # If it is not disaggregated: what is to be done about it.
    sex_plan = models.TextField(blank=True)
    # C01, C02: whether it was made with a gender perspective, and the priority groups that it tells of, by their codes.
    has_gender_focus = models.BooleanField(default=False)
    groups = models.JSONField(default=list, blank=True)
    # The newest version that stands published, when that was, and the last day for the next one.
    current = models.ForeignKey("catalogue.Version", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    updated_at = models.DateTimeField(null=True, blank=True)
    due_on = models.DateField(null=True, blank=True)
    created_at = models.DateTimeField()

    objects: ClassVar[models.Manager[Dataset]] = models.Manager()

    class Meta:
        ordering = ["-updated_at", "-pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return address_of("catalogue:dataset", self.jurisdiction.slug, self.public_id, self.slug)

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "datos"

    @property
    def is_open(self) -> bool:
        """Whether its licence is open (C07): one that forbids commercial use is not."""
        return Licence(self.licence) in OPEN_LICENCES

    @property
    def group_names(self) -> list[str]:
        """The groups that it tells of, in words."""
        return [str(one.label) for one in PriorityGroup if one in self.groups]

    @property
    def licence_url(self) -> str:
        return LICENCE_URL[Licence(self.licence)]
