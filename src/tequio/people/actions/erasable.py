"""The life of what may hold a wrong file or personal data: withdrawn, it is kept or erased (decision 0054)."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.event import Trace
from tequio.kit.policy import Decision, no, require
from tequio.people.actions.workflow import Workflow
from tequio.people.models import Publishable
from tequio.record.actions import audit


class ErasableWorkflow[K: Publishable](Workflow[K]):
    """The life of a kind with a column `is_kept`. Its `prepare` and `list_warnings` also know the step "erase"."""

    erased: ClassVar[type[Trace]]  # what was kept of it was erased later

    def can_return(self, item: K) -> bool:
        return bool(item.is_kept)

    def can_erase(self, actor: Actor, item: K) -> Decision:
        return self.can_keep(actor, item) if item.is_kept else no(_("Nothing of this is left to erase."))

    def offers_keeping(self, actor: Actor, item: K) -> bool:
        return self.asks_reason(actor, item)

    @transaction.atomic
    def withdraw(self, *, item: K, reason: str = "", erase: bool = True, actor: Actor, at: datetime) -> K:
        """Take it from the public and erase it. Without `erase` it is kept, if whoever withdraws it may choose."""
        was_withdrawn = self.lock(item).is_withdrawn
        item = super().withdraw(item=item, reason=reason, actor=actor, at=at)
        if was_withdrawn:
            return self.erase(item=item, actor=actor, at=at) if erase and self.can_erase(actor, item) else item
        item.is_kept = not erase and self.offers_keeping(actor, item)
        if not item.is_kept:
            self.prepare(item, "erase", actor, at)
        item.save()
        return item

    @transaction.atomic
    def erase(self, *, item: K, actor: Actor, at: datetime) -> K:
        """Erase what was kept of a withdrawn one, so that it never returns."""
        item = self.lock(item)
        require(self.can_erase(actor, item))
        item.is_kept = False
        self.prepare(item, "erase", actor, at)
        item.save()
        audit(self.build_event(self.erased, item), actor=actor, at=at)
        return item

    def _release(self, item: K, step: str, actor: Actor, at: datetime) -> K:
        item.is_kept = False
        return super()._release(item, step, actor, at)
