"""The words of evaluations."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class EvaluationState(models.TextChoices):
    """How far an evaluation by several sectors is (R050)."""

    DRAFT = "draft", _("Draft")
    OPEN = "open", _("Open to its evaluators")
    PUBLISHED = "published", pgettext_lazy("evaluation", "Published")
    WITHDRAWN = "withdrawn", _("Evaluation withdrawn")
