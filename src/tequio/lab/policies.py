"""Who may write, review and withdraw a work; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.policies.datasets import can_open_data
from tequio.catalogue.vocab import Standing
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.lab import queries
from tequio.lab.models import Work
from tequio.lab.vocab import Writer
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import account_of

_NOT_THEIRS = no(_("Only those who made this work can do that."))
_NOT_WAITING = no(_("Nothing in this work is waiting for review."))


def can_run_lab(actor: Actor, place: Jurisdiction | int) -> Decision:
    """Review, publish, and write in the name of the lab: the coordination of the place."""
    return YES if coordinates(actor, place) else no(_("Only the coordination can write this."))


def can_draft_work(actor: Actor, place: Jurisdiction, kind: type[Work]) -> Decision:
    """Begin one. Whether it is of one's own team is asked once it is filled in."""
    if kind.WRITER is Writer.COORDINATION:
        return can_run_lab(actor, place)
    return YES if account_of(actor) else no(_("Sign in to save it: anybody can open an account."))


def can_fork_work(actor: Actor, work: Work) -> Decision:
    """Begin from a copy of a published work."""
    if not (work.stands and work.own_table.FORKS):
        return no(_("This work cannot be copied: begin a new one."))
    return can_draft_work(actor, work.jurisdiction, work.own_table)


def is_author(actor: Actor, work: Work) -> bool:
    """Tell whether a work was begun by somebody."""
    account = account_of(actor)
    return account is not None and account.pk == work.author_id


def is_writer(actor: Actor, work: Work) -> Decision:
    """Its author or its team; and the coordination, which answers for what is public."""
    if (work.is_public and coordinates(actor, work.jurisdiction_id)) or queries.writes_work(actor, work):
        return YES
    return _NOT_THEIRS


def can_change_work(actor: Actor, work: Work) -> Decision:
    """Change it, correct it or send it, unless it was withdrawn."""
    return work.is_changeable and is_writer(actor, work) and work.can_write(actor)


def can_recall_work(actor: Actor, work: Work) -> Decision:
    """Take it back from review, or drop its correction. The coordination returns what others sent, with a reason."""
    if not (work.sent_at or work.proposal):
        return _NOT_WAITING
    return YES if queries.writes_work(actor, work) else _NOT_THEIRS


def can_review_work(actor: Actor, work: Work) -> Decision:
    """Publish or return what was sent."""
    return can_run_lab(actor, work.jurisdiction_id) and (YES if work.sent_at else _NOT_WAITING)


def has_last_word(actor: Actor, work: Work) -> Decision:
    """Tell which of its writers may withdraw a work."""
    if coordinates(actor, work.jurisdiction_id):
        return YES
    if is_author(actor, work):
        return work.is_left_to_author
    return no(_("Only whoever began it, or the coordination, withdraws it."))


def can_erase_credit(actor: Actor, work: Work) -> Decision:
    """Whoever is named, at any time; whoever writes it; and the installation, after a restore."""
    return YES if isinstance(actor, System) or is_author(actor, work) else is_writer(actor, work)


def can_clear_works(actor: Actor, version: Version) -> Decision:
    """Take a version out of everybody's works: whoever erased it."""
    return can_open_data(actor, version.dataset.institution) if version.standing == Standing.ERASED else _NOT_THEIRS
