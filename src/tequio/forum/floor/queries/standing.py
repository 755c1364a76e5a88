"""What the notes of a session say now, in the form in which its facts and its act froze it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.db.models import Prefetch

from tequio.forum.floor.models import Step
from tequio.forum.floor.vocab import StepKind


def prefetch_notes(way: str = "log") -> Prefetch[Any]:
    """Give each session its `notes`: the steps that are not struck out."""
    steps = Step.objects.filter(is_struck=False).select_related("attendee__holder__seat", "vote", "agreement")
    return Prefetch(way, steps, to_attr="notes")


def describe_quorum(notes: Sequence[Step]) -> dict[str, int] | None:
    """Return the count of the roll call; `attended` is how many of those seats the list of attendance has."""
    if not (frozen := _find_roll_call(notes)):
        return None
    counts = {name: frozen[name] for name in ("present", "seats", "needed")}
    return counts | {"attended": len(_find_counted(notes))}


def describe_attendance(notes: Sequence[Step]) -> list[dict[str, Any]]:
    """Return for which seat and as what each attendee came, and whether they made the quorum."""
    came = dict.fromkeys(one.attendee for one in notes if one.kind == StepKind.ARRIVAL and one.attendee)
    counted = _find_counted(notes)
    told = ("seat", "capacity", "title", "institution")
    return [{name: getattr(one, name) for name in told} | {"made_quorum": one.key in counted} for one in came]


def _find_roll_call(notes: Sequence[Step]) -> dict[str, Any]:
    return next((one.frozen for one in notes if one.kind in (StepKind.OPENING, StepKind.NOT_HELD)), {})


def _find_counted(notes: Sequence[Step]) -> set[str]:
    """Return the keys of those who made the quorum, as far as the notes still say that each filled that seat."""
    frozen = _find_roll_call(notes)
    accredited = {one.holder_id for one in notes if one.kind == StepKind.ACCREDITATION}
    filled = {
        (who.holder.seat.public_id, who.key)
        for one in notes
        if one.kind == StepKind.ARRIVAL and (who := one.attendee) and who.holder
        if one.is_accredited or who.holder_id in accredited
    }
    return {key for seat, key in filled if seat in frozen.get("counted", ()) and frozen["by"].get(seat) == key}
