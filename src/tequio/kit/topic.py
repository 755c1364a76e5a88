"""What public facts are about, in groups few enough to choose from."""

from __future__ import annotations

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Topic(TextChoices):
    """The group in which the record's filter offers a fact; its value stands in addresses."""

    PROMISES = "promesas", _("What was promised, corrected or withdrawn")
    DATES = "fechas", _("Changes of dates")
    PROGRESS = "avances", _("Reports of progress")
    EVIDENCE = "evidencias", _("Evidence and its review")
    ASSESSMENTS = "valoraciones", _("Assessments and evaluations")
    PARTICIPATION = "participacion", _("Questions, opinions and gatherings")
    PEOPLE = "instituciones", _("Institutions and who takes part")
    RULES = "reglas", _("Rules of the site and of its record")
