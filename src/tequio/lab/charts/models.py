"""A chart that somebody saved: its question and its kind, never its figures."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.lab.plots.vocab import Kind
from tequio.lab.questions.models import Asked
from tequio.lab.vocab import LONGEST_SUMMARY


class Chart(Asked):
    """A chart under a title, with what its makers see in it (R137)."""

    NOUN = "grafica"
    LABEL, PLURAL = _("Chart"), _("Charts")
    TOLD = ("title", "reflection", "version", "wish", "sql", "shape")
    RELATED = ("version__dataset__jurisdiction", "version__dataset__institution")
    FORKS = True

    shape = models.CharField(_("Kind of chart"), max_length=12, choices=Kind.choices, blank=True)
    reflection = models.TextField(
        _("What do you see in it?"),
        max_length=LONGEST_SUMMARY,
        blank=True,
        help_text=_("What surprised you, what these data do not tell, or what you would ask next."),
    )
