"""Who may keep a body; and the reason when not."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime

from django.utils.translation import gettext_lazy as _

from tequio.forum import queries
from tequio.forum.models import Body, Holder, Seat
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction


def can_keep_body(actor: Actor, body: Body) -> Decision:
    """Call, run and write: its secretary, its presidency, whoever coordinates it in turn, and the place."""
    if isinstance(actor, System) or queries.keeps(actor, body):
        return YES
    return no(_("Only the secretary of this body, its presidency and the coordination can do that."))


def can_keep_some_body(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Begin something for a body: whoever keeps one there, or may add the first."""
    if can_found_body(actor, jurisdiction) or queries.bodies_kept(actor, jurisdiction).exists():
        return YES
    return no(_("Only the secretary of a body, its presidency and the coordination can do that."))


def can_found_body(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Write down a new body: coordination and facilitation of the place."""
    if isinstance(actor, System) or queries.keeps_place(actor, jurisdiction.pk):
        return YES
    return no(_("Only the coordination and the facilitation can add a body."))


def can_change_body(actor: Actor, body: Body) -> Decision:
    """Change it, its seats or its procedure: whoever keeps it, until it is dissolved."""
    if body.dissolved_on:
        return no(_("This body was dissolved: what it did can no longer be changed."))
    return can_keep_body(actor, body)


def can_delete_draft(actor: Actor, body: Body) -> Decision:
    """Delete a body that was never public, or one of its seats."""
    if body.is_public:
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    return can_keep_body(actor, body)


def can_name_substitute(actor: Actor, seat: Seat, at: datetime) -> Decision:
    """Name a substitute, or take that back: the titular of the seat, and whoever keeps the body."""
    if not seat.body.dissolved_on and queries.holds_seat(actor, seat, at):
        return YES
    return can_change_body(actor, seat.body)


def has_nothing_under_way(body: Body) -> Decision:
    """Tell whether a body is ready to be dissolved: no commission or session of it goes on."""
    left = [str(one) for one in body.commissions.filter(dissolved_on=None)]
    left += [one for answer in queries.unfinished.ask(body) for one in answer]
    return no(_("This has to end first: %(what)s.") % {"what": "; ".join(left)}) if left else YES


def is_renewable(holder: Holder) -> Decision:
    """Tell whether a term has an end, and the procedure allows one more."""
    most = holder.seat.body.most_renewals
    if holder.term_ends_on in (None, date.max):
        return no(_("This term has no last day, so there is nothing to renew."))
    if most is not None and len(holder.renewals) >= most:
        return no(_("The procedure of this body allows no further renewal: seat somebody else."))
    return YES


def list_unrenewable(holders: Iterable[Holder]) -> list[Holder]:
    """Keep those whose term has an end and is not renewed again."""
    return [one for one in holders if one.term_ends_on not in (None, date.max) and not is_renewable(one)]
