"""The sums of a questionnaire, which outlive its answers."""

from __future__ import annotations

from django.db import models

from tequio.questionnaires.models import Questionnaire


class Snapshot(models.Model):
    """Exact counts, never a word that somebody wrote nor two answers together. Nobody outside reads them unrounded."""

    questionnaire = models.OneToOneField(Questionnaire, on_delete=models.CASCADE, related_name="+")
    # Of the responses that were erased.
    erased = models.JSONField(default=dict, blank=True)
    # Of the responses that the public is told of: those erased, and the others up to one instant and key.
    shown = models.JSONField(default=dict, blank=True)
    through_at = models.DateTimeField(null=True, blank=True)
    through_key = models.BigIntegerField(default=0)
    # How often responses were merged, parted or erased; and how often they had been when `shown` was counted.
    revision = models.PositiveIntegerField(default=0)
    shown_revision = models.PositiveIntegerField(default=0)

    def __str__(self) -> str:
        return f"{self.questionnaire}: {self.shown.get('responses', 0)}"
