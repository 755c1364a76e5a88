"""A succession in public: announced, in effect, called off, corrected."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files.queries import examine_first
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.notices.actions import pass_followers
from tequio.people import actions as people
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


@transaction.atomic
def publish_succession(*, succession: Succession, actor: Actor, at: datetime, seen: str = "") -> Succession:
    """Make a succession public: it takes effect now if its day has come, and is announced otherwise.

    Raises Refused if the draft is no longer the one whose fingerprint was `seen`, or its institutions have changed.
    """
    succession = _lock_succession(succession)
    require(policies.can_change_draft(actor, succession))
    require(policies.can_end_institution(actor, succession.institution))
    if seen and seen != queries.fingerprint_draft(succession):
        raise Refused(None, _("Somebody changed this succession meanwhile. Read it again before you confirm."))
    today = succession.jurisdiction.day_of(at)
    _check_line(succession, succession.successors, today)
    if succession.ends_on <= today:
        _take_effect(succession, actor, at)
        return succession
    _list_successors(succession, actor, at)
    succession.state = SuccessionState.ANNOUNCED
    succession.save()
    record(events.SuccessionAnnounced(**_cite_text(succession), **_name_sides(succession)), actor=actor, at=at)
    return succession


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


@transaction.atomic
def call_off_succession(*, succession: Succession, reason: str, actor: Actor, at: datetime) -> Succession:
    """Say in public that an announced succession will not happen; its page stays, with the reason."""
    succession = _lock_succession(succession)
    require(policies.can_call_off(actor, succession))
    succession.state, succession.reason, succession.choices = SuccessionState.CALLED_OFF, take_reason(reason), {}
    succession.save()
    fact = events.SuccessionCalledOff(
        tenant=succession.jurisdiction.urn,
        subject=succession.urn,
        institution=succession.institution.urn,
        why=hash_text(succession.reason),
    )
    record(fact, actor=actor, at=at)
    return succession


@examine_first
@transaction.atomic
def correct_citation(
    *, succession: Succession, decree: Mapping[str, Any], reason: str, actor: Actor, at: datetime
) -> Succession:
    """Correct in public how the decree is cited; the day and the successors stay."""
    succession = _lock_succession(succession)
    require(policies.can_correct_citation(actor, succession))
    before = queries.write_text(succession)
    _cite_decree(succession, decree, actor, at)
    if queries.write_text(succession) == before:
        return succession
    succession.reason = take_reason(reason)
    succession.save()
    record(events.CitationCorrected(**_cite_text(succession), why=hash_text(succession.reason)), actor=actor, at=at)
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
    record(events.SuccessionEnacted(**_cite_text(succession), **_name_sides(succession)), actor=actor, at=at)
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


def _cite_text(succession: Succession) -> dict[str, Any]:
    return {
        "tenant": succession.jurisdiction.urn,
        "subject": succession.urn,
        "text": queries.write_text(succession)[1],
        "evidence": (succession.decree_file.ref,) if succession.decree_file else (),
    }


def _name_sides(succession: Succession) -> dict[str, Any]:
    return {
        "institution": succession.institution.urn,
        "successor": succession.successor.urn,
        "ends_on": succession.ends_on,
    }
