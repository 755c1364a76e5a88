"""People are mapped, invited, known again when they register, and forgotten."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.policies import can_cancel_registration, can_keep_list
from tequio.gatherings.registration.queries import seating_of
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit
from tequio.training.invitations import events, policies, queries
from tequio.training.invitations.actions._letters import mail_invitee
from tequio.training.invitations.models import InvitationRules, Invitee
from tequio.training.invitations.queries import Mapped, Profiles
from tequio.training.invitations.vocab import LONGEST_PROFILE, MOST_INVITEES, MOST_PROFILES

_TOLD = ("name", "institution", "profile")


@transaction.atomic
def set_profiles(*, jurisdiction: Jurisdiction, profiles: Profiles, actor: Actor, at: datetime) -> None:
    """Say which profiles a place invites from now on; none brings back the default ones."""
    require(can_manage_gatherings(actor, jurisdiction))
    if len(profiles) > MOST_PROFILES or not all(0 < len(name) <= LONGEST_PROFILE for name in profiles):
        said = _("Write up to %(n)s profiles, each with a name of up to %(most)s characters.")
        raise Refused("profiles", said % {"n": MOST_PROFILES, "most": LONGEST_PROFILE})
    InvitationRules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"profiles": list(profiles.items())})
    audit(events.ProfilesSet(tenant=jurisdiction.urn, subject=jurisdiction.urn), actor=actor, at=at)


@transaction.atomic
def map_people(*, seating: Seating, people: Sequence[Mapped], actor: Actor, at: datetime) -> int:
    """List people to invite, and return how many are new. An address that is listed has its data corrected."""
    seating = _lock_invitees(seating)
    require(policies.can_invite_people(actor, seating, at))
    listed = {one.email: one for one in seating.invitees.exclude(email="")}
    registered = dict(seating.registrations.values_list("email", "pk"))
    corrected = set()
    for one in people:
        fresh = Invitee(seating=seating, email=one.email, registration_id=registered.get(one.email))
        invitee = listed.setdefault(one.email, fresh)
        for name in _TOLD:
            if getattr(one, name) not in ("", getattr(invitee, name)):
                setattr(invitee, name, getattr(one, name))
                corrected.add(invitee.pk)
    if len(listed) > MOST_INVITEES:
        raise Refused(None, _("A workshop invites at most %(most)s people.") % {"most": f"{MOST_INVITEES:,}"})
    Invitee.objects.bulk_update([one for one in listed.values() if one.pk and one.pk in corrected], _TOLD)
    added = Invitee.objects.bulk_create([one for one in listed.values() if not one.pk])
    audit(events.PeopleMapped(**_name_list(seating), people=len(people)), actor=actor, at=at)
    return len(added)


@transaction.atomic
def send_invitations(*, seating: Seating, is_reminder: bool = False, actor: Actor, at: datetime) -> int:
    """Write to whoever was not invited yet, or remind whoever did not answer; return how many they are."""
    seating = _lock_invitees(seating)
    require(policies.can_invite_people(actor, seating, at))
    today = seating.gathering.jurisdiction.day_of(at)
    keys = list(queries.find_unwritten(seating, today, is_reminder=is_reminder).values_list("pk", flat=True))
    if not keys:
        return 0
    Invitee.objects.filter(pk__in=keys).update(**{"reminded_on" if is_reminder else "invited_on": today})
    for key in keys:
        mail_invitee.enqueue(key, is_reminder)
    audit(events.InvitationsSent(**_name_list(seating), people=len(keys), is_reminder=is_reminder), actor=actor, at=at)
    return len(keys)


@transaction.atomic
def tell_invitees(*, seating: Seating, news: str, actor: Actor, at: datetime) -> None:
    """Write how a workshop stands now to whoever was invited and is not told with its list."""
    require(can_keep_list(actor, seating))
    if not (keys := list(queries.find_silent(seating.gathering).values_list("pk", flat=True))):
        return
    for key in keys:
        mail_invitee.enqueue(key, False, news)
    audit(events.InviteesTold(**_name_list(seating), people=len(keys)), actor=actor, at=at)


@transaction.atomic
def match_newcomer(*, person: Registration, token: str, actor: Actor, at: datetime) -> None:
    """Know who joined a list for somebody who was mapped: by address, else by link, else by name and institution."""
    seating = person.seating
    require(can_keep_list(actor, seating))
    silent = seating.invitees.exclude(email="").filter(registration=None)
    near = list(silent.filter(Q(email=person.email) | Q(institution=person.institution_name)))
    found = (
        next((one for one in near if one.email == person.email), None)
        or queries.invitee_by_token(seating, token)
        or next((one for one in near if one.institution and fold(one.name) == person.plain_name), None)
    )
    if found is None or found.registration_id:
        return
    found.registration = person
    found.save(update_fields=["registration"])
    audit(events.InviteeRegistered(**_name_list(seating), invitee=found.public_id), actor=actor, at=at)


@transaction.atomic
def follow_join(*, kept: Registration, gone: Registration, actor: Actor, at: datetime) -> None:
    """Know whoever was invited by the registration to which theirs is joined."""
    require(can_keep_list(actor, kept.seating))
    theirs = Invitee.objects.filter(registration=gone)
    if (first := theirs.first()) is None:
        return
    theirs.update(registration=kept)
    audit(events.InviteeRegistered(**_name_list(kept.seating), invitee=first.public_id), actor=actor, at=at)


@transaction.atomic
def remove_invitee(*, invitee: Invitee, actor: Actor, at: datetime) -> None:
    """Take off somebody who was listed by mistake. Their registration, if they have one, stays."""
    require(can_keep_list(actor, invitee.seating))
    invitee.delete()
    audit(events.InviteesErased(**_name_list(invitee.seating), people=1), actor=actor, at=at)


@transaction.atomic
def erase_invitees(
    *, seating: Seating, declining: Sequence[Invitee] | None = None, has_link: bool = False, actor: Actor, at: datetime
) -> None:
    """Erase the names, addresses and institutions of those who decline, or else of everybody. The counts stay."""
    require(can_cancel_registration(actor, seating, has_link=has_link))
    named = seating.invitees.exclude(email="")
    if declining is not None:
        named = named.filter(pk__in=[one.pk for one in declining])
    if not (count := named.update(name="", email="", institution="", has_declined=declining is not None)):
        return
    audit(events.InviteesErased(**_name_list(seating), people=count), actor=actor, at=at)


def _lock_invitees(seating: Seating) -> Seating:
    """Lock the gathering, as its list does, and read its terms anew."""
    held = lock_row(Gathering.objects.select_related("jurisdiction"), seating.gathering_id)
    return seating_of(held) or seating


def _name_list(seating: Seating) -> dict[str, Any]:
    return {"tenant": seating.gathering.jurisdiction.urn, "subject": seating.gathering.urn}
