"""Making the working copy public, and opening and closing a document to comments."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.contributions.models import Thread
from tequio.contributions.vocab import Purpose
from tequio.drafting import events, policies, queries
from tequio.drafting.actions._locking import lock_document, take_working_copy
from tequio.drafting.marks import write_prose
from tequio.drafting.models import Document, Draft, Wording
from tequio.drafting.vocab import LISTENING, LONGEST_CHANGES, LONGEST_PHASE, LONGEST_TITLE, Phase
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.locking import reload_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.plain.measuring import measure
from tequio.plans.queries import review_days
from tequio.record.actions import record


class DraftWorkflow(Workflow[Draft]):
    """How an issued draft is withdrawn: its number, its hash and the reason stay, and so does all that was said.

    The document keeps its phase and its last day, but a final one is closed again, with that text as its working copy.
    """

    model = Draft
    published, withdrawn = events.DraftIssued, events.DraftWithdrawn

    def can_keep(self, actor: Actor, item: Draft) -> Decision:
        return policies.can_keep_draft(actor, item)

    def can_withdraw(self, actor: Actor, item: Draft) -> Decision:
        return policies.can_withdraw_draft(actor, item)

    def lock(self, item: Draft) -> Draft:
        return reload_row(lock_document(item.document).drafts, item.pk)

    def hash_words(self, item: Draft) -> str:
        return item.sha256

    def describe_facts(self, item: Draft) -> dict[str, Any]:
        return {"draft": item.urn, "number": item.number, "phase": item.document.phase}

    def prepare(self, item: Draft, step: str, actor: Actor, at: datetime) -> None:
        document, day = item.document, item.jurisdiction.day_of(at).isoformat()
        if item.is_final:
            document.phase = Phase.CLOSED
            _begin_working_copy(item)
        document.withdrawals.insert(0, {"number": item.number, "on": day, "sha256": item.sha256, "reason": item.reason})
        document.is_blank = not queries.issued_drafts(document).exclude(pk=item.pk).exists()
        document.save()


DRAFT_WORKFLOW = DraftWorkflow()


@transaction.atomic
def issue_draft(
    *, document: Document, changes: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> Draft:
    """Make the working copy the next public draft, with its change log; the authors go on in a copy of it.

    Raises Refused if it is empty, says what the newest draft says, changed since `revision`, or lacks its change log.
    """
    document = lock_document(document)
    require(policies.can_write(actor, document))
    draft = take_working_copy(document, revision)
    told = _freeze_draft(document, draft, changes, at)
    _begin_working_copy(draft)
    record(events.DraftIssued(**told, phase=document.phase), actor=actor, at=at)
    return draft


@transaction.atomic
def issue_final(
    *,
    document: Document,
    changes: str = "",
    approved_by: str = "",
    approved_on: date | None = None,
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Draft:
    """Make the working copy the final version, and close the document to comments for good.

    It may say what the newest draft says. Raises Refused while people have time to comment, or a point waits.
    """
    document = lock_document(document)
    require(policies.can_issue_final(actor, document))
    draft = take_working_copy(document, revision)
    _stop_listening(document, actor=actor, at=at)
    draft.is_final, draft.approved_by, draft.approved_on = True, " ".join(tidy(approved_by).split()), approved_on
    if len(draft.approved_by) > LONGEST_TITLE:
        raise Refused("approved_by", _("Shorten this to %(most)s characters.") % {"most": LONGEST_TITLE})
    if approved_on and not draft.approved_by:
        raise Refused("approved_by", _("Say who approved it on that day."))
    if approved_on and approved_on > document.jurisdiction.day_of(at):
        raise Refused("approved_on", _("This day has not come yet: issue the final version once it is approved."))
    document.phase, document.closes_on = Phase.FINAL, None
    record(events.FinalVersionIssued(**_freeze_draft(document, draft, changes, at)), actor=actor, at=at)
    return draft


@transaction.atomic
def change_phase(
    *, document: Document, phase: str, closes_on: date | None = None, actor: Actor, at: datetime
) -> Document:
    """Open a document to everybody or to its focus groups, give them more time, or close it.

    A public review without a last day lasts as long as the place says; focus groups need none. Raises Refused where a
    last day that was announced would be cut short, and on closing while a point lacks its answer.
    """
    document = lock_document(document)
    require(policies.can_change_phase(actor, document))
    if phase not in (*LISTENING, Phase.CLOSED) or (phase, document.phase) == (Phase.CLOSED, Phase.DRAFT):
        raise Refused(None, _("This document cannot go to that phase from where it stands."))
    if phase == document.phase and closes_on in (None, document.closes_on):
        return document
    place, urn = document.jurisdiction, document.urn
    if phase == Phase.CLOSED:
        closes_on = None
        _stop_listening(document, actor=actor, at=at)
    else:
        closes_on = _take_last_day(document, phase, closes_on, place.day_of(at))
        contributions.open_thread(thing=urn, subject=urn, jurisdiction=place, deadline=closes_on, actor=actor, at=at)
    document.phase, document.closes_on = phase, closes_on
    document.save()
    number = queries.issued_drafts(document).latest("number").number
    fact = events.PhaseChanged(tenant=place.urn, subject=urn, phase=phase, closes_on=closes_on, number=number)
    record(fact, actor=actor, at=at)
    return document


@transaction.atomic
def shorten_phase(*, document: Document, closes_on: date, reason: str, actor: Actor, at: datetime) -> Document:
    """Bring the last day to comment forward, with a reason that is published beside both days.

    Raises Refused for a day that has gone by, or that leaves less than the place's usual days since the phase began.
    """
    document = lock_document(document)
    place, urn, before = document.jurisdiction, document.urn, document.closes_on
    today = place.day_of(at)
    require(policies.can_shorten_phase(actor, document, on=today))
    earliest = queries.find_earliest_end(document, on=today)
    if before is None or not earliest <= closes_on < before:
        days = {"first": write_day(earliest), "last": write_day(before)}
        raise Refused("closes_on", _("Choose a day from %(first)s on, and before %(last)s.") % days)
    why = take_reason(reason)
    moved = {"on": today.isoformat(), "before": before.isoformat(), "after": closes_on.isoformat(), "reason": why}
    document.closes_on, document.shortenings = closes_on, [moved, *document.shortenings]
    document.save()
    contributions.open_thread(thing=urn, subject=urn, jurisdiction=place, deadline=closes_on, actor=actor, at=at)
    fact = events.PhaseShortened(
        tenant=place.urn, subject=urn, closed_on=before, closes_on=closes_on, why=hash_text(why)
    )
    record(fact, actor=actor, at=at)
    return document


def _begin_working_copy(draft: Draft) -> None:
    copy = Draft.objects.create(document=draft.document, number=draft.number + 1)
    rows = draft.wordings.values("paragraph_id", "position", "style", "text", "shaped")
    Wording.objects.bulk_create(Wording(draft=copy, **row) for row in rows)


def _freeze_draft(document: Document, draft: Draft, changes: str, at: datetime) -> dict[str, Any]:
    """Issue a working copy, and return what its fact says."""
    lines, before = queries.lines_of(draft), queries.lines_of(queries.newest_draft(document))
    draft.title, draft.changes, draft.issued_at = document.title, tidy(changes), at
    if not lines:
        raise Refused(None, _("The working copy is empty: write its text first."))
    if lines == before and not draft.is_final:
        raise Refused(None, _("The working copy says the same as the newest draft: change it first."))
    if before and lines != before and not draft.changes:
        raise Refused("changes", _("Say what changed since the draft before: it is published with this one."))
    if len(draft.changes) > LONGEST_CHANGES:
        raise Refused("changes", _("Shorten this to %(most)s characters.") % {"most": LONGEST_CHANGES})
    pictures = queries.find_pictures(document, lines, is_public=False)
    draft.pictures = {reference: file.public_copy_id for reference, file in pictures.items()}
    score = measure(write_prose(lines)).inflesz
    draft.sha256, draft.ease = queries.write_draft(draft)[1], score.value if score else None
    draft.save()
    document.published_at, document.is_blank = document.published_at or at, False
    document.save()
    about = {"tenant": document.jurisdiction.urn, "subject": document.urn, "draft": draft.urn, "number": draft.number}
    return about | {"text": draft.sha256, "details": queries.write_details(document)[1]}


def _take_last_day(document: Document, phase: str, day: date | None, today: date) -> date | None:
    """Return the last day of a phase that takes comments. Whoever was given time keeps it."""
    if phase == Phase.FOCUS != document.phase:
        _refuse_unless(policies.can_end_phase(document, on=today))
    promised = document.closes_on or today
    if day is None and phase == Phase.REVIEW:
        day = max(promised, today + timedelta(days=review_days(document.jurisdiction)))
    if day and today <= day < promised:
        raise Refused("closes_on", _("Choose a later day. To shorten the time to comment, use its own page."))
    if day and day > today + timedelta(days=LONGEST_PHASE):
        raise Refused("closes_on", _("Choose a day within a year: check the year."))
    return day


def _stop_listening(document: Document, *, actor: Actor, at: datetime) -> None:
    """Close the thread of a document. Whoever speaks at this instant is in, and this refuses, or finds it closed."""
    _refuse_unless(policies.can_end_phase(document, on=document.jurisdiction.day_of(at)))
    thread = Thread.objects.select_for_update().filter(thing=document.urn, purpose=Purpose.REVIEW).first()
    # Also of a closed thread: what was hidden when it closed may be shown again, without its answer.
    _refuse_unless(policies.can_end_answering(document))
    if thread is not None and thread.is_open:
        contributions.close_thread(thread=thread, actor=actor, at=at)


def _refuse_unless(ready: Decision) -> None:
    if not ready:
        raise Refused(None, ready.reason)
