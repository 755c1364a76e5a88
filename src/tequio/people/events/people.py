"""What this room states: public facts about places and offices, private traces about accounts and contacts."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.part import name_parts
from tequio.kit.shown import SUBJECT, Shown
from tequio.kit.topic import Topic
from tequio.people.vocab import Level

_BODY = {"urn": "institution"}


class JurisdictionFounded(Fact):
    """A country, state or municipality begins to run its plans here."""

    name = "people.jurisdiction-founded"
    topic = Topic.RULES
    sentence = _("%(title)s opened its space here (%(level)s).")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"level": dict(Level.choices)}
    shown = (
        Shown(
            "jurisdictions",
            is_listed=True,
            under="",
            says={"name": "title", "slug": "slug", "level": "level", "parent": "parent"},
        ),
    )

    title: str
    slug: str
    level: str
    parent: str | None


class JurisdictionChanged(Fact):
    """The rules of a place changed: here they are, whole."""

    name = "people.jurisdiction-changed"
    topic = Topic.RULES
    sentence = _("%(actor)s changed the rules of %(subject)s.")
    shown = (
        Shown(
            "jurisdictions",
            says={
                "name": "title",
                **{name: name for name in ("time_zone", "working_days", "holidays", "retention_days")},
                **{name: name for name in ("reviewers", "reviewers_of_coordination")},
            },
        ),
    )

    title: str
    time_zone: str
    working_days: tuple[int, ...]
    holidays: tuple[str, ...]
    reviewers: tuple[str, ...]
    reviewers_of_coordination: tuple[str, ...]
    retention_days: int


class PartsChosen(Fact):
    """A place chose which parts of the site it does without; nothing that stands in them is lost."""

    name = "people.parts-chosen"
    topic = Topic.RULES
    sentence = _("%(actor)s chose which parts of the site %(subject)s uses. It does without: %(unused_parts)s.")
    tellers: ClassVar[Mapping[str, Any]] = {
        "unused_parts": lambda codes: ", ".join(name_parts(codes)) or gettext("nothing")
    }
    shown = (Shown("jurisdictions", says={"unused_parts": "unused_parts"}),)

    unused_parts: tuple[str, ...]


class OgpMembershipStated(Fact):
    """A place said whether it belongs to the Open Government Partnership."""

    name = "people.ogp-membership-stated"
    topic = Topic.RULES
    sentence = _("%(actor)s stated whether %(subject)s belongs to the Open Government Partnership: %(is_member)s.")
    tellers: ClassVar[Mapping[str, Any]] = {"is_member": lambda said: gettext("yes") if said else gettext("no")}
    shown = (Shown("jurisdictions", says={"is_ogp_member": "is_member"}),)

    is_member: bool


class InstitutionAdded(Fact):
    """A public body, organisation or group joined the directory."""

    name = "people.institution-added"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s added %(title)s to the institutions of %(subject)s.")
    shown = (
        Shown(
            "institutions",
            key=_BODY,
            is_listed=True,
            says={"name": "title", "sector": "sector", "jurisdiction": SUBJECT, "ended_on": "", "successor": ""},
        ),
    )

    institution: str
    title: str
    sector: str


class InstitutionChanged(Fact):
    """An institution is called or classified otherwise."""

    name = "people.institution-changed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected the data of %(title)s (before: %(title_before)s).")
    shown = (Shown("institutions", key=_BODY, says={"name": "title", "sector": "sector"}),)

    institution: str
    title: str
    title_before: str
    sector: str


class OfficeGranted(Fact):
    """Somebody holds an office from now on. Who, the record does not say."""

    name = "people.office-granted"
    topic = Topic.PEOPLE
    sentence = _("The role “%(office)s” has somebody in charge from %(starts_on)s (%(institution)s).")
    shown = ()

    office: str
    role: str
    institution: str
    tenure: str
    starts_on: date
    ends_on: date | None


class OfficeEnded(Fact):
    """Whoever held an office no longer does."""

    name = "people.office-ended"
    topic = Topic.PEOPLE
    sentence = _("Whoever held the role “%(office)s” left it on %(ended_on)s (%(institution)s).")
    shown = ()

    office: str
    role: str
    institution: str
    tenure: str
    ended_on: date


class OfficeCorrected(Fact):
    """An office is called otherwise. Its title before and after, and the reason, are cited by their SHA-256."""

    name = "people.office-corrected"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected the title of the role “%(office)s” (%(institution)s).")
    shown = ()

    office: str
    institution: str
    was: str
    text: str
    why: str


class OfficeRetitled(Trace):
    """An office of an institution that is not public yet is called otherwise."""

    name = "people.office-retitled"
    sentence = _("%(actor)s corrected the title of a role that is not public yet.")


class SiteInstalled(Trace):
    """The installation got its name, its first jurisdiction and its first coordination."""

    name = "people.site-installed"
    sentence = _("%(actor)s founded this site.")


class AccountOpened(Trace):
    """An account exists."""

    name = "people.account-opened"
    sentence = _("%(actor)s opened an account.")


class AccountExported(Trace):
    """Somebody downloaded what is kept about them."""

    name = "people.account-exported"
    sentence = _("%(actor)s downloaded the data of an account.")


class IdentityReleased(Trace):
    """Somebody let go the identity of an institution that opened their account."""

    name = "people.identity-released"
    sentence = _("%(actor)s unlinked an institution's sign-in from an account.")


class AccountsSwept(Trace):
    """Invitations that ran out long ago, and accounts that nobody confirmed, are gone."""

    name = "people.accounts-swept"
    sentence = _("%(actor)s deleted %(invitations)s old invitations and %(accounts)s accounts that nobody confirmed.")

    invitations: int
    accounts: int


class SecondStepsSealed(Trace):
    """Secrets of second steps that an old secret key opened are sealed with the new one."""

    name = "people.second-steps-sealed"
    sentence = _("%(actor)s sealed %(steps)s two-step verifications with the new secret key.")

    steps: int


class SecondStepsRemoved(Trace):
    """Whoever looks after the site removed somebody's second steps, so that they enter and set up new ones."""

    name = "people.second-steps-removed"
    sentence = _("%(actor)s removed two-step verification from an account (methods: %(steps)s).")

    steps: int


