"""That a body approved something of another room: the page of the thing says so, and leads to the agreement."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from tequio.kit.part import keep_used
from tequio.kit.slot import Slot


@dataclass(frozen=True)
class Approval:
    """An agreement that approved a thing. `cite` names it as an act would; `sentence` is what a page says of it."""

    cite: str
    sentence: str
    url: str
    on: date


# Filled by the room that keeps sessions: the agreements that approved the thing of a urn, the newest first.
approvals: Slot[[str], list[Approval]] = Slot("kit.approvals")


def find_approval(urn: str) -> Approval | None:
    """Return the last approval of a thing, if its place keeps sessions and one of them gave it."""
    return next(iter(keep_used(one for answer in approvals.ask(urn) for one in answer)), None)
