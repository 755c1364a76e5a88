"""A succession in public: announced, in effect, called off, corrected."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files.actions import forget_file
from tequio.files.queries import examine_first
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, require
from tequio.notices.actions import pass_followers
from tequio.people import actions as people
from tequio.people.actions import Workflow
from tequio.people.models import Institution
from tequio.people.queries import answering_today
from tequio.record.actions import audit, record
from tequio.record.queries import newest_number
from tequio.succession import events, policies, queries
from tequio.succession.actions._checking import _check_line, _cite_decree, _lock_succession
from tequio.succession.holdings import Lot, find_lots
from tequio.succession.holdings.kind import Passing
from tequio.succession.models import Passed, Succession
from tequio.succession.vocab import SuccessionState


class SuccessionWorkflow(Workflow[Succession]):
    """The life of a succession: publishing announces it, and withdrawing calls it off. Its day ends both."""

    model = Succession
    drafted, deleted = events.SuccessionDrafted, events.SuccessionDeleted
    published, corrected, withdrawn = events.SuccessionAnnounced, events.CitationCorrected, events.SuccessionCalledOff
    is_restorable = False  # its institution may have another by then

    def can_keep(self, actor: Actor, item: Succession) -> Decision:
        return policies.can_keep_successions(actor, item.jurisdiction)

    def can_publish(self, actor: Actor, item: Succession) -> Decision:
        return policies.can_change_draft(actor, item) and policies.can_end_institution(actor, item.institution)

    def can_withdraw(self, actor: Actor, item: Succession) -> Decision:
        return policies.can_call_off(actor, item)

    def lock(self, item: Succession) -> Succession:
        return _lock_succession(item)

    def hash_words(self, item: Succession) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Succession) -> dict[str, Any]:
        proofs = (item.decree_file.ref,) if item.decree_file and not item.is_withdrawn else ()
        sides = {"institution": item.institution.urn, "successor": item.successor.urn}
        return sides | {"ends_on": item.ends_on, "evidence": proofs}

    def check_ready(self, item: Succession, at: datetime) -> None:
        _check_line(item, item.successors, item.jurisdiction.day_of(at))

    def prepare(self, item: Succession, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish":
            _list_successors(item, actor, at)
        elif step == "withdraw":
            item.choices = {}
        elif step == "delete" and (file := item.decree_file):
            item.decree_file = None
            item.save()
            forget_file(file=file, tenant=item.jurisdiction.urn, actor=SYSTEM, at=at)

    @transaction.atomic
    def publish(self, *, item: Succession, seen: str = "", actor: Actor, at: datetime) -> Succession:  # type: ignore[override]
        """Make it public: it takes effect now if its day has come, and is announced otherwise.

        Raises Refused if the draft is no longer the one whose fingerprint was `seen`, or its institutions have changed.
        """
        item = self.lock(item)
        require(self.can_request(actor, item, "publish"))
        if item.is_public:
            return item
        if seen and seen != queries.fingerprint_draft(item):
            raise Refused(None, _("Somebody changed this succession meanwhile. Read it again before you confirm."))
        if item.ends_on > item.jurisdiction.day_of(at):
            return self._release(item, "publish", actor, at)
        self.check_ready(item, at)
        _take_effect(item, actor, at)
        return item


WORKFLOW = SuccessionWorkflow()


@transaction.atomic
def enact_succession(*, succession: Succession, actor: Actor, at: datetime) -> Succession:
    """Let an announced succession take effect, once its day has begun in its place."""
    succession = _lock_succession(succession)
    require(policies.can_keep_successions(actor, succession.jurisdiction))
    if succession.state != SuccessionState.ANNOUNCED or succession.ends_on > succession.jurisdiction.day_of(at):
        return succession
    _take_effect(succession, actor, at)
    return succession


@transaction.atomic
def pass_leftovers(*, succession: Succession, actor: Actor, at: datetime) -> int:
    """Give who answers today what came to name an institution after its end, as an old document does; say how much."""
    succession = _lock_succession(succession)
    require(policies.can_keep_successions(actor, succession.jurisdiction))
    with translation.override(settings.LANGUAGE_CODE):
        lots = find_lots(succession) if succession.state == SuccessionState.IN_EFFECT else []
        if not lots:
            return 0
        heir = answering_today(succession.institution)
        _pass_lots(succession, [replace(one, successor=heir) for one in lots], actor, at)
    trace = events.LeftoversPassed(tenant=succession.jurisdiction.urn, subject=succession.urn, count=len(lots))
    audit(trace, actor=actor, at=at)
    return len(lots)


@examine_first
@transaction.atomic
def correct_citation(
    *,
    succession: Succession,
    decree: Mapping[str, Any],
    ends_on: date | None = None,
    reason: str,
    actor: Actor,
    at: datetime,
) -> Succession:
    """Correct in public how the decree is cited and, while it is only announced, its day. The successors stay."""
    succession = _lock_succession(succession)
    require(policies.can_correct_citation(actor, succession))
    before = queries.write_text(succession)
    _cite_decree(succession, decree, actor, at)
    if ends_on and ends_on != succession.ends_on:
        return _correct_day(succession, ends_on, reason, actor, at)
    if queries.write_text(succession) == before:
        return succession
    return WORKFLOW.save_revision(succession, reason, None, actor, at)


def _correct_day(succession: Succession, day: date, reason: str, actor: Actor, at: datetime) -> Succession:
    require(policies.can_call_off(actor, succession))
    if day <= succession.jurisdiction.day_of(at):  # it would take effect, for good, without its review
        raise Refused("ends_on", _("Give a day to come. If it has come, call off the succession and record it anew."))
    succession.ends_on = day
    WORKFLOW.check_ready(succession, at)
    succession.count_change(reason, None)
    succession.save()
    record(WORKFLOW.build_event(events.DayCorrected, succession), actor=actor, at=at)
    return succession


def _take_effect(succession: Succession, actor: Actor, at: datetime) -> None:
    """End the institution and pass on what it holds at this instant. What is written is in the site's language."""
    lock_row(Institution.objects.with_unlisted(), succession.institution_id)
    succession.after_entry = newest_number()
    _list_successors(succession, actor, at)
    with translation.override(settings.LANGUAGE_CODE):
        lots = find_lots(succession)
        succession.institution = people.end_institution(
            institution=succession.institution,
            successors=succession.successors,
            day=succession.ends_on,
            actor=actor,
            at=at,
        )
        _pass_lots(succession, lots, actor, at)
    record(WORKFLOW.build_event(events.SuccessionEnacted, succession), actor=actor, at=at)
    people.close_offices(institution=succession.institution, actor=actor, at=at)
    pass_followers(ended=succession.institution, successor=succession.successor, actor=actor, at=at)
    succession.state, succession.choices = SuccessionState.IN_EFFECT, {}
    succession.enacted_at, succession.until_entry = at, newest_number()
    succession.save()


def _list_successors(succession: Succession, actor: Actor, at: datetime) -> None:
    for heir in succession.successors:
        heir.is_listed = people.list_institution(institution=heir, actor=actor, at=at).is_listed


def _pass_lots(succession: Succession, lots: Sequence[Lot], actor: Actor, at: datetime) -> None:
    public = []
    for lot in lots:
        item, heir = lot.item, lot.successor
        lot.kind.pass_on(item, Passing(succession.institution, heir, succession.urn, succession.ends_on, actor, at))
        if item.is_public:
            told = {"key": item.key, "title": str(item.title), "url": item.url, "subject": item.urn}
            public.append(Passed(succession=succession, successor=heir, kind=lot.kind.code, **told))
    Passed.objects.bulk_create(public, ignore_conflicts=True)
