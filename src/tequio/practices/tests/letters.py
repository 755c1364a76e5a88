"""The letters that follow from a fact, without a worker."""

from __future__ import annotations

from contextlib import ExitStack
from typing import Any
from unittest.mock import patch

from tequio.kit import clock
from tequio.kit.heard import Heard
from tequio.practices.reactions import REACTIONS


def hear(event: Any, thing: Any, **data: Any) -> Any:
    """Return the address of each letter, in order, with what its template is told."""
    sent = []
    with ExitStack() as stack:
        for subject in ("applications", "rulings", "scoring"):
            stack.enter_context(patch(f"tequio.practices.{subject}.reactions.write_letter", dict))
            stack.enter_context(patch(f"tequio.practices.{subject}.reactions.queue_letter", sent.append))
        for react in REACTIONS[event]:
            react(Heard("1", event.name, clock.now(), "", thing.urn, "", data))
    return sorted(((one["to"], one["context"]) for one in sent), key=lambda one: one[0])