class AccountDeleted(Trace):
    """An account and its private rows are gone."""

    name = "people.account-deleted"
    sentence = _("%(actor)s deleted an account.")


class OfficeChosen(Trace):
    """Whoever holds several offices chose which one acts."""

    name = "people.office-chosen"
    sentence = _("%(actor)s goes on as “%(office)s”.")

    office: str


class InvitationMade(Trace):
    """Coordination offered an office; its mail leaves after this."""

    name = "people.invitation-made"
    sentence = _("%(actor)s invited somebody to the role “%(office)s”.")

    invitation: str
    office: str


class InvitationResent(Trace):
    """The invitation is written again, with another link and more days."""

    name = "people.invitation-resent"
    sentence = _("%(actor)s sent the invitation to “%(office)s” again.")

    invitation: str
    office: str


class InvitationWritten(Trace):
    """A mail with a new link was written; earlier links stopped working."""

    name = "people.invitation-written"
    sentence = _("%(actor)s wrote the mail of an invitation to “%(office)s”.")

    invitation: str
    office: str


class InvitationWithdrawn(Trace):
    """The offer no longer stands."""

    name = "people.invitation-withdrawn"
    sentence = _("%(actor)s withdrew an invitation to “%(office)s”.")

    invitation: str
    office: str


class AliasKept(Trace):
    """Another way of writing an institution's name was noted."""

    name = "people.alias-kept"
    sentence = _("%(actor)s noted another name of %(institution)s.")

    institution: str


class LogoChanged(Trace):
    """The logo on the papers of an institution was set, replaced or removed."""

    name = "people.logo-changed"
    sentence = _("%(actor)s changed the logo of %(institution)s.")

    institution: str


class PostAdded(Trace):
    """A post of an institution entered the directory."""

    name = "people.post-added"
    sentence = _("%(actor)s added a post of %(institution)s.")

    post: str
    institution: str


class PostsMerged(Trace):
    """Two posts turned out to be one; all their contacts are kept."""

    name = "people.posts-merged"
    sentence = _("%(actor)s merged two posts into one, with %(contacts)s contacts.")

    kept: str
    merged: str
    contacts: int


class ContactsKept(Trace):
    """Contacts of a post were noted: how many of which kind, never which."""

    name = "people.contacts-kept"
    sentence = _("%(actor)s noted %(added)s contacts of a post.")

    post: str
    added: int
    kinds: tuple[str, ...]


class ContactPublished(Trace):
    """A contact of a post is shown to everybody, or no longer."""

    name = "people.contact-published"
    sentence = _("%(actor)s changed who may see a contact.")

    post: str
    kind: str
    is_public: bool


class ContactForgotten(Trace):
    """A contact of a post was erased."""

    name = "people.contact-forgotten"
    sentence = _("%(actor)s erased a contact.")

    post: str
    kind: str
