"""What the actions of this room share."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Kind, Presence
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy

# What people write about when, where and what for.
COLUMNS = (
    "kind",
    "title",
    "on",
    "precision",
    "hours",
    "venue",
    "url",
    "accessibility",
    "purpose",
    "convener",
    "presence",
    "region",
    "on_implementation",
    "is_for_servants",
)


def lock_gathering(gathering: Gathering, revision: int | None) -> Gathering:
    """Lock a gathering and judge that nobody else saved meanwhile."""
    held = lock_row(Gathering.objects.select_related("jurisdiction", "convener"), gathering.pk)
    held.check_revision(revision)
    return held


def fill_gathering(gathering: Gathering, values: Mapping[str, Any]) -> None:
    """Give a gathering its words, tidy."""
    for name in COLUMNS:
        if name in values:
            value = values[name]
            setattr(gathering, name, tidy(value) if isinstance(value, str) else value)
    if not gathering.title:
        raise Refused("title", _("Write a title."))
    if gathering.kind not in Kind.values:
        raise Refused("kind", _("Choose what people met for."))
    if gathering.presence not in ("", *Presence.values):
        raise Refused("presence", _("Choose how people take part."))
    if gathering.convener and gathering.convener.jurisdiction_id != gathering.jurisdiction_id:
        raise Refused("convener", _("Choose an institution from this government's directory."))


def note_change(gathering: Gathering, reason: str, at: datetime, **before: str) -> None:
    """Keep the reason of a change beside the earlier ones, with what stood `before`."""
    gathering.reason = take_reason(reason)
    gathering.changes.append({"day": gathering.jurisdiction.day_of(at).isoformat(), "why": gathering.reason, **before})
