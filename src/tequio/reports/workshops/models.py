"""What was typed for a workshop's report and is not published yet."""

from __future__ import annotations

from django.db import models

from tequio.training.models import Workshop


class WorkshopDraft(models.Model):
    """Only those who run the workshop see it. It goes when the report is published."""

    workshop = models.OneToOneField(Workshop, on_delete=models.CASCADE, related_name="+")
    # The fields that say something else than the site does: the others follow the door and what was published.
    typed = models.JSONField(default=dict, blank=True)
    # The report as it would be published, once somebody asked to read it: `queries.describe_preview`.
    preview = models.JSONField(default=dict, blank=True)

    def __str__(self) -> str:
        return str(self.workshop_id)
