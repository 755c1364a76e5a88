"""What becomes of an office that was offered by mail."""

from __future__ import annotations

from datetime import datetime, timedelta

from django.db import transaction

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.people import policies, queries
from tequio.people.actions.accounts import _claim_account
from tequio.people.actions.offices import _create_tenure, _invitation_fields, _state_grant
from tequio.people.events import InvitationResent, InvitationWithdrawn, InvitationWritten
from tequio.people.models import Invitation, Tenure
from tequio.people.queries import Officer
from tequio.people.vocab import INVITATION_DAYS
from tequio.record.actions import audit


@transaction.atomic
def resend_invitation(*, invitation: Invitation, actor: Actor, at: datetime) -> Invitation:
    """Send an invitation again, with a new link and more days; the earlier link stops working."""
    invitation = _lock_invitation(invitation)
    require(policies.can_grant_office(actor, invitation.office.institution.jurisdiction))
    invitation.expires_at = at + timedelta(days=INVITATION_DAYS)
    require(policies.is_acceptable(invitation, at))
    invitation.token_hash = None
    invitation.save()
    audit(InvitationResent(**_invitation_fields(invitation)), actor=actor, at=at)
    return invitation


@transaction.atomic
def withdraw_invitation(*, invitation: Invitation, actor: Actor, at: datetime) -> Invitation:
    """Take an invitation back; its link stops working and its address is forgotten."""
    invitation = _lock_invitation(invitation)
    require(policies.can_grant_office(actor, invitation.office.institution.jurisdiction))
    if invitation.accepted_at is not None or invitation.withdrawn_at is not None:
        require(policies.is_acceptable(invitation, at))
    invitation.withdrawn_at, invitation.email = at, ""
    invitation.save()
    audit(InvitationWithdrawn(**_invitation_fields(invitation)), actor=actor, at=at)
    return invitation


@transaction.atomic
def write_invitation(*, invitation: Invitation, actor: Actor, at: datetime) -> str:
    """Make the secret of the link that a mail is about to carry, and keep only its hash.

    A crash between this and the mail leaves a link that nobody has; the retry makes another.
    """
    invitation = _lock_invitation(invitation)
    require(policies.can_write_invitation(actor, invitation, at))
    token = secret.make()
    invitation.token_hash = secret.hash_of(token)
    invitation.save()
    audit(InvitationWritten(**_invitation_fields(invitation)), actor=actor, at=at)
    return token


@transaction.atomic
def accept_invitation(*, invitation: Invitation, password: str | None, actor: Actor, at: datetime) -> Tenure:
    """Take the offered office with the account of the invited address, opened or claimed here if it has none.

    The link proves that the address is read. Raises Denied if the invitation does not stand or is for another
    account, and Refused for a missing or weak password.
    """
    invitation = _lock_invitation(invitation)
    require(policies.can_accept_invitation(actor, invitation, at))
    account = queries.claimed_account(invitation.email)
    if account is None:
        account = _claim_account(email=invitation.email, password=password or "", at=at)
    tenure = _create_tenure(
        office=invitation.office,
        user=account,
        starts_on=max(invitation.starts_on, invitation.office.institution.jurisdiction.day_of(at)),
        ends_on=invitation.ends_on,
        at=at,
    )
    invitation.accepted_at, invitation.email = at, ""
    invitation.save()
    _state_grant(tenure, Officer(account, tenure.office), at)
    return tenure


def _lock_invitation(invitation: Invitation) -> Invitation:
    rows = Invitation.objects.select_related("office__institution__jurisdiction")
    return lock_row(rows, invitation.pk)
