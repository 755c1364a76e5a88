"""Reads of invitations: profiles, whom the directory knows, private links, and who answered."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.conf import settings
from django.core import signing
from django.db.models import Q, QuerySet
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.vocab import LONGEST_NAME
from tequio.kit.text import fold
from tequio.people.models import Contact, Jurisdiction, Post
from tequio.people.queries import institution_called
from tequio.people.vocab import ContactKind
from tequio.training.invitations.models import InvitationRules, Invitee
from tequio.training.invitations.vocab import DEFAULT_PROFILES, Reply

Profiles = dict[str, list[str]]


@dataclass(frozen=True)
class Mapped:
    """Somebody to invite, as a list or the directory tells."""

    email: str
    name: str = ""
    institution: str = ""
    profile: str = ""


def find_own_profiles(place: Jurisdiction) -> Profiles:
    """Return the profiles that a place wrote, if it did."""
    own = InvitationRules.objects.filter(jurisdiction=place).values_list("profiles", flat=True).first()
    return dict(own or ())


def profiles_of(place: Jurisdiction) -> Profiles:
    """Return the profiles that a place invites, each with the words of its posts."""
    with translation.override(settings.LANGUAGE_CODE):  # their names are kept with each person
        return find_own_profiles(place) or {str(name): list(words) for name, words in DEFAULT_PROFILES}


def label_profiles(profiles: Profiles) -> dict[str, str]:
    """Return how each profile reads: a default one in the reader's language, a place's own as it was written."""
    with translation.override(settings.LANGUAGE_CODE):
        usual = {str(name): name for name, _words in DEFAULT_PROFILES}
    return {name: str(usual.get(name, name)) for name in profiles}


def match_profile(text: str, profiles: Profiles) -> str:
    """Return the profile that a text names, else the first with a word in it; or none."""
    plain = fold(text)
    named = [name for name in profiles if fold(name) == plain]
    fitting = (
        name
        for name, words in profiles.items()
        for one in (name, *words)
        if re.search(rf"\b{re.escape(fold(one))}\b", plain)
    )
    return named[0] if named else next(fitting, "")


def map_directory(place: Jurisdiction, on: date, profiles: Profiles, *, public_only: bool) -> list[Mapped]:
    """Return the addresses in use of the posts that fit a profile."""
    lasting = Q(ends_on=None) | Q(ends_on__gte=on)
    posts = Post.objects.listed().filter(lasting, institution__jurisdiction=place, merged_into=None)
    contacts = Contact.objects.filter(lasting, Q(is_public=True) if public_only else Q(), post__in=posts)
    by_post: dict[Post, dict[str, list[str]]] = {}
    for one in contacts.select_related("post__institution__merged_into").order_by("pk"):
        by_post.setdefault(one.post, {}).setdefault(one.kind, []).append(one.value)
    found = []
    for post, known in by_post.items():
        duty = " transparencia" if post.institution.transparency_post_id == post.pk else ""
        names, mails = known.get(ContactKind.NAME, []), known.get(ContactKind.EMAIL, [])
        name = names[0][:LONGEST_NAME] if len(names) == 1 else ""  # of several, nothing tells whose each address is
        if profile := match_profile(post.label + duty, profiles):
            found += [Mapped(mail.lower(), name, post.institution.current.name, profile) for mail in mails]
    return found


def list_invitees(seating: Seating) -> list[Invitee]:
    """Return everybody who was mapped, by institution; also those who are only counted by now."""
    return list(seating.invitees.select_related("registration").order_by("institution", "name", "pk"))


def find_unwritten(seating: Seating, on: date, *, is_reminder: bool) -> QuerySet[Invitee]:
    """Return who is still to be invited; or to be reminded, which happens once and not on the day of the invitation."""
    silent = seating.invitees.exclude(email="").filter(registration=None)
    return silent.filter(invited_on__lt=on, reminded_on=None) if is_reminder else silent.filter(invited_on=None)


def find_silent(gathering: Gathering) -> QuerySet[Invitee]:
    """Return who was invited, and neither declined nor stands on the list with their address."""
    listed = Registration.objects.filter(seating__gathering=gathering).values("email")
    invited = Invitee.objects.filter(seating__gathering=gathering, registration=None, invited_on__isnull=False)
    return invited.exclude(email="").exclude(email__in=listed)


def count_replies(invitees: Sequence[Invitee]) -> list[tuple[str, Counter[str]]]:
    """Count who was mapped, was invited, registered and came: for each profile, and last in all."""
    rows: dict[str, Counter[str]] = {}
    for one in invitees:
        steps = {
            "mapped": 1,
            "invited": one.invited_on,
            "registered": one.registration,
            "came": one.reply == Reply.CAME,
        }
        rows.setdefault(one.profile or _("No profile"), Counter()).update(
            step for step, is_so in steps.items() if is_so
        )
    return [*sorted(rows.items()), (_("In all"), sum(rows.values(), Counter()))]


def sign_invitation(invitee: Invitee) -> str:
    """Return the secret of an invitation. It is signed, not stored, so that a reminder brings the same."""
    return _make_invitation_signer().sign(invitee.public_id)


def invitee_by_token(seating: Seating, token: str) -> Invitee | None:
    """Return whom a secret invites, unless they were erased."""
    try:
        public_id = _make_invitation_signer().unsign(token)
    except signing.BadSignature:
        return None
    return seating.invitees.exclude(email="").filter(public_id=public_id).first()


def prefill_registration(seating: Seating, token: str) -> dict[str, Any] | None:
    """Return what the form of a registration holds for whoever was invited."""
    if (invitee := invitee_by_token(seating, token)) is None:
        return None
    body = institution_called(seating.gathering.jurisdiction, invitee.institution)
    where = {"institution": body.public_id} if body and body.is_listed else {"other_institution": invitee.institution}
    return {"name": invitee.name, "email": invitee.email, **where}


def _make_invitation_signer() -> signing.Signer:
    return signing.Signer(salt="training.invitation", sep=".")
