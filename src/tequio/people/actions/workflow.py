"""The one life of all that is published: drafted, published, corrected, withdrawn, published again (decision 0054)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from copy import copy
from dataclasses import fields
from datetime import datetime
from itertools import dropwhile
from typing import Any, ClassVar

from django.conf import settings
from django.db import transaction
from django.db.models import ProtectedError
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.event import Event, Fact, Trace
from tequio.kit.policy import YES, Decision, Refused, no, require
from tequio.kit.reason import take_reason
from tequio.kit.row import find_holders
from tequio.people.models import Jurisdiction, Publishable, refuse_deletion
from tequio.people.policies import coordinates
from tequio.record.actions import audit, record
from tequio.record.queries import entries_of


class Workflow[T: Publishable]:
    """The policies and actions of one kind of `Publishable`. A kind names its events, and overrides what is its own.

    Every action locks the row, asks its policy and states one fact. Once more changes nothing.
    """

    model: type[T]
    drafted: ClassVar[type[Trace]]  # without it and the next, an action of its own publishes it at once
    deleted: ClassVar[type[Trace]]
    published: ClassVar[type[Fact]]
    corrected: ClassVar[type[Fact] | None] = None  # without it, what is public stays as it is
    withdrawn: ClassVar[type[Fact] | None] = None  # without it, what is public stays public
    restored: ClassVar[type[Fact] | None] = None  # without it, the publication is stated again, and a correction
    erases: ClassVar[bool] = False  # withdrawing erases what it said, so it cannot be published again
    cites_revision: ClassVar[bool] = False  # its text holds its revision or its reason

    # What a kind may say otherwise.

    def can_keep(self, actor: Actor, item: T) -> Decision:
        """Tell who writes, publishes, corrects and withdraws it."""
        return YES if coordinates(actor, item.jurisdiction_id) else no(_("Only the coordination can write this."))

    def lock(self, item: T) -> T:
        """Return it as it is now, and make others wait."""
        return item.lock_row()

    def fill(self, item: T, values: Mapping[str, Any], at: datetime) -> None:
        """Give it its words. Raises Refused for what it cannot say."""
        item.take_values(values)

    def hash_words(self, item: T) -> str:
        """Return the SHA-256 of the text that its facts cite."""
        return item.write_text()[1]

    def describe_facts(self, item: T) -> dict[str, Any]:
        """Return what its events hold besides `text` and `why`. Each takes its own fields, and calls a function."""
        return {"kind": item.urn_kind}

    def is_out(self, item: T) -> bool:
        """Tell whether publishing it would change nothing."""
        return item.is_public

    def check_ready(self, item: T, at: datetime) -> None:
        """Raise Refused while it cannot go out. Its page says so instead of offering the button."""

    def check_return(self, item: T, at: datetime) -> None:
        """Raise Refused while what was withdrawn cannot come back, as when another took its place."""
        self.check_ready(item, at)

    def list_warnings(self, item: T, step: str) -> Iterable[Any]:
        """Return the sentences that whoever is about to "publish", "withdraw" or "delete" it reads first."""
        return ()

    def prepare(self, item: T, step: str, actor: Actor, at: datetime) -> None:
        """Do what goes with "publish", "restore", "withdraw" or "delete": its state is the new one, not saved yet."""

    def follow(self, item: T, actor: Actor, at: datetime) -> None:
        """Do what follows from each of its public facts."""

    # Policies.

    def can_draft(self, actor: Actor, item: T) -> Decision:
        """Begin one, which knows only its place."""
        return self.can_keep(actor, item)

    def can_change(self, actor: Actor, item: T) -> Decision:
        """Change a draft, or correct what is public."""
        if item.stands and not self.corrected:
            return no(_("It is public, so it stays as it is."))
        if item.is_withdrawn and self.can_return(item):
            return no(_("This was withdrawn: first publish it again, with a reason."))
        return item.is_changeable and self.can_keep(actor, item)

    def can_delete(self, actor: Actor, item: T) -> Decision:
        """Delete a draft."""
        return item.is_deletable and self.can_keep(actor, item)

    def can_publish(self, actor: Actor, item: T) -> Decision:
        """Publish a draft."""
        return no(_("This was published already.")) if item.stands else self.can_change(actor, item)

    def can_withdraw(self, actor: Actor, item: T) -> Decision:
        """Take it from the public."""
        if not self.withdrawn:
            return no(_("It is public, so it stays as it is."))
        return item.is_withdrawable and item.is_changeable and self.can_keep(actor, item)

    def can_restore(self, actor: Actor, item: T) -> Decision:
        """Publish again what was withdrawn."""
        if not item.is_withdrawn:
            return no(_("Only what was withdrawn is published again."))
        return self.can_keep(actor, item) if self.can_return(item) else item.is_changeable

    def can_return(self, item: T) -> bool:
        """Tell whether the withdrawal of this one can be taken back."""
        return self.is_restorable

    def can_erase(self, actor: Actor, item: T) -> Decision:
        """Erase what was kept of a withdrawn one: only an `ErasableWorkflow` keeps any."""
        return no(_("It is public, so it stays as it is."))

    def offers_keeping(self, actor: Actor, item: T) -> bool:
        """Tell whether whoever withdraws it chooses between keeping it and erasing it."""
        return False

    def can_request(self, actor: Actor, item: T, step: str) -> Decision:
        """Ask the policy of "publish", "restore" or "withdraw", but forgive a second click."""
        is_done = item.is_withdrawn if step == "withdraw" else item.stands
        asked: Decision = getattr(self, f"can_{step}")(actor, item)
        return YES if is_done and self.can_keep(actor, item) else asked

    @property
    def is_restorable(self) -> bool:
        """Whether a withdrawal can be taken back."""
        return bool((self.corrected or self.restored) and self.withdrawn) and not self.erases

    def check_unused(self, item: T) -> None:
        """Raise Refused while something else belongs to it. Its page says so instead of offering to delete it."""
        if holders := find_holders(item):
            raise refuse_deletion(ProtectedError("", {one for rows in holders for one in rows[:1]}))

    def find_obstacle(self, item: T, step: str, at: datetime) -> str:
        """Return why "publish", "restore" or "delete" would be refused now whatever is typed, or nothing."""
        tried = copy(item)
        tried.move_to(item.PUBLISHED)
        try:
            if step == "delete":
                self.check_unused(item)
            else:
                (self.check_return if step == "restore" else self.check_ready)(tried, at)
        except Refused as refusal:
            return str(refusal.reason)
        return ""

    # Actions.

    @transaction.atomic
    def draft(
        self,
        *,
        jurisdiction: Jurisdiction,
        values: Mapping[str, Any],
        kind: type[T] | None = None,
        actor: Actor,
        at: datetime,
    ) -> T:
        """Write down a new item, private until it is published; `kind` is its model, if there are several."""
        item = (kind or self.model)(jurisdiction=jurisdiction)
        require(self.can_draft(actor, item))
        self.fill(item, values, at)
        require(self.can_keep(actor, item))  # nobody writes for another institution
        item.save()
        audit(self.build_event(self.drafted, item, after={"title": str(item)}), actor=actor, at=at)
        return item

    @transaction.atomic
    def change(
        self,
        *,
        item: T,
        values: Mapping[str, Any],
        reason: str = "",
        revision: int | None = None,
        actor: Actor,
        at: datetime,
    ) -> T:
        """Change it; once it is public, with a reason. Raises Refused if somebody else saved since `revision`."""
        item = self.lock(item)
        require(self.can_change(actor, item))
        before = self.hash_words(item)
        self.fill(item, values, at)
        require(self.can_keep(actor, item))
        if (text := self.hash_words(item)) == before:
            return item
        return self.save_revision(item, reason, revision, actor, at, **({} if self.cites_revision else {"text": text}))

    @transaction.atomic
    def delete(self, *, item: T, actor: Actor, at: datetime) -> None:
        """Delete what was never public. Raises Refused while something else belongs to it."""
        item = self.lock(item)
        require(self.can_delete(actor, item))
        audit(self.build_event(self.deleted, item, before={"title": str(item)}), actor=actor, at=at)
        self.prepare(item, "delete", actor, at)
        try:
            item.delete()
        except ProtectedError as held:
            raise refuse_deletion(held) from held

    @transaction.atomic
    def publish(
        self,
        *,
        item: T,
        values: Mapping[str, Any] | None = None,
        revision: int | None = None,
        actor: Actor,
        at: datetime,
    ) -> T:
        """Let everybody read a draft; `values` are only said now, such as who approved it.

        Raises Refused while it is not ready, or if it changed since `revision`.
        """
        item = self.lock(item)
        require(self.can_request(actor, item, "publish"))
        if self.is_out(item):
            return item
        item.check_revision(revision)
        if values:
            self.fill(item, values, at)
        return self._release(item, "publish", actor, at)

    @transaction.atomic
    def withdraw(self, *, item: T, reason: str = "", actor: Actor, at: datetime) -> T:
        """Take it from the public lists; its page stays, with the reason."""
        item = self.lock(item)
        require(self.can_request(actor, item, "withdraw"))
        if item.is_withdrawn or not self.withdrawn:
            return item
        item.move_to(item.WITHDRAWN, take_reason(reason) if self.asks_reason(actor, item) else "")
        self.prepare(item, "withdraw", actor, at)
        return self._record(self.withdrawn, item, actor, at)

    @transaction.atomic
    def restore(self, *, item: T, reason: str, actor: Actor, at: datetime) -> T:
        """Publish again what was withdrawn, and say why."""
        item = self.lock(item)
        require(self.can_request(actor, item, "restore"))
        if item.stands:
            return item
        told = self.explain_return(item, take_reason(reason))
        if self.restored:
            item.move_to(item.PUBLISHED, told)
            self.check_return(item, at)
            self.prepare(item, "restore", actor, at)
            return self._record(self.restored, item, actor, at)
        return self.save_revision(self._release(item, "restore", actor, at), told, None, actor, at)

    # Steps of those actions, which a kind's own actions may take, too.

    def asks_reason(self, actor: Actor, item: T) -> bool:
        """Tell whether whoever withdraws it says why. A citizen does not: nobody would review those words."""
        return True

    def explain_return(self, item: T, reason: str) -> str:
        """Return the reason that is kept of its return, which also says why it had been withdrawn."""
        with translation.override(settings.LANGUAGE_CODE):  # it is kept, and read by everybody
            said = _("It had been withdrawn (“%(why)s”) and was published again. Reason: %(reason)s")
            if not item.why_withdrawn:
                said = _("It had been withdrawn and was published again. Reason: %(reason)s")
        return said % {"why": item.why_withdrawn, "reason": reason}

    def save_revision(self, item: T, reason: str, revision: int | None, actor: Actor, at: datetime, **known: Any) -> T:
        """Save a locked item that changed, and state it: once it is public, as a correction with its reason."""
        former = item.reason
        item.count_change(reason, revision)
        if item.is_public and self.corrected:
            with translation.override(settings.LANGUAGE_CODE):
                item.reason = " ".join([item.reason, *self._describe_withdrawals(item, former + reason)])
            return self._record(self.corrected, item, actor, at, **known)
        item.save()
        audit(self.build_event(self.drafted, item, after={"title": str(item)}), actor=actor, at=at)
        return item

    def build_event[E: Event](self, kind: type[E], item: T, **more: Any) -> E:
        """Return an event about an item, with the fields that it asks for."""
        asked = {one.name for one in fields(kind)}
        known: dict[str, Any] = {"text": lambda: self.hash_words(item), "why": hash_text(item.reason)}
        known |= item.envelope | more | self.describe_facts(item)
        return kind(**{name: one() if callable(one) else one for name, one in known.items() if name in asked})

    def _describe_withdrawals(self, item: T, reasons: str) -> list[str]:
        """Say on which days it had been withdrawn, for a correction takes the place of the reason that told so."""
        # Translators: the words with which every sentence about an earlier withdrawal begins.
        if not (self.withdrawn and self.corrected and _("It had been withdrawn") in reasons):
            return []
        gone = self.withdrawn.name
        rows = entries_of(item.envelope["subject"]).filter(type__in=[gone, (self.restored or self.corrected).name])
        own = (one for one in rows if one.stated and item.urn in (one.subject, *one.stated.data.values()))
        told = dropwhile(lambda one: one.type == gone, own)  # the one that is being taken back has its own words
        days = sorted({item.jurisdiction.day_of(one.at) for one in told if one.type == gone})
        return [_("(It had been withdrawn on %(day)s.)") % {"day": write_day(one)} for one in days]

    def _release(self, item: T, step: str, actor: Actor, at: datetime) -> T:
        item.move_to(item.PUBLISHED)
        (self.check_return if step == "restore" else self.check_ready)(item, at)
        self.prepare(item, step, actor, at)
        return self._record(self.published, item, actor, at)

    def _record(self, kind: type[Fact], item: T, actor: Actor, at: datetime, **known: Any) -> T:
        item.save()
        record(self.build_event(kind, item, **known), actor=actor, at=at)
        self.follow(item, actor, at)
        return item
