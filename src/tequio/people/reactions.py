"""The mails of this room. Each may be told twice: a second mail, never a second office."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.people import actions, events, policies, queries
from tequio.people.electoral import reactions as electoral
from tequio.people.models import Invitation, Organisation, Relay, Tenure
from tequio.people.rights import reactions as rights
from tequio.web.letters import write_letter


def send_invitation(heard: Heard) -> None:
    """Write to whoever was invited. The link is made here, so that no trace holds it."""
    rows = Invitation.objects.select_related("office__institution__jurisdiction", "office__role")
    invitation = rows.filter(public_id=heard.data["invitation"]).first()
    if invitation is None or not policies.is_acceptable(invitation, now()):
        return
    token = actions.write_invitation(invitation=invitation, actor=SYSTEM, at=now())
    letter = write_letter(
        to=invitation.email,
        template="people/mail/invitation",
        context={
            "invitation": invitation,
            "office": invitation.office,
            "token": token,
            "left": queries.last_left(invitation.office),
        },
        place=invitation.office.institution.jurisdiction,
    )
    queue_letter(letter, is_asked=True, until=invitation.expires_at)


def tell_office_ended(heard: Heard) -> None:
    """Write to whoever held an office that ended, unless the account is gone."""
    rows = Tenure.objects.select_related("user", "office__institution__jurisdiction")
    tenure = rows.filter(public_id=heard.data["tenure"]).first()
    if tenure is not None:
        letter = write_letter(
            to=tenure.user.email,
            template="people/mail/office_ended",
            context={"tenure": tenure, "office": tenure.office},
            place=tenure.office.institution.jurisdiction,
        )
        queue_letter(letter)


def send_organisation_link(heard: Heard) -> None:
    """Send an organisation its private link, to its own address. The link is made here, so that no trace holds it."""
    found = _find_organisation(heard)
    if found is not None:
        token = actions.write_organisation_link(organisation=found, actor=SYSTEM, at=now())
        letter = write_letter(
            to=found.contact_email,
            template="people/mail/organisation_link",
            context={"organisation": found, "token": token},
            place=found.jurisdiction,
        )
        queue_letter(letter, is_asked=True)


def tell_organisation(heard: Heard) -> None:
    """Tell an organisation what coordination decided, and why."""
    found = _find_organisation(heard)
    if found is not None:
        letter = write_letter(
            to=found.contact_email,
            template="people/mail/organisation_decided",
            context={"organisation": found},
            place=found.jurisdiction,
        )
        queue_letter(letter)


def relay_message(heard: Heard) -> None:
    """Carry a message to an organisation, with the link to answer it and without the address of whoever wrote."""
    relay = _find_relay(heard)
    if relay is not None and relay.answered_at is None:
        token = actions.write_relay_link(relay=relay, actor=SYSTEM, at=now())
        letter = write_letter(
            to=relay.mailbox,
            template="people/mail/relay",
            context={"relay": relay, "token": token},
            place=relay.place,
        )
        queue_letter(letter)


def relay_answer(heard: Heard) -> None:
    """Carry an answer to whoever wrote, without the organisation's address."""
    relay = _find_relay(heard)
    if relay is not None:
        letter = write_letter(
            to=relay.sender,
            template="people/mail/relay_answer",
            context={"relay": relay},
            place=relay.place,
        )
        queue_letter(letter)


def _find_organisation(heard: Heard) -> Organisation | None:
    public_id = parse(heard.data["organisation"]).id
    return Organisation.objects.filter(public_id=public_id).select_related("jurisdiction").first()


def _find_relay(heard: Heard) -> Relay | None:
    rows = Relay.objects.filter(public_id=heard.data["relay"]).select_related("organisation__jurisdiction")
    return rows.first()


REACTIONS: Reactions = {
    **electoral.REACTIONS,
    **rights.REACTIONS,
    events.InvitationMade: [send_invitation],
    events.InvitationResent: [send_invitation],
    events.OfficeEnded: [tell_office_ended],
    events.OrganisationRegistered: [send_organisation_link],
    events.OrganisationLinkAsked: [send_organisation_link],
    events.OrganisationPublished: [tell_organisation],
    events.OrganisationReturned: [tell_organisation],
    events.MessageRelayed: [relay_message],
    events.MessageForwarded: [relay_message],
    events.MessageAnswered: [relay_answer],
}
