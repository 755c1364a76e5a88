"""What a reaction is told."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from tequio.kit.event import Event


@dataclass(frozen=True)
class Heard:
    """A fact or a trace that happened. `id` is the same each time it is told: a reaction may hear it twice."""

    id: str
    type: str
    at: datetime
    tenant: str
    subject: str
    actor: str
    data: Mapping[str, Any]


Reaction = Callable[[Heard], None]
# What a room does after which facts and traces. A class stands for all of its kind: `Fact` for every public fact.
Reactions = Mapping[type[Event], Sequence[Reaction]]


def join_reactions(*tables: Reactions) -> Reactions:
    """Sum up what several subjects do, also after one and the same fact."""
    return {event: [each for one in tables for each in one.get(event, ())] for table in tables for event in table}
