"""Who may do what among people and places."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db.models import ManyToOneRel, Model
from django.utils.translation import gettext_lazy as _

from tequio.kit import secret
from tequio.kit.actor import Actor, System
from tequio.kit.part import list_off
from tequio.kit.policy import YES, Decision, no
from tequio.people import queries
from tequio.people.models import Institution, Invitation, Jurisdiction, Office, Organisation, Relay, Tenure, User
from tequio.people.models.people import InstitutionQuerySet
from tequio.people.queries import Ability, Officer
from tequio.people.vocab import COORDINATION, LEADER_READERS, Reach
from tequio.record import queries as record

# What answers while a coordination has no second factor.
_BEFORE_SECOND_FACTOR = ("/cuenta/", "/mi-cuenta/", "/static/", "/idioma/")
_ONLY_COORDINATION = _("Only the coordination of %(place)s may do this.")


def holds(actor: Actor, role: str, institution: Institution | int | None = None) -> bool:
    """Tell whether the actor's chosen office has a role, in one institution if given."""
    if not isinstance(actor, Officer) or actor.role != role:
        return False
    if institution is None:
        return True
    return actor.institution_id == (institution if isinstance(institution, int) else institution.pk)


def coordinates(actor: Actor, jurisdiction: Jurisdiction | int) -> bool:
    """Tell whether the actor is coordination of a jurisdiction."""
    wanted = jurisdiction if isinstance(jurisdiction, int) else jurisdiction.pk
    return isinstance(actor, Officer) and actor.role == "coordination" and actor.jurisdiction_id == wanted


def needs_second_factor(actor: Actor, path: str) -> bool:
    """Tell whether an actor has to set up a second factor before anything at this path answers."""
    if not settings.SECOND_FACTOR_REQUIRED or path.startswith(_BEFORE_SECOND_FACTOR):
        return False
    return isinstance(actor, Officer) and holds(actor, "coordination") and not queries.has_second_factor(actor.user)


def can_judge(
    actor: Actor, *, by: int | None, bodies: Collection[int], since: date, within: Reach = Reach.SAME_HEAD
) -> Decision:
    """Judge what others did: a second person, of another institution. Every rule that lets somebody judge asks this.

    `by` is the account that did it, if known; `bodies` the institutions whose work it is, by their current keys;
    `since` the day of the work: whoever belonged to one of them then, or has since, is no second person. Neither is
    whoever is tied to one, as far as the place says, and `within` what makes sense for this kind of decision.
    """
    if isinstance(actor, Officer) and by is not None and actor.user.pk == by:
        return no(_("This is your own work: a second person has to decide."))
    if isinstance(actor, Officer) and queries.belongs_to(actor, bodies, since=since):
        return no(_("This is the work of an institution to which you belong: somebody of another one has to decide."))
    return can_stand_apart(actor, bodies=bodies, since=since, within=within)


def can_stand_apart(actor: Actor, *, bodies: Collection[int], since: date, within: Reach = Reach.SAME_HEAD) -> Decision:
    """The last part of can_judge: whom no line of command and no succession ties to a work."""
    if isinstance(actor, Officer) and (tied := queries.ties_of(actor).find_barred(bodies, since=since, within=within)):
        said = _(
            "Your institution is, or was, tied to this work. %(lines)s Somebody from outside has to decide. "
            "If nobody can, the coordination invites somebody, or changes the rule in “Who watches whom”."
        )
        return no(said % {"lines": tied[actor.user.pk].say()})
    return YES


