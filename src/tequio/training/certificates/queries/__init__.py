"""Reads of certificates: for whoever issues them, and for their holders."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core import signing
from django.db.models import Case, F, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce
from django.shortcuts import get_object_or_404

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries import find_attendees
from tequio.kit.text import fold
from tequio.people.models import Contact, Jurisdiction, Post
from tequio.people.vocab import ContactKind
from tequio.training.certificates.models import Certificate, CertificateList
from tequio.training.models import Workshop

_LINKS = "training.certificate"


def all_certificates() -> QuerySet[Certificate]:
    """Return every certificate with all that its sheet and its mail need."""
    related = ("workshop__gathering__jurisdiction", "issued_in", "registration__seating__gathering")
    return Certificate.objects.select_related(*related)


def search_certificates(workshop: Workshop, text: str = "") -> QuerySet[Certificate]:
    """Return the certificates of a workshop that still have a name, and in it all of some words."""
    by_name = Q(*(("plain_name__contains", word) for word in fold(text).split()[:8]))
    return workshop.certificates.exclude(name="").filter(by_name).select_related("registration")


def find_uncertified(workshop: Workshop, again: Certificate | None = None) -> QuerySet[Registration]:
    """Return who attended and never had a certificate; or the holder of one, if all of theirs were revoked."""
    came = find_bare(workshop)
    return came.filter(certificates=again) if again else came.filter(certificates=None)


def find_bare(workshop: Workshop) -> QuerySet[Registration]:
    """Return who attended and has no valid certificate."""
    return find_attendees(workshop.gathering).exclude(name="").exclude(certificates__revoked_for="")


def list_posts(place: Jurisdiction) -> QuerySet[Post]:
    """Return the posts of the directory that can sign."""
    found = Post.objects.listed().filter(institution__jurisdiction=place, institution__ended_on=None, merged_into=None)
    return found.select_related("institution")


def pair_with_names(posts: QuerySet[Post], on: date) -> list[tuple[Post, str]]:
    """Return each post with the name of whoever held it on a day; without one, unless the directory publishes it."""
    held = Contact.objects.filter(Q(ends_on=None) | Q(ends_on__gte=on), post=OuterRef("pk"), kind=ContactKind.NAME)
    held = held.order_by(F("ends_on").asc(nulls_last=True), "-pk")
    name = held.annotate(shown=Case(When(is_public=True, then="value"), default=Value(""))).values("shown")[:1]
    return [(one, vars(one)["holder"] or "") for one in posts.annotate(holder=Subquery(name))]


def find_with_last_signers(workshops: QuerySet[Workshop], public_id: str) -> tuple[Workshop, list[str]]:
    """Return a workshop, and the public ids of the posts that signed its organiser's last certificates. One query."""
    lists = CertificateList.objects.alias(organiser=Coalesce("workshop__gathering__convener_id", 0)).filter(
        workshop__gathering__jurisdiction=OuterRef("gathering__jurisdiction"),
        organiser=Coalesce(OuterRef("gathering__convener_id"), 0),
    )
    last = Subquery(lists.order_by("-pk").values("document")[:1])
    found = get_object_or_404(
        workshops.select_related("gathering__seating").annotate(last_list=last), public_id=public_id
    )
    return found, [one["post"] for one in json.loads(vars(found)["last_list"] or "{}").get("signers", ())]


def read_signers(says: Mapping[str, Any]) -> tuple[tuple[str, str, str], ...]:
    """Return name, post and institution of whoever signs a list."""
    signers = says.get("signers", ())
    posts = Post.objects.listed().filter(public_id__in=[one["post"] for one in signers if one["post"]])
    names = {post.public_id: name for post, name in pair_with_names(posts, date.fromisoformat(says["issued_on"]))}
    return tuple((names.get(one["post"], ""), one["title"], one["institution"]) for one in signers)


def write_holder_token(certificate: Certificate) -> str:
    """Return the secret of a holder's private link. It is the same in each mail, and ends with the name."""
    return signing.Signer(salt=_LINKS, sep=".").sign(certificate.public_id)


def certificate_by_token(token: str, place: Jurisdiction) -> Certificate | None:
    """Return the certificate that a private link opens."""
    try:
        public_id = signing.Signer(salt=_LINKS, sep=".").unsign(token)
    except signing.BadSignature:
        return None
    return (
        all_certificates().exclude(name="").filter(public_id=public_id, workshop__gathering__jurisdiction=place).first()
    )
