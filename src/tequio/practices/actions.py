"""Every change of calls."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.practices import events, exports, policies, queries
from tequio.practices.models import Call
from tequio.practices.vocab import RULES, WORDS, CallState
from tequio.record.actions import record


class CallWorkflow(Workflow[Call]):
    """The life of a call. Publishing fixes its term and its rules; from then on it is cancelled, not withdrawn."""

    model = Call
    drafted, deleted = events.CallDrafted, events.CallDeleted
    published, corrected = events.CallPublished, events.CallCorrected
    cites_revision = True

    def can_keep(self, actor: Actor, item: Call) -> Decision:
        return policies.can_run_call(actor, item)

    def can_draft(self, actor: Actor, item: Call) -> Decision:
        return policies.can_draft_calls(actor, item.jurisdiction)

    def can_change(self, actor: Actor, item: Call) -> Decision:
        return policies.can_change_call(actor, item)

    def lock(self, item: Call) -> Call:
        return queries.lock_call(item)

    def fill(self, item: Call, values: Mapping[str, Any], at: datetime) -> None:
        """Take its convener, and of vocab.WORDS and vocab.RULES all that is not to stay as it is."""
        _fill_call(item, values)
        item.changed_at = at

    def hash_words(self, item: Call) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Call) -> dict[str, Any]:
        term = {name: item.on_its_clock(getattr(item, name)).isoformat() for name in ("opens_at", "closes_at")}
        rules = encode_document(queries.write_rules(item))[1]
        return term | {"time_zone": item.time_zone, "is_extensible": item.is_extensible, "rules": rules}

    def check_ready(self, item: Call, at: datetime) -> None:
        if item.closes_at <= at:
            raise Refused(None, _("The closing date has passed: change it before you publish."))

    def list_warnings(self, item: Call, step: str) -> Iterable[Any]:
        if step == "publish":
            yield from (": ".join(one) for one in exports.list_dates(item)[:2])
            yield _("Once it is public, its deadline, limits and requirements cannot be changed.")

    def prepare(self, item: Call, step: str, actor: Actor, at: datetime) -> None:
        item.revision, item.changed_at = item.revision + 1, at

    def save_revision(
        self, item: Call, reason: str, revision: int | None, actor: Actor, at: datetime, **known: Any
    ) -> Call:
        item.check_revision(revision)
        if item.is_public:
            _note_change(item, "corrected", reason, at)
        return super().save_revision(item, reason, revision, actor, at, **known)


WORKFLOW = CallWorkflow()


@transaction.atomic
def change_call(
    *, call: Call, values: Mapping[str, Any], reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> Call:
    """Change a draft, or correct the words of a public call. Only the coordination names another convener."""
    call = WORKFLOW.lock(call)
    if values.get("convener", call.convener) != call.convener:
        require(policies.can_change_call(actor, call) and WORKFLOW.can_draft(actor, call))
    return WORKFLOW.change(item=call, values=values, reason=reason, revision=revision, actor=actor, at=at)


@transaction.atomic
def extend_call(
    *, call: Call, closes_at: datetime, results_by: date | None = None, reason: str, actor: Actor, at: datetime
) -> Call:
    """Let a call that allowed it close later, with a reason that is published."""
    call = queries.lock_call(call)
    require(policies.can_extend_call(actor, call, at))
    closes_at = call.on_its_clock(closes_at).replace(microsecond=0)
    if closes_at <= call.closes_at:
        raise Refused("closes_at", _("With an extension, it must close later than %(when)s.") % {"when": call.closing})
    _note_change(call, "extended", reason, at)
    call.closes_at, call.results_by = closes_at, results_by or call.results_by
    _check_calendar(call)
    fact = events.CallExtended(**call.envelope, closes_at=closes_at.isoformat(), text=_save_call(call, at))
    record(fact, actor=actor, at=at)
    return call


@transaction.atomic
def cancel_call(*, call: Call, reason: str, actor: Actor, at: datetime) -> Call:
    """End a public call without results; its page stays, with the reason."""
    call = queries.lock_call(call)
    require(policies.can_cancel_call(actor, call, at))
    _note_change(call, "cancelled", reason, at)
    call.state = CallState.CANCELLED
    record(events.CallCancelled(**call.envelope, text=_save_call(call, at)), actor=actor, at=at)
    return call


@transaction.atomic
def restore_call(*, call: Call, reason: str, actor: Actor, at: datetime) -> Call:
    """Take a cancellation back: it is published again with its term and its rules, and its page keeps both reasons."""
    call = queries.lock_call(call)
    require(policies.can_restore_call(actor, call, at))
    _note_change(call, "restored", reason, at)
    call.state, call.cancelled_at = CallState.PUBLISHED, None
    record(WORKFLOW.build_event(events.CallPublished, call, text=_save_call(call, at)), actor=actor, at=at)
    return call


def _save_call(call: Call, at: datetime) -> str:
    """Save its next revision, and return the hash of its text."""
    call.revision, call.changed_at = call.revision + 1, at
    call.save()
    return queries.write_text(call)[1]


def _note_change(call: Call, kind: str, reason: str, at: datetime) -> None:
    day, closes_at = call.on_its_clock(at).date().isoformat(), call.on_its_clock(call.closes_at).isoformat()
    call.changes.append({"kind": kind, "on": day, "reason": take_reason(reason), "closes_at": closes_at})


def _fill_call(call: Call, values: Mapping[str, Any]) -> None:
    for name in values.keys() & {"convener", *WORDS, *RULES}:
        value = tidy(values[name]) if isinstance(values[name], str) else values[name]
        if call.is_public and name not in WORDS and value != getattr(call, name):
            raise Refused(None, _("The deadline, the limits and the requirements are published and cannot be changed."))
        setattr(call, name, value.replace(microsecond=0) if isinstance(value, datetime) else value)
    if not call.is_public:
        call.time_zone = call.jurisdiction.time_zone
    if call.convener.jurisdiction_id != call.jurisdiction_id or not call.convener.current.is_listed:
        raise Refused("convener", _("Choose an institution from this government's directory."))
    for name in ("title", "objective", "bases", "contact"):
        if not getattr(call, name):
            raise Refused(name, _("Write something here."))
    if call.guide_title and not call.guide_url:
        raise Refused("guide_url", _("Say where it can be seen."))
    _check_calendar(call)


def _check_calendar(call: Call) -> None:
    if call.closes_at <= call.opens_at:
        raise Refused("closes_at", _("The call must close after it opens."))
    if call.results_by < call.on_its_clock(call.closes_at).date():
        raise Refused("results_by", _("The results must come after the closing."))
    if call.jury_by and call.jury_by > call.results_by:
        raise Refused("jury_by", _("The jury must be named before the results."))
    if call.ceremony_on and call.ceremony_on < call.on_its_clock(call.closes_at).date():
        raise Refused("ceremony_on", _("The ceremony must be after the closing: correct its date."))
    if call.began_from and call.began_until and call.began_until < call.began_from:
        raise Refused("began_until", _("This day is before the first one of the period."))
