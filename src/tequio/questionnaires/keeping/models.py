"""That coordination was warned of a purge."""

from __future__ import annotations

from datetime import date, timedelta

from django.db import models

from tequio.questionnaires.models import Questionnaire


class PurgeNotice(models.Model):
    """Nothing of a questionnaire is erased without one, nor before its day."""

    questionnaire = models.OneToOneField(Questionnaire, on_delete=models.CASCADE, related_name="+")
    # The retention that it warns of: another one needs another warning.
    days = models.PositiveIntegerField()
    starts_on = models.DateField()

    def __str__(self) -> str:
        return f"{self.questionnaire} {self.starts_on}"

    @property
    def last_day(self) -> date:
        """The last day on which all is still there."""
        return self.starts_on - timedelta(days=1)
