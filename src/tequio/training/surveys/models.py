"""The questionnaire with which a workshop asks how it went."""

from __future__ import annotations

from django.db import models

from tequio.gatherings.registration.models import Registration
from tequio.questionnaires.models import Questionnaire
from tequio.training.models import Workshop


class Survey(models.Model):
    """It knows who was written to, never who answered: everybody gets the same link."""

    workshop = models.OneToOneField(Workshop, on_delete=models.PROTECT, related_name="survey")
    questionnaire = models.OneToOneField(Questionnaire, on_delete=models.PROTECT, related_name="+")
    closes_on = models.DateField()
    mailed = models.ManyToManyField(Registration, related_name="+")

    def __str__(self) -> str:
        return str(self.questionnaire)

    def get_absolute_url(self) -> str:
        return self.workshop.address("survey")
