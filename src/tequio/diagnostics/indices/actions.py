"""Writing and correcting indices, their editions, and panoramas. What is public changes only with its reason."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.actions._stating import _take_words
from tequio.diagnostics.actions.briefs import BRIEF_WORKFLOW, _is_unchanged, _lock_brief, _save_brief
from tequio.diagnostics.indices.difference import Edition, compare_editions
from tequio.diagnostics.indices.imports import fits_scale, read_values
from tequio.diagnostics.indices.models import Index, Panorama
from tequio.diagnostics.indices.vocab import MOST_EDITIONS
from tequio.diagnostics.indices.words import find_ceiling, read_qualified, split_qualified
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold, tidy
from tequio.tables.mexico.inegi import BY_KEY


@transaction.atomic
def save_index(
    *,
    brief: Index,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Index:
    """Write down an index, or change what it is. Raises Refused for a scale that its values do not fit."""
    index = _lock_brief(brief, revision)
    require(BRIEF_WORKFLOW.can_change(actor, index))
    _take_words(index, values, needed=(), more=Index.TYPED)
    if _is_unchanged(index):
        return index
    for edition in index.editions:
        last = find_ceiling(edition["universe"])
        if not all(fits_scale(Decimal(one["value"]), index.scale, last) for one in edition["values"]):
            raise Refused("scale", _("The values of “%(name)s” do not fit this scale.") % {"name": edition["name"]})
    return _save_brief(_compare_anew(index), reason, actor=actor, at=at)


@transaction.atomic
def save_edition(
    *,
    brief: Index,
    number: int = 0,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Index:
    """Add an edition with its `pasted` values, or write anew that of a number, counted from 1.

    It goes to its `position`, or last; then those that state their year are put in its order.
    """
    index = _lock_brief(brief, revision)
    require(BRIEF_WORKFLOW.can_change(actor, index))
    edition, editions = _read_edition(index, values), _leave_out(index, number)
    if len(editions) >= MOST_EDITIONS:
        raise Refused(None, _("An index takes at most %(n)s editions.") % {"n": MOST_EDITIONS})
    if fold(edition["name"]) in {fold(one["name"]) for one in editions}:
        raise Refused("name", _("This index has an edition of that name already."))
    editions.insert((values.get("position") or number or MOST_EDITIONS) - 1, edition)
    dated = iter(sorted((one for one in editions if one["year"]), key=lambda one: one["year"]))
    index.editions = [next(dated) if one["year"] else one for one in editions]
    if _is_unchanged(index):
        return index
    return _save_brief(_compare_anew(index), reason, actor=actor, at=at)


@transaction.atomic
def remove_edition(
    *, brief: Index, number: int, reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> Index:
    """Remove an edition with its values."""
    index = _lock_brief(brief, revision)
    require(BRIEF_WORKFLOW.can_change(actor, index))
    index.editions = _leave_out(index, number)
    return _save_brief(_compare_anew(index), reason, actor=actor, at=at)


@transaction.atomic
def save_panorama(
    *,
    brief: Panorama,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Panorama:
    """Write down a panorama, or change it. Raises Refused where its states are more than the country has."""
    panorama = _lock_brief(brief, revision)
    require(BRIEF_WORKFLOW.can_change(actor, panorama))
    _take_words(panorama, values, needed=(), more=Panorama.TYPED)
    for name in Panorama.COUNTS:
        setattr(panorama, name, read_qualified(getattr(panorama, name), name))
    panorama.absent = [key for key in BY_KEY if key in panorama.absent]
    if split_qualified(panorama.adopting or "0")[1] > len(BY_KEY) or len(panorama.absent) > find_ceiling(
        panorama.remaining
    ):
        raise Refused("adopting", _("The states that take part and those that do not add up to more than 32."))
    if _is_unchanged(panorama):
        return panorama
    return _save_brief(panorama, reason, actor=actor, at=at)


def _leave_out(index: Index, number: int) -> list[Edition]:
    if number > len(index.editions):
        raise Refused(None, _("Somebody removed it meanwhile."))
    return [one for place, one in enumerate(index.editions, start=1) if place != number]


def _read_edition(index: Index, values: Mapping[str, Any]) -> Edition:
    edition: Edition = {
        name: tidy(values.get(name, "")) for name in ("name", "universe_of", "method", "note", "source", "source_url")
    }
    for name in ("name", "source"):
        if not edition[name]:
            raise Refused(name, _("Write something here."))
    universe = read_qualified(values.get("universe", ""), "universe")
    measured = read_values(values.get("pasted", ""), index.scale, find_ceiling(universe))
    return edition | {"year": values.get("year"), "universe": universe, "values": measured}


def _compare_anew(index: Index) -> Index:
    with translation.override(settings.LANGUAGE_CODE):
        index.comparisons = compare_editions(index.scale, index.editions)
    return index
