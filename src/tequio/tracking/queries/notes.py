"""The notes that the entries of the record cite."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from tequio.kit.canonical import hash_text
from tequio.kit.urn import parse
from tequio.record.queries.beside import Kept
from tequio.tracking.events import DatedStatusReported, StatusReported
from tequio.tracking.models import StatusChange


def find_noted_change(entry: Any) -> StatusChange | None:
    """Return a line of history that still shows the note which the entry of a report cites."""
    stated = entry.stated if entry.type in (StatusReported.name, DatedStatusReported.name) else None
    if not (stated and stated.data["note"]):
        return None
    told = StatusChange.objects.filter(milestone__public_id=parse(stated.data["milestone"]).id).exclude(note="")
    told = told.filter(at__lt=entry.at + timedelta(seconds=1)).select_related(
        "milestone__commitment__plan__jurisdiction"
    )
    return next((one for one in told if hash_text(one.note) == stated.data["note"]), None)


def list_cited_notes(entry: Any) -> list[Kept]:
    """Return the note of an entry, while it can be erased."""
    if (change := find_noted_change(entry)) is None:
        return []
    commitment = change.milestone.commitment
    return [Kept("note", value=change.note if commitment.is_published and commitment.plan.is_published else "")]
