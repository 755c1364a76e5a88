"""Something that an office owes, and by when: the desk gathers these from every room."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any


@dataclass(frozen=True)
class Duty:
    """One line of "what I owe".

    `uid` names the duty for ever (a urn and a verb: calendars keep it), `kind` is a short word of the room that groups
    the lines, `what` is a sentence in the reader's language and `about` the thing that it belongs to. `due` is the last
    day in time; None where nothing sets one. `step` is the verb of its button, `is_awaited` that somebody waits for it.
    """

    uid: str
    kind: str
    what: Any
    url: str
    due: date | None = None
    about: Any = ""
    step: Any = ""
    is_awaited: bool = False
    is_late_unreported: bool = False  # a step whose last day passed without a report

    def is_late(self, on: date) -> bool:
        """Tell whether its last day has passed."""
        return self.due is not None and self.due < on


def sort_duties(duties: Iterable[Duty]) -> list[Duty]:
    """Put the first to end first."""
    return sorted(duties, key=lambda one: (one.due or date.max, str(one.about), str(one.what)))
