"""Who books, who joins a team and who looks into it; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.lab.policies import can_run_lab
from tequio.lab.programme import queries
from tequio.lab.programme.models import Booking, Mentor, Space, Team
from tequio.people.queries import account_of

_NO_ACCOUNT = _("Sign in first: this needs an account.")


def is_account(actor: Actor, key: int | None) -> bool:
    """Tell whether an actor is the account with a key."""
    account = account_of(actor)
    return bool(account and account.pk == key)


def can_book_space(actor: Actor, space: Space) -> Decision:
    """Anybody with an account, once the space is ready."""
    if not space.stands or space.lacks_link:
        return no(_("This space takes no bookings now. Choose another in the agenda."))
    return YES if account_of(actor) else no(_NO_ACCOUNT)


def can_keep_space(actor: Actor, space: Space) -> Decision:
    """Whoever runs the lab; and the installation, which tells of changes."""
    return YES if isinstance(actor, System) else can_run_lab(actor, space.jurisdiction)


def can_cancel_booking(actor: Actor, booking: Booking) -> Decision:
    """Whoever booked, or keeps the space."""
    return YES if is_account(actor, booking.account_id) else can_keep_space(actor, booking.space)


def is_invited(team: Team, invitation: str, at: datetime) -> bool:
    """Tell whether a secret is that of a team's invitation."""
    return bool(invitation) and constant_time_compare(invitation, queries.sign_invitation(team, at))


def can_join_team(actor: Actor, team: Team, invitation: str, at: datetime) -> Decision:
    """Anybody with an account, if the team seeks people or invited them; whoever is there changes their own data."""
    if not account_of(actor):
        return no(_NO_ACCOUNT)
    if queries.is_of_team(actor, team):
        return YES
    if invitation and not is_invited(team, invitation, at):
        return no(_("This invitation no longer works. Ask the team for another."))
    if team.stands and (invitation or team.seeks or queries.find_member(actor, team)):
        return YES
    return no(_("This team is not looking for more people."))


def can_keep_team(actor: Actor, team: Team) -> Decision:
    """Invite, and answer requests: the team, and whoever runs the lab."""
    if can_run_lab(actor, team.jurisdiction) or queries.is_of_team(actor, team):
        return YES
    return no(_("Only the team and the coordination may do this."))


def can_lead_team(actor: Actor, team: Team) -> Decision:
    """Take others out: whoever founded it, and whoever runs the lab."""
    if is_account(actor, team.author_id) or can_run_lab(actor, team.jurisdiction):
        return YES
    return no(_("Only whoever founded the team, or the coordination, can remove somebody."))


def can_remove_member(actor: Actor, team: Team, account: int) -> Decision:
    """Anybody leaves; the team declines a request; its leader takes a member out."""
    if is_account(actor, account):
        return YES
    return (can_lead_team if account in queries.member_accounts(team) else can_keep_team)(actor, team)


def can_end_mentoring(actor: Actor, team: Team, mentor: Mentor) -> Decision:
    """The mentor, or whoever leads the team; and the installation, which erases her."""
    return YES if isinstance(actor, System) or is_account(actor, mentor.author_id) else can_lead_team(actor, team)
