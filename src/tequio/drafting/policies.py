"""Who may write a document, move it through its phases and comment on it; and the reason when not."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.drafting import queries
from tequio.drafting.models import Document, Draft
from tequio.drafting.queries import find_writers
from tequio.drafting.vocab import LISTENING, Phase
from tequio.kit.actor import Actor
from tequio.kit.days import write_day
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer

_IS_FINAL = no(_("This document is final: it cannot be changed."))


def is_author(actor: Actor, document: Document) -> bool:
    """Tell whether an actor is the coordination of its place, or an office of an institution that writes it."""
    if coordinates(actor, document.jurisdiction_id):
        return True
    return isinstance(actor, Officer) and actor.institution_id in find_writers(document)


def can_keep_documents(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Begin a document, and say what it is and who writes it: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination begins a document, names its authors and sets its phases."))


def can_open_workbench(actor: Actor, document: Document) -> Decision:
    """See where the work on it stands: its authors, in every phase."""
    if is_author(actor, document):
        return YES
    return no(_("Only the coordination and the institutions that write this document work on it."))


def can_write(actor: Actor, document: Document) -> Decision:
    """Change its working copy and issue it as a draft: its authors, until it is final."""
    allowed = can_open_workbench(actor, document)
    return _IS_FINAL if allowed and document.phase == Phase.FINAL else allowed


def can_issue_final(actor: Actor, document: Document) -> Decision:
    """Issue its final version: the coordination of its place, once."""
    allowed = can_keep_documents(actor, document.jurisdiction_id)
    return _IS_FINAL if allowed and document.phase == Phase.FINAL else allowed


def can_keep_draft(actor: Actor, draft: Draft) -> Decision:
    """Answer for a draft: its authors, in every phase; for the final version, only the coordination."""
    if draft.is_final:
        return can_keep_documents(actor, draft.document.jurisdiction_id)
    return can_open_workbench(actor, draft.document)


def can_withdraw_draft(actor: Actor, draft: Draft) -> Decision:
    """Withdraw an issued draft: whoever answers for it."""
    nothing = no(_("This draft is not public, so there is nothing to withdraw."))
    return can_keep_draft(actor, draft) and (YES if draft.stands else nothing)


def can_change_phase(actor: Actor, document: Document) -> Decision:
    """Open it to comments or close it: the coordination of its place, between its first draft and its final version."""
    allowed = can_issue_final(actor, document)
    if allowed and (not document.is_public or document.is_blank):
        return no(_("Issue a draft first: people comment on what they can read."))
    return allowed


def can_end_phase(document: Document, *, on: date) -> Decision:
    """Take from people the right to comment: not before the last day that they were told has gone by."""
    if document.closes_on is None or on > document.closes_on:
        return YES
    day = write_day(document.closes_on)
    return no(_("It takes comments until %(day)s, that day included.") % {"day": day})


def can_shorten_phase(actor: Actor, document: Document, *, on: date) -> Decision:
    """Bring its last day forward: the coordination, while people would still have the place's usual time."""
    allowed = can_change_phase(actor, document)
    if allowed and not (document.closes_on and document.closes_on > queries.find_earliest_end(document, on=on)):
        return no(_("Its time to comment cannot be any shorter than it is."))
    return allowed


def can_end_answering(document: Document) -> Decision:
    """Close it, or call it final: once every point has its answer. Only true for sure while its thread is locked."""
    if not (waiting := queries.count_waiting(document)):
        return YES
    said = ngettext(
        "%(n)s point still waits for its answer: answer it first.",
        "%(n)s points still wait for their answer: answer them first.",
        waiting,
    )
    return no(said % {"n": waiting})


def can_take_comments(document: Document) -> Decision:
    """Take what a focus group says, or what an office writes down for somebody."""
    if document.is_blank:
        return no(_("Its draft was withdrawn: it takes no comments until another is published."))
    if document.phase in LISTENING:
        return YES
    if document.phase == Phase.DRAFT:
        return no(_("This document is still being written: it takes no comments yet."))
    return no(_("This is closed to contributions. What was said, and the answers, stay here."))


def can_comment(actor: Actor, document: Document) -> Decision:
    """Comment without an invitation: anybody, while it is under public review."""
    if document.phase == Phase.FOCUS:
        return no(_("This document is with its focus groups: only their participants comment now, by their link."))
    return can_take_comments(document)
