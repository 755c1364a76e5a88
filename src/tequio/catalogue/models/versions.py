"""Versions: rows that never change, their columns, and their files."""

from __future__ import annotations

from django.db import models
from django.urls import reverse

from tequio.catalogue.models.datasets import Dataset
from tequio.catalogue.vocab import LONGEST_LINE, Role, Shape, Standing
from tequio.files.models import Blob
from tequio.kit import ids
from tequio.people.models import Institution
from tequio.record import queries as record


class Version(models.Model):
    """The rows of a dataset at one time. There is none of a file that holds personal data nobody decided about."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    dataset = models.ForeignKey(Dataset, on_delete=models.PROTECT, related_name="versions")
    # From 1, given when it is published.
    number = models.PositiveIntegerField(null=True, blank=True)
    standing = models.CharField(max_length=10, choices=Standing.choices, default=Standing.DRAFT, db_index=True)
    # Of its Parquet, and of the file that was delivered.
    sha256 = models.CharField(max_length=64, db_index=True)
    source_sha256 = models.CharField(max_length=64)
    rows = models.BigIntegerField()
    # As tables/store/preparing.py tells them. Neither holds a cell.
    quality = models.JSONField(default=dict, blank=True)
    changes = models.JSONField(default=dict, blank=True)
    # Whether its text holds these two and the summaries of its columns. The texts of earlier releases did not.
    cites_measures = models.BooleanField(default=False)
    # What is new in it, in its institution's words; why it was corrected, withdrawn or erased. Both are public.
    note = models.TextField(blank=True)
    reason = models.TextField(blank=True)
    created_at = models.DateTimeField()
    published_at = models.DateTimeField(null=True, blank=True)
    # Who published it, once its dataset has passed to a successor.
    publisher = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-number", "-pk"]
        constraints = [models.UniqueConstraint(fields=["dataset", "number"], name="catalogue_version_numbered_once")]

    def __str__(self) -> str:
        return f"{self.dataset}, v{self.number}" if self.number else str(self.dataset)

    def get_absolute_url(self) -> str:
        """An address that never changes; only a version that was published has one."""
        return reverse("catalogue:version", args=self.address)

    @property
    def address(self) -> tuple[str, str, int | None]:
        """The arguments of every address below its own."""
        return self.dataset.jurisdiction.slug, self.dataset.public_id, self.number

    @property
    def urn(self) -> str:
        return record.urn("dataset-version", self.public_id)

    @property
    def author(self) -> Institution:
        """Whom a citation credits."""
        return self.publisher or self.dataset.institution

    @property
    def is_public(self) -> bool:
        return self.standing != Standing.DRAFT


class Column(models.Model):
    """A column of a version: all that its dictionary, Table Schema, CSVW and Croissant say comes from here."""

    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="columns")
    position = models.PositiveSmallIntegerField()
    name = models.TextField()
    # tables.kinds.reading.Kind, and the type that it has in Parquet, as DuckDB calls it.
    kind = models.CharField(max_length=12)
    type = models.CharField(max_length=40)
    title = models.CharField(max_length=LONGEST_LINE, blank=True)
    description = models.TextField(blank=True)
    unit = models.CharField(max_length=80, blank=True)
    role = models.CharField(max_length=20, choices=Role.choices, blank=True)
    # As tables/store/summary.py tells it. It holds cells, so it is erased with them.
    summary = models.JSONField(default=dict, blank=True)

    class Meta:
        ordering = ["position"]
        constraints = [models.UniqueConstraint(fields=["version", "position"], name="catalogue_column_placed_once")]

    def __str__(self) -> str:
        return self.title or self.name


class Distribution(models.Model):
    """A stored file of a version. Its hash and size stay when its bytes are erased."""

    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="distributions")
    shape = models.CharField(max_length=16, choices=Shape.choices)
    sha256 = models.CharField(max_length=64, db_index=True)
    size = models.BigIntegerField()
    blob = models.ForeignKey(Blob, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["version", "shape"], name="catalogue_distribution_once")]

    def __str__(self) -> str:
        return f"{self.sha256}.{self.shape}"
