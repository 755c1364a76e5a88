"""What a gathering is part of, and what comes of it: commitments and documents."""

from __future__ import annotations

from django.db import models
from django.db.models import Q

from tequio.consultations.models import Consultation
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.models import Table
from tequio.kit import ids
from tequio.plans.models import Commitment


class Origin(models.Model):
    """A commitment or an axis comes from a public gathering, or from one of its public tables (R053, R054)."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    commitment = models.ForeignKey(Commitment, on_delete=models.CASCADE, related_name="gathering_origins")
    gathering = models.ForeignKey(Gathering, on_delete=models.PROTECT, related_name="+")
    table = models.ForeignKey(Table, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["commitment", "table"], name="consultations_table_once"),
            models.UniqueConstraint(
                fields=["commitment", "gathering"], condition=Q(table=None), name="consultations_gathering_once"
            ),
        ]

    def __str__(self) -> str:
        return str(self.table or self.gathering)


class Belonging(models.Model):
    """A gathering is one of the ways to take part in a consultation."""

    gathering = models.OneToOneField(Gathering, on_delete=models.CASCADE, related_name="belonging")
    consultation = models.ForeignKey(Consultation, on_delete=models.CASCADE, related_name="+")

    def __str__(self) -> str:
        return str(self.gathering)


class Consolidation(models.Model):
    """A document was begun with the tables of a gathering (R055). It stands in a room above: this is its public id."""

    gathering = models.ForeignKey(Gathering, on_delete=models.CASCADE, related_name="+")
    document = models.CharField(max_length=10, unique=True)

    def __str__(self) -> str:
        return self.document