def can_act_in(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Any office of a place: what each institution may begin for itself."""
    if isinstance(actor, Officer) and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return no(_("Only somebody with a role here can do that."))


def can_act_for(actor: Actor, institution: Institution) -> Decision:
    """An institution's own offices, and the coordination of its place."""
    is_own = isinstance(actor, Officer) and actor.institution_id == institution.current_id
    if is_own or coordinates(actor, institution.jurisdiction_id):
        return YES
    return no(_("Only that institution and the coordination can do that."))


def offer_institutions(actor: Actor, jurisdiction: Jurisdiction) -> InstitutionQuerySet:
    """Return the institutions of a place for which somebody may act."""
    found = Institution.objects.listed().filter(jurisdiction=jurisdiction, merged_into=None)
    if coordinates(actor, jurisdiction):
        return found
    return found.filter(pk=actor.institution_id) if isinstance(actor, Officer) else found.none()


def can_install(actor: Actor) -> Decision:
    """Only the installation itself, and once."""
    if not isinstance(actor, System):
        return no(_("A site is set up on its own server or with its setup code."))
    if record.is_installed():
        return no(_("This site already exists."))
    return YES


def can_open_account(actor: Actor) -> Decision:
    """People sign up by themselves or by invitation; only the installation opens accounts for others."""
    return YES if isinstance(actor, System) else no(_("Everybody opens their own account."))


def can_found_jurisdiction(actor: Actor, parent: Jurisdiction | None) -> Decision:
    """The installation anywhere; a coordination inside its own jurisdiction."""
    if isinstance(actor, System):
        return YES
    if parent is None:
        return no(_("Only whoever runs the server may add a government that is not within another."))
    return _allow_coordination(actor, parent)


def can_change_jurisdiction(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination."""
    return _allow_coordination(actor, jurisdiction)


def can_manage_institutions(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: institutions, their posts and their contacts."""
    return _allow_coordination(actor, jurisdiction)


def can_see_unlisted(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Whoever works in the place: the institutions and posts that only its drafts name."""
    if isinstance(actor, Officer) and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return _allow_coordination(actor, jurisdiction)


def can_list_institution(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Whoever publishes in the place something that names it: what they publish has its own rule."""
    return can_see_unlisted(actor, jurisdiction)


def can_see_people(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: who holds what is private."""
    return _allow_coordination(actor, jurisdiction)


def can_grant_office(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination, also by invitation."""
    return _allow_coordination(actor, jurisdiction)


def can_end_office(actor: Actor, tenure: Tenure) -> Decision:
    """The coordination of its place, and whoever holds it."""
    if queries.account_of(actor) == tenure.user:
        return YES
    return _allow_coordination(actor, tenure.office.institution.jurisdiction)


def is_endable(tenure: Tenure, at: datetime) -> Decision:
    """While it runs or is to come, unless its place would be left without a coordination."""
    place = tenure.office.institution.jurisdiction
    day = place.day_of(at)
    if tenure.cut_on or (tenure.ends_on and tenure.ends_on < day):
        return no(_("This role had already ended."))
    is_needed = tenure.office.role_id == COORDINATION and tenure.is_in_force(on=day)
    if is_needed and not queries.coordination_of(place, on=day).exclude(pk=tenure.pk).exists():
        return no(_("This is the only coordination role left: invite somebody else first."))
    return YES


def can_choose_office(actor: Actor, tenure: Tenure, at: datetime) -> Decision:
    """Whoever holds it, while it runs."""
    if queries.account_of(actor) != tenure.user:
        return no(_("You do not hold this role."))
    if not tenure.is_in_force(on=tenure.office.institution.jurisdiction.day_of(at)):
        return no(_("This role is no longer yours."))
    return YES


def can_write_invitation(actor: Actor, invitation: Invitation, at: datetime) -> Decision:
    """Only the installation knows the secret of a link, and only while the offer stands."""
    if not isinstance(actor, System):
        return no(_("The link of an invitation is only sent by email."))
    return is_acceptable(invitation, at)


def can_accept_invitation(actor: Actor, invitation: Invitation, at: datetime) -> Decision:
    """Whoever reads the mail; with the account of that address if it already has one."""
    return is_acceptable(invitation, at) and is_addressee(actor, invitation.email)


def is_addressee(actor: Actor, email: str) -> Decision:
    """Tell whether whoever opens the link of an invitation does so with the account of its address, if it has one."""
    account, known = queries.account_of(actor), queries.claimed_account(email)
    if known is not None and account != known:
        return no(_("This email address already has an account: sign in with it to accept."))
    if known is None and account is not None:
        return no(_("This invitation is for another email address: sign out to accept it."))
    return YES


def is_acceptable(invitation: Invitation, at: datetime) -> Decision:
    """Tell whether an invitation still stands, and if not, why."""
    if invitation.accepted_at is not None:
        return no(_("This invitation was already accepted."))
    if invitation.withdrawn_at is not None:
        return no(_("This invitation was withdrawn."))
    if invitation.expires_at <= at:
        return no(_("This invitation has expired: ask the coordination to send it again."))
    return YES


def can_manage_account(actor: Actor, user: User) -> Decision:
    """Only its owner."""
    return YES if queries.account_of(actor) == user else no(_("This is not your account."))


def can_keep_allies(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: allies inside the administration, and which of them are public."""
    return _allow_coordination(actor, jurisdiction)


def is_unused(thing: Model) -> Decision:
    """While no other row names it."""
    for link in thing._meta.get_fields(include_hidden=True):
        if isinstance(link, ManyToOneRel):
            table: Any = link.related_model
            if user := table._base_manager.filter(**{link.field.name: thing}).first():
                return no(_("It is in use: %(uses)s. Take it out of there first.") % {"uses": user})
    return YES


def can_keep_networks(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: networks of agents of change and whom they approached."""
    return _allow_coordination(actor, jurisdiction)


def can_keep_populations(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: the figures against which who was heard is held."""
    return _allow_coordination(actor, jurisdiction)


def can_count_sensitive(actor: Actor) -> Decision:
    """The site itself: no trace of a count may name anybody."""
    return can_sweep_directories(actor)


def can_moderate_organisations(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Its coordination: what enters the published mapping."""
    return _allow_coordination(actor, jurisdiction)


def can_decide_organisation(actor: Actor, organisation: Organisation) -> Decision:
    """Publish or return a registration: whoever moderates, unless it is her own organisation's."""
    allowed = can_moderate_organisations(actor, organisation.jurisdiction)
    if not allowed or not isinstance(actor, Officer):
        return allowed
    return can_judge(
        actor,
        by=queries.account_registered_as(organisation),
        bodies=queries.bodies_registered_as(organisation),
        since=organisation.registered_at.date(),
    )


def can_open_leaders(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """The roles that vocab.LEADER_READERS names, in that place; nobody else learns that the directory exists."""
    if isinstance(actor, Officer) and actor.role in LEADER_READERS and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return no(_("Only this government's coordination and facilitation may open this directory."))


def can_register_organisation(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Anybody, with or without an account: nothing is public before a mail and a decision."""
    return YES


def can_edit_organisation(actor: Actor, organisation: Organisation, token: str) -> Decision:
    """Whoever has its private link."""
    if secret.opens(token, organisation.token_hash):
        return YES
    return no(_("This link no longer works: ask for a new one."))


def can_withdraw_organisation(actor: Actor, organisation: Organisation, token: str) -> Decision:
    """Whoever has its private link, and the coordination."""
    return can_edit_organisation(actor, organisation, token) or _allow_coordination(actor, organisation.jurisdiction)


def can_write_link(actor: Actor) -> Decision:
    """Only the installation knows the secret of a link; it travels by mail."""
    return YES if isinstance(actor, System) else no(_("The link of an invitation is only sent by email."))


def can_write_to_organisation(actor: Actor, organisation: Organisation) -> Decision:
    """Anybody, to those that are published."""
    return YES if organisation.is_published else no(_("This organisation is not in the published mapping."))


def can_write_to_account(actor: Actor, account: User | None) -> Decision:
    """Anybody, while it is in use."""
    return YES if account and account.is_active else no(_("Nobody receives these messages now."))


def can_answer_relay(actor: Actor, relay: Relay) -> Decision:
    """Whoever has the link of its mail, once."""
    if relay.answered_at is not None:
        return no(_("This message was already answered. Whoever wrote may write again."))
    return YES


def can_sweep_directories(actor: Actor) -> Decision:
    """Only the installation."""
    return YES if isinstance(actor, System) else no(_("The platform does this by itself."))


def can_erase_entry(actor: Actor, jurisdiction: Jurisdiction | None) -> Decision:
    """Erase what an entry keeps apart about a person: the coordination of its place, and the installation."""
    if isinstance(actor, System):
        return YES
    if jurisdiction is None:
        return no(_("This entry belongs to no government: only whoever runs the server may erase what it keeps apart."))
    return _allow_coordination(actor, jurisdiction)


def _abilities_of_people() -> list[Ability]:
    return [
        Ability(_("Read plans, commitments, evidence and the public record"), lambda actor, place: YES),
        Ability(_("Register an organisation, and write to one"), can_register_organisation, "organisations"),
        Ability(_("Set this government's rules and the header of its pages"), can_change_jurisdiction),
        Ability(_("Manage institutions, posts and contacts; see the private ones"), can_manage_institutions),
        Ability(_("Give and end roles, and send invitations"), can_grant_office),
        Ability(_("Manage the internal directory of allies"), can_keep_allies, "allies"),
        Ability(_("Decide what enters the mapping of organisations"), can_moderate_organisations, "organisations"),
        Ability(_("Manage the networks of agents of change"), can_keep_networks, "networks"),
        Ability(_("Open the directory of neighbourhood leaders"), can_open_leaders, "leaders"),
        Ability(_("Erase by law the personal data that the record keeps apart"), can_erase_entry),
    ]


def access_matrix(jurisdiction: Jurisdiction) -> tuple[list[str], list[tuple[Any, list[tuple[str, bool]]]]]:
    """Ask every rule of a place for every role: the names of the roles, and for each ability a yes or no of each.

    The first column is anybody, without an account; one query.
    """
    roles = list(queries.roles())
    body = Institution(pk=0, jurisdiction=jurisdiction)
    actors: list[Actor] = [queries.Visitor()]
    actors += [Officer(User(pk=0), Office(pk=0, institution=body, role=role)) for role in roles]
    abilities = [*_abilities_of_people(), *(one for answer in queries.abilities.ask() for one in answer)]
    called = [str(_("Anybody")), *(role.name for role in roles)]
    rows = []
    off = list_off(jurisdiction.unused_parts)
    for one in (one for one in abilities if one.part not in off):
        said = [bool(one.asks(actor, jurisdiction)) for actor in actors]
        rows.append((one.sentence, list(zip(called, said, strict=True))))
    return called, rows


def _allow_coordination(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    if isinstance(actor, System) or coordinates(actor, jurisdiction):
        return YES
    # Whoever founds a place within its own looks after it until it has had a coordination.
    if (
        jurisdiction.parent_id
        and coordinates(actor, jurisdiction.parent_id)
        and not queries.was_coordinated(jurisdiction)
    ):
        return YES
    return no(_ONLY_COORDINATION % {"place": jurisdiction.name})
