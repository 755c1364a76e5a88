"""What three rooms that are strangers know of a practice of proactive transparency: pledges, guides and the bank."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.slot import Slot


class Progress(models.TextChoices):
    """C14: how a practice stands. There is no fourth word."""

    PENDING = "pending", _("Pending")
    STARTED = "in-progress", _("In progress")
    PUBLISHED = "published", pgettext_lazy("practice", "Published")


@dataclass(frozen=True)
class GuideExercise:
    """An exercise in the newest public draft of a guide. Its `urn` outlives every draft."""

    urn: str
    guide: str
    text: str
    url: str


# The exercises of the guides of some places, by their keys.
guide_exercises: Slot[[Collection[int]], list[GuideExercise]] = Slot("kit.guide_exercises")
# The practices of public pledges. Each has a lasting `key`, `title`, `progress`, `url`, its `pledge` with a page,
# and the key of its institution (`body`).
pledged_practices: Slot[[], models.QuerySet[Any]] = Slot("kit.pledged_practices")
