"""When, where and what for: drafted, announced, changed, cancelled."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import events, policies, queries
from tequio.gatherings.actions._writing import fill_gathering, lock_gathering, note_change
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Presence, State
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.row import find_holders
from tequio.people.actions import Workflow
from tequio.record.actions import audit


class GatheringWorkflow(Workflow[Gathering]):
    """The life of a gathering: publishing announces it, and withdrawing cancels it. Its report makes it public, too."""

    model = Gathering
    drafted, deleted = events.GatheringDrafted, events.GatheringDeleted
    published, corrected = events.GatheringAnnounced, events.GatheringCorrected
    withdrawn, restored = events.GatheringCancelled, events.GatheringRestored

    def can_keep(self, actor: Actor, item: Gathering) -> Decision:
        return policies.can_manage_gatherings(actor, item.jurisdiction_id)

    def can_change(self, actor: Actor, item: Gathering) -> Decision:
        return policies.can_edit_gathering(actor, item)

    def lock(self, item: Gathering) -> Gathering:
        return lock_gathering(item, None)

    def fill(self, item: Gathering, values: Mapping[str, Any], at: datetime) -> None:
        if not values.get("on", item.on):
            raise Refused("on", _("Write the day, or the month."))
        if item.pk and values.get("kind", item.kind) != item.kind and queries.host_of(item):
            raise Refused("kind", _("It has the programme of a workshop, so its kind stays."))
        fill_gathering(item, values)
        item.changed_at = item.changed_at or at

    def hash_words(self, item: Gathering) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Gathering) -> dict[str, Any]:
        return {"kind": item.kind, "on": item.on, "after": {"title": item.title, "on": item.on.isoformat()}}

    def check_ready(self, item: Gathering, at: datetime) -> None:
        _check_place(item)

    def check_return(self, item: Gathering, at: datetime) -> None:
        """Let it come back as it was announced: only then can it be changed."""

    def check_unused(self, item: Gathering) -> None:
        if find_holders(item):
            why = _("It is noted as a session about a commitment: take that back on the commitment’s page first.")
            raise Refused(None, why)

    def prepare(self, item: Gathering, step: str, actor: Actor, at: datetime) -> None:
        item.changed_at = at
        if step == "delete":
            self.check_unused(item)

    @transaction.atomic
    def change(
        self,
        *,
        item: Gathering,
        values: Mapping[str, Any],
        reason: str = "",
        revision: int | None = None,
        before: dict[str, Any] | None = None,
        actor: Actor,
        at: datetime,
    ) -> Gathering:
        """Change when, where or what for; its page keeps each reason, and the day that it had.

        A host that has just changed its annex gives the text as it was `before`.
        """
        item = lock_gathering(item, revision)
        require(self.can_change(actor, item))
        before = before or queries.gathering_document(item)
        self.fill(item, values, at)
        if (after := queries.gathering_document(item)) == before:
            return item
        if item.is_reported and item.on > item.jurisdiction.day_of(at):
            raise Refused("on", _("An event with a report has already taken place: its date cannot be in the future."))
        if item.state == State.ANNOUNCED:
            _check_place(item)
        item.changed_at = at
        item.lessons.update(said_on=item.on)
        item.revision += 1
        if item.is_public:
            has_moved = (before["on"], before["precision"]) != (after["on"], after["precision"])
            was = {"was": before["on"], "precision": before["precision"]} if has_moved else {}
            note_change(item, reason, at, **was)
            return self._record(self.corrected, item, actor, at)
        item.save()
        audit(events.GatheringDrafted(**item.envelope, before=before, after=after), actor=actor, at=at)
        return item

    @transaction.atomic
    def restore(self, *, item: Gathering, reason: str, actor: Actor, at: datetime) -> Gathering:
        """Take back a cancellation, in one fact: people get one mail. Its page goes on saying that it was cancelled."""
        item = self.lock(item)
        require(self.can_request(actor, item, "restore"))
        if item.stands:
            return item
        note_change(item, reason, at, cancelled_for=item.reason)
        item.state, item.changed_at = State.ANNOUNCED, at
        item.revision += 2  # calendars counted the cancellation as one
        return self._record(self.restored, item, actor, at)


WORKFLOW = GatheringWorkflow()


def _check_place(gathering: Gathering) -> None:
    if not (gathering.venue or gathering.url):
        raise Refused("venue", _("Say where it is, or give the link for taking part remotely."))
    if gathering.presence in (Presence.REMOTE, Presence.BOTH) and not gathering.url:
        raise Refused("url", _("Give the link for taking part remotely."))
    if gathering.presence in (Presence.IN_PERSON, Presence.BOTH) and not gathering.venue:
        raise Refused("venue", _("Say where people take part in person."))
