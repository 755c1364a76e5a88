"""What people say on social networks, for a room that is a stranger to the one that reads them (R158)."""

from __future__ import annotations

from dataclasses import dataclass

from tequio.kit.bounds import Bounds, bound_floor
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST


@dataclass(frozen=True)
class HeardTopic:
    """A topic as an office named it, never in somebody's own words; its messages, and the public page that says so."""

    name: str
    messages: int
    url: str

    @property
    def people(self) -> Bounds:
        """What its count stands for, which is rounded down."""
        return bound_floor(self.messages, LEAST)


# The topics of a place, by its key, exactly as a public page counts them: no small count.
heard_topics: Slot[[int], list[HeardTopic]] = Slot("kit.heard_topics")
