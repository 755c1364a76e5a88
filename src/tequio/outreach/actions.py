"""Writing, publishing, correcting and withdrawing the items of outreach, of whichever kind."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision
from tequio.outreach import events
from tequio.outreach.models import Item
from tequio.people.actions import Workflow


class ItemWorkflow(Workflow[Any]):
    """The life of an item; `values` are fields of its TOLD."""

    model = Item
    drafted, deleted = events.ItemDrafted, events.ItemDeleted
    published, corrected, withdrawn = events.ItemPublished, events.ItemCorrected, events.ItemWithdrawn

    def can_publish(self, actor: Actor, item: Item) -> Decision:
        """Let the installation release what was scheduled, too."""
        return YES if isinstance(actor, System) else super().can_publish(actor, item)

    def check_ready(self, item: Item, at: datetime) -> None:
        item.take_values({})


WORKFLOW = ItemWorkflow()
