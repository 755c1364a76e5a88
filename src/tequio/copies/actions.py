"""Making the copies of links, showing them, and taking them back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.copies import events, policies, queries
from tequio.copies.models import LinkCopy
from tequio.copies.queries import Cited
from tequio.copies.vocab import DECISIONS, LASTING, LISTED, LOSSES, RETRIES, UNMADE, CopyState
from tequio.files import actions as files
from tequio.files.queries import Cleaned, open_incoming
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.event import Proof
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.record.actions import audit, record
from tequio.record.queries import site, urn

DECIDED: dict[str, Any] = {
    CopyState.KEPT: events.LinkCopyRestored,
    CopyState.WITHDRAWN: events.LinkCopyWithdrawn,
    CopyState.ERASED: events.LinkCopyErased,
}


@transaction.atomic
def notice_links(*, links: Mapping[Cited, tuple[int, int | None]], actor: Actor, at: datetime) -> None:
    """Put links in line to be copied, each with its place and its office."""
    require(policies.can_copy_links(actor))
    if not links:
        return
    rows = [
        LinkCopy(**link._asdict(), jurisdiction_id=place, office_id=office, noticed_at=at, next_at=at)
        for link, (place, office) in links.items()
    ]
    LinkCopy.objects.bulk_create(rows, batch_size=500, ignore_conflicts=True)
    here = urn("site", site())
    audit(events.LinksNoticed(tenant=here, subject=here, count=len(rows)), actor=actor, at=at)


@transaction.atomic
def begin_visit(*, copy: LinkCopy, actor: Actor, at: datetime) -> LinkCopy | None:
    """Take a link whose turn it is, unless another worker has. A visit that never ends counts as a try."""
    require(policies.can_copy_links(actor))
    found = LinkCopy.objects.select_for_update().filter(pk=copy.pk, next_at__lte=at).first()
    if found is None:
        return None
    if found.state not in UNMADE:
        found.next_at = at + timedelta(days=1)
    elif found.tries < len(RETRIES):
        found.next_at, found.tries = at + RETRIES[found.tries], found.tries + 1
    else:
        found.next_at, found.state, found.trouble = None, CopyState.FAILED, found.trouble or "unreadable"
    found.save()
    _trace_step(found, "visit", actor, at)
    return found


@transaction.atomic
def keep_copy(*, copy: LinkCopy, cleaned: Cleaned, words: Sequence[str], actor: Actor, at: datetime) -> None:
    """Keep what an address holds today, if it has no copy yet. With personal data, it waits for the coordination."""
    require(policies.can_copy_links(actor))
    copy = _lock_copy(copy)
    if copy.state not in UNMADE:
        return
    with open_incoming() as made:
        made.write(cleaned.body)
        made.settle()
        blob = files.keep_bytes(path=made.path, sha256=made.sha256, media_type=cleaned.media_type, actor=actor, at=at)
    copy.blob, copy.sha256, copy.size = blob, blob.sha256, blob.size
    copy.media_type, copy.extension, copy.left_out = cleaned.media_type, cleaned.extension, cleaned.left_out
    copy.state, copy.cause = CopyState.HELD if cleaned.cause else CopyState.KEPT, cleaned.cause
    copy.taken_at, copy.taken_on, copy.answered_at = at, copy.jurisdiction.day_of(at), at
    copy.words, copy.trouble, copy.next_at = list(words), "", None
    copy.save()
    _trace_step(copy, "made", actor, at)


@transaction.atomic
def end_visit(*, copy: LinkCopy, trouble: str, rest: float = 0, actor: Actor, at: datetime) -> None:
    """Keep why no copy was made, or how the original of one stands; `rest` are the seconds that its host asked for."""
    require(policies.can_copy_links(actor))
    copy = _lock_copy(copy)
    was_lost = copy.lost_on
    copy.trouble, copy.rests_until = trouble, at + timedelta(seconds=rest) if rest else None
    if copy.state in UNMADE:
        copy.state, copy.next_at = CopyState.FAILED, None if trouble in LASTING else copy.next_at
    elif copy.is_shown:
        _judge_original(copy, at)
    if copy.next_at and copy.rests_until:
        copy.next_at = max(copy.next_at, copy.rests_until)
    copy.save()
    if copy.lost_on == was_lost:
        _trace_step(copy, trouble or "alive", actor, at)
    elif copy.lost_on:
        record(events.OriginalLost(**_name_subject(copy), lost_on=copy.lost_on), actor=actor, at=at)
    else:
        record(events.OriginalFound(**_name_subject(copy)), actor=actor, at=at)


def _judge_original(copy: LinkCopy, at: datetime) -> None:
    """Count the days on which it fails. A site that only turns robots away is neither lost nor found."""
    days, failing = queries.rhythms.ask(copy.jurisdiction)[0]
    if not copy.trouble:
        copy.failed_days, copy.lost_on, copy.answered_at = 0, None, at
    elif copy.trouble in LOSSES and not copy.lost_on:
        copy.failed_days += 1
        if copy.failed_days >= failing:
            copy.lost_on = copy.jurisdiction.day_of(at)
        else:
            days = 1
    copy.next_at = at + timedelta(days=days)


@transaction.atomic
def settle_copy(*, copy: LinkCopy, actor: Actor, at: datetime) -> None:
    """Let a copy be public if what cites it is, and not otherwise."""
    require(policies.can_copy_links(actor))
    copy = _lock_copy(copy)
    if copy.is_listed == (copy.state in LISTED and queries.find_citer(copy) is not None):
        return
    copy.is_listed, copy.was_listed = not copy.is_listed, True
    _plan_visit(copy, at)
    copy.save()
    if not copy.is_listed:
        record(events.LinkCopyUnlisted(**_name_subject(copy)), actor=actor, at=at)
        return
    fact = events.LinkCopyPublished(
        **_name_subject(copy),
        evidence=(Proof(copy.sha256, copy.size, copy.media_type),),
        original=hash_text(copy.original),
        state=copy.state,
        taken_on=copy.taken_on,
        lost_on=copy.lost_on,
        why=copy.reason and hash_text(copy.reason),
    )
    record(fact, actor=actor, at=at)


@transaction.atomic
def forget_copy(*, copy: LinkCopy, actor: Actor, at: datetime) -> None:
    """Delete a copy that nothing cites any more, unless the record has its hash."""
    require(policies.can_copy_links(actor))
    copy = _lock_copy(copy)
    if copy.was_listed:
        return
    copy.delete()
    files.drop_bytes(hashes=[copy.blob_id] if copy.blob_id else [], actor=actor, at=at)
    _trace_step(copy, "forgotten", actor, at)


@transaction.atomic
def retry_copy(*, copy: LinkCopy, actor: Actor, at: datetime) -> None:
    """Put a link in line again whose copy could not be made."""
    copy = _lock_copy(copy)
    require(policies.can_retry_copy(actor, copy))
    copy.state, copy.tries, copy.next_at = CopyState.WAITING, 0, at
    copy.save()
    _trace_step(copy, "retry", actor, at)


@transaction.atomic
def decide_copy(*, copy: LinkCopy, state: str, reason: str, actor: Actor, at: datetime) -> None:
    """Show a copy, withdraw it or erase it, with a reason that is public when the copy is."""
    copy = _lock_copy(copy)
    require(policies.can_decide_copy(actor, copy))
    if state not in DECISIONS[copy.state]:
        raise Refused("state", _("Somebody decided that already."))
    copy.reason = take_reason(reason)
    _set_state(copy, state, actor, at)
    if copy.was_listed:
        record(DECIDED[state](**_name_subject(copy), why=hash_text(copy.reason)), actor=actor, at=at)
    else:
        _trace_step(copy, state, actor, at)


@transaction.atomic
def repeat_decision(*, copy: LinkCopy, state: str, actor: Actor, at: datetime) -> None:
    """Do again what the log says of a copy, after an older backup brought it back."""
    require(policies.can_copy_links(actor))
    copy = _lock_copy(copy)
    if copy.state in UNMADE:  # the backup has no bytes: none are brought unless somebody asks
        copy.state, copy.next_at = CopyState.FAILED, None
        copy.save()
    elif copy.blob_id:
        _set_state(copy, state, actor, at)
    _trace_step(copy, state, actor, at)


def _set_state(copy: LinkCopy, state: str, actor: Actor, at: datetime) -> None:
    copy.state = state
    if state == CopyState.ERASED:
        copy.blob, copy.words = None, []
    _plan_visit(copy, at)
    copy.save()
    if copy.blob_id is None:
        files.drop_bytes(hashes=[copy.sha256], actor=actor, at=at)


def _plan_visit(copy: LinkCopy, at: datetime) -> None:
    copy.next_at = at + timedelta(days=queries.rhythms.ask(copy.jurisdiction)[0][0]) if copy.is_shown else None


def _lock_copy(copy: LinkCopy) -> LinkCopy:
    return lock_row(LinkCopy.objects.select_related("jurisdiction"), copy.pk)


def _name_subject(copy: LinkCopy) -> dict[str, Any]:
    return {"tenant": copy.jurisdiction.urn, "subject": copy.urn}


def _trace_step(copy: LinkCopy, step: str, actor: Actor, at: datetime) -> None:
    audit(events.CopyTended(**_name_subject(copy), step=step), actor=actor, at=at)
