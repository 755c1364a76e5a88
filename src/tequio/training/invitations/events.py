"""What is traced of invitations: nothing is public, and no trace holds a name or an address."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ProfilesSet(Trace):
    """A place said which kinds of people it invites."""

    name = "training.profiles-set"
    sentence = _("%(actor)s changed the profiles that are invited to workshops.")


class PeopleMapped(Trace):
    """People were added to those to invite, or corrected."""

    name = "training.people-mapped"
    sentence = _("%(actor)s listed people to invite to a workshop.")

    people: int


class InvitationsSent(Trace):
    """People were invited, or reminded of their invitation."""

    name = "training.invitations-sent"
    sentence = _("%(actor)s sent invitations to a workshop.")

    people: int
    is_reminder: bool


class InviteesTold(Trace):
    """Whoever was invited and has not answered was sent a mail, because the workshop changed."""

    name = "training.invitees-told"
    sentence = _("Those who were invited were told that a workshop changed.")

    people: int


class InviteeRegistered(Trace):
    """Somebody who was mapped joined the list."""

    name = "training.invitee-registered"
    sentence = _("Somebody who was invited to a workshop registered.")

    invitee: str


class InviteesErased(Trace):
    """Names and addresses of people who were mapped are gone."""

    name = "training.invitees-erased"
    sentence = _("Data of people invited to a workshop were erased.")

    people: int
