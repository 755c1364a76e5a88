"""What this app keeps about people: accounts, invitations, directories, messages and requests about their data."""

from __future__ import annotations

from datetime import datetime

from allauth.account.models import EmailAddress, EmailConfirmation
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount, SocialToken
from django.contrib.sessions.models import Session
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.kit.policy import Refused
from tequio.people import actions, queries
from tequio.people.electoral.models import HeldItem
from tequio.people.models import Contact, Invitation, Leader, Organisation, Relay, Tenure, User
from tequio.people.rights import actions as rights
from tequio.people.rights.models import RightsRequest
from tequio.people.rights.vocab import KEPT_DAYS
from tequio.people.vocab import RELAY_DAYS, UNCONFIRMED_DAYS, UNTAKEN_DAYS


def _erase_account(user: User, at: datetime) -> None:
    held = queries.tenures_at(user, at)
    actions.delete_account(
        user=user, actor=queries.Officer(user, held[0].office) if held else queries.Visitor(user), at=at
    )


def _erase_contact(contact: Contact, at: datetime) -> None:
    if contact.is_public and not (contact.ends_on and contact.ends_on < at.date()):
        raise Refused(None, _("It stands in the public directory of a post."))
    actions.forget_contact(contact=contact, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        "account",
        name=_("Accounts"),
        whose=_("Whoever opens an account."),
        what=_("Email address, password (scrambled), two-step verification, and the roles held, with their dates."),
        purpose=_("To let you sign in, and to know which role acts."),
        period=_("Until you delete it."),
        stays=_("What you did in a role stays in the public record, in the name of the role: it is an official act."),
        tables=(
            Table(
                User,
                {"email": _("Email address"), "date_joined": _("Opened on"), "last_login": _("Last sign-in")},
                internal=("password",),
                addresses=("email",),
            ),
            Table(EmailAddress, internal=("user",), parent="user"),
            Table(
                Tenure,
                {"office": _("Role"), "starts_on": _("From"), "ends_on": _("Until"), "cut_reason": _("Why it ended")},
                internal=("user",),
                parent="user",
            ),
            Table(SocialAccount, {"uid": _("Identity in your institution")}, ("user", "extra_data"), parent="user"),
            Table(Relay, {"answer": _("Your answer")}, ("account",), parent="account"),
            Table(Authenticator, internal=("user", "data")),
            Table(EmailConfirmation, internal=("key",)),
            Table(SocialToken, internal=("token", "token_secret")),
            Table(Session, internal=("session_key", "session_data")),
            Table(HeldItem, internal=("account",)),
        ),
        routes=("account_signup", "people:invitation"),
        title="email",
        erase=_erase_account,
    ),
    PersonalData(
        "unconfirmed_address",
        name=_("Addresses that wait for confirmation"),
        whose=_("Whoever reads an address that somebody added to an account."),
        what=_("The email address."),
        purpose=_("To change the address of an account, once its owner confirms it."),
        period=_("As long as that account."),
        tables=(
            Table(
                EmailAddress,
                {"email": _("Email address")},
                addresses=("email",),
                where={"verified": False, "primary": False},
            ),
        ),
        title="email",
        erase=lambda one, at: rights.delete_item(row=one, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "invitation",
        name=_("Invitations to a role"),
        whose=_("Whoever is invited to a role."),
        what=_("The email address."),
        purpose=_("To send you the invitation."),
        period=format_lazy(_("Until it is accepted or withdrawn, or {days} days after it expires."), days=UNTAKEN_DAYS),
        tables=(
            Table(
                Invitation,
                {"email": _("Email address"), "office": _("Role"), "invited_at": _("Sent")},
                internal=("token_hash",),
                addresses=("email",),
            ),
        ),
        title="office__title",
        place="office__institution__jurisdiction",
        erase=lambda one, at: actions.withdraw_invitation(invitation=one, actor=SYSTEM, at=at),
        is_duty=True,
    ),
    PersonalData(
        "contact",
        name=_("Contacts of a post"),
        whose=_("Whoever holds a post in an institution."),
        what=_("Name, work email address and telephone."),
        purpose=_("To reach whoever answers for a commitment."),
        period=_("Until the coordination erases them."),
        public=_("Only the contacts that the coordination publishes in the directory."),
        stays=_("A contact in the public directory is erased by the office, which also finds your name and telephone."),
        tables=(Table(Contact, {"value": _("Contact"), "is_public": _("Public")}, addresses=("value",)),),
        title="post__title",
        place="post__institution__jurisdiction",
        erase=_erase_contact,
        is_duty=True,
    ),
    PersonalData(
        "organisation",
        name=_("Registered organisations"),
        whose=_("Whoever registers an organisation."),
        what=_("Email address, whom to ask for, and what the organisation says of itself."),
        purpose=_("To let the government and others find the organisation and write to it."),
        period=format_lazy(
            _("Until it leaves the mapping; if nobody confirms it, {days} days."), days=UNCONFIRMED_DAYS
        ),
        public=_("What the organisation says of itself; its contact only if it chooses so."),
        tables=(
            Table(
                Organisation,
                {
                    "name": _("Name"),
                    "contact_label": _("Contact"),
                    "contact_email": _("Email address"),
                    "about": _("What it does"),
                    "topics": _("Topics"),
                    "groups": _("Groups"),
                    "framework": _("Its framework"),
                    "website": _("Website"),
                    "proposed": _("Changes that wait"),
                    "reason": _("Reason"),
                },
                internal=("token_hash",),
                addresses=("contact_email",),
            ),
            Table(Relay, {"answer": _("Your answer")}, parent="organisation"),
        ),
        part="organisations",
        routes=("people:register_organisation", "people:organisation_link"),
        title="name",
        place="jurisdiction",
        erase=lambda one, at: actions.withdraw_organisation(organisation=one, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "relayed_message",
        name=_("Messages sent through the site"),
        whose=_("Whoever writes to an organisation, or to the author of a practice."),
        what=_("Email address and message."),
        purpose=_("To carry your message and its answer, without either side seeing the other's address."),
        period=format_lazy(_("It is kept for {days} days."), days=RELAY_DAYS),
        tables=(
            Table(
                Relay,
                {"sender": _("Email address"), "text": _("Message"), "answer": _("Answer"), "sent_at": _("Sent")},
                internal=("token_hash", "about"),
                addresses=("sender",),
            ),
        ),
        routes=("people:write_to", "practices:bank_ask"),
        title="text",
        erase=lambda one, at: rights.delete_item(row=one, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "leader",
        name=_("Neighbourhood leaders"),
        whose=_("Neighbours who agreed to be reached."),
        what=_("Name, neighbourhood, organisation, one way to reach them, and their consent."),
        purpose=_("To reach you for what you agreed to, and for nothing else."),
        period=_("Until your consent ends."),
        tables=(
            Table(
                Leader,
                {
                    "name": _("Name"),
                    "value": _("Contact"),
                    "municipality": _("Municipality"),
                    "neighbourhood": _("Neighbourhood"),
                    "organisation": _("Organisation"),
                    "purpose": _("What for"),
                    "consent_text": _("What you agreed to"),
                    "expires_on": _("Until"),
                },
                addresses=("value",),
            ),
        ),
        part="leaders",
        routes=("people:add_leader",),
        title="neighbourhood",
        place="jurisdiction",
        erase=lambda one, at: actions.erase_leader(leader=one, actor=SYSTEM, at=at),
        correctable=("name", "municipality", "neighbourhood", "organisation"),
    ),
    PersonalData(
        "rights_request",
        name=_("Requests about personal data"),
        whose=_("Whoever asks the office about their data."),
        what=_("Email address, the request and its answer."),
        purpose=_("To answer you in time."),
        period=format_lazy(_("Until {days} days after the answer."), days=KEPT_DAYS),
        stays=_("The request and its answer, until then: the office must answer you, and prove that it did."),
        tables=(
            Table(
                RightsRequest,
                {
                    "email": _("Email address"),
                    "text": _("Request"),
                    "received_on": _("Received"),
                    "due_on": _("Answer by"),
                    "extension": _("Why it was extended"),
                    "outcome": _("Decision"),
                    "answer": _("Answer"),
                    "earlier": _("Earlier answers"),
                },
                internal=("language",),
                addresses=("email",),
            ),
        ),
        routes=("people:my_data", "people:send_rights_request"),
        title="text",
        place="jurisdiction",
        is_duty=True,
    ),
    PersonalData(
        "official_texts",
        name=_("What institutions write"),
        whose=_("Officials, and whoever an official text names."),
        what=_("Names and posts in plans, reports, acts and other official texts."),
        purpose=_("To account for the plan in public."),
        period=_("As long as the government's archive."),
        public=_("What each institution publishes."),
        stays=_(
            "They are official documents. If one names you without need, ask the office to correct or withdraw it."
        ),
        is_duty=True,
    ),
)
