"""How far each table was searched, and the rows in which something was found. What it was is never copied."""

from __future__ import annotations

from django.db import models

from tequio.kit import ids
from tequio.people.models import Jurisdiction


class Sweep(models.Model):
    """The last row of a table that was searched for personal data."""

    table = models.CharField(max_length=80, unique=True)
    last = models.PositiveBigIntegerField(default=0)

    def __str__(self) -> str:
        return f"{self.table} up to {self.last}"


class Find(models.Model):
    """A row whose words seemed to hold personal data. It waits while they are public and nobody has left them."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    table = models.CharField(max_length=80)
    row = models.PositiveBigIntegerField()
    is_left = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["table", "row"], name="contributions_find_once")]

    def __str__(self) -> str:
        return f"{self.table} {self.row}"
