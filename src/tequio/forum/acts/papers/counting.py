"""A quorum that the floor froze, in the words of its session's seats."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from tequio.forum.floor.queries import label_every_seat
from tequio.forum.sessions.models import Session


def read_figures(frozen: Mapping[str, Any]) -> dict[str, int]:
    """Return how many seats counted, of how many, and how many were needed."""
    return {name: frozen[name] for name in ("present", "seats", "needed")}


def label_seats(session: Session) -> dict[str, str]:
    """Return what each seat was called on the day of a session, by its id and in their order."""
    return {one["id"]: one["label"] for one in session.procedure.get("seats", ())}


def name_seats(session: Session, ids: Iterable[str]) -> list[str]:
    """Name some seats, in their order."""
    wanted = set(ids)
    return [label for seat, label in label_every_seat(session).items() if seat in wanted]
