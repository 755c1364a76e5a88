"""Issuing, correcting and revoking certificates, and forgetting whose they were."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.vocab import LONGEST_NAME
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold
from tequio.people.models import Post
from tequio.people.queries import Officer
from tequio.record.actions import audit, record
from tequio.training.actions._classroom import hold_workshop, name_workshop, take_line
from tequio.training.certificates import events, policies, queries
from tequio.training.certificates.actions._letters import send_certificate
from tequio.training.certificates.models import Certificate, CertificateList
from tequio.training.certificates.queries.verifying import make_code, seal_name
from tequio.training.certificates.vocab import MOST_SIGNERS, PADDING, Ground
from tequio.training.models import Workshop
from tequio.training.policies import can_follow_up_workshop, can_manage_workshop


@transaction.atomic
def issue_certificates(
    *,
    workshop: Workshop,
    again: Certificate | None = None,
    signers: Sequence[Post | None] = (None,),
    actor: Actor,
    at: datetime,
) -> list[Certificate]:
    """Issue and mail a certificate to whoever attended and never had one; or a new one for one that was revoked.

    Among `signers`, None is the office that issues them. A new one is signed by whoever signed the revoked one.
    """
    workshop = hold_workshop(workshop)
    require(can_follow_up_workshop(actor, workshop, at))
    made = []
    for person in queries.find_uncertified(workshop, again):
        name, code = (again or person).name, make_code()
        made.append(
            Certificate(
                workshop=workshop, registration=person, name=name, plain_name=fold(name), code=code, key=hash_text(code)
            )
        )
    if not made:
        raise Refused(None, _("Everybody who was checked in already has a certificate."))
    signed = json.loads(again.issued_in.document).get("signers") if again else None
    signed = signed or _describe_signers(workshop, signers, actor)
    document, text = encode_document(_describe_certificates(workshop, made, at) | {"signers": signed})
    listed = CertificateList.objects.create(workshop=workshop, document=document, sha256=text)
    for one in made:
        one.issued_in = listed
    # In another order than the door's, by which an erased one could be matched to a profile.
    for one in Certificate.objects.bulk_create(sorted(made, key=lambda one: one.key)):
        if one.registration and one.registration.email:
            send_certificate.enqueue(one.pk)
    record(events.CertificatesIssued(**name_workshop(workshop), text=text), actor=actor, at=at)
    return made


@transaction.atomic
def correct_certificate(*, certificate: Certificate, name: str, actor: Actor, at: datetime) -> None:
    """Correct a misspelt name, and tell its holder. The code stays."""
    certificate = _lock_certificate(certificate)
    require(policies.can_correct_certificate(actor, certificate))
    name = take_line("name", name, LONGEST_NAME)
    if name == certificate.name:
        return
    certificate.name, certificate.plain_name = name, fold(name)
    certificate.save()
    send_certificate.enqueue(certificate.pk, True)
    about, seal = name_workshop(certificate.workshop), seal_name(certificate.code, name)
    record(events.CertificateCorrected(**about, key=certificate.key, seal=seal), actor=actor, at=at)


@transaction.atomic
def revoke_certificate(*, certificate: Certificate, ground: str, actor: Actor, at: datetime) -> None:
    """Revoke a certificate for good, and tell its holder why."""
    certificate = _lock_certificate(certificate)
    require(policies.can_revoke_certificate(actor, certificate))
    if ground not in Ground.values:
        raise Refused("ground", _("Choose one of the options."))
    certificate.revoked_for = ground
    certificate.save()
    send_certificate.enqueue(certificate.pk)
    about = name_workshop(certificate.workshop)
    record(events.CertificateRevoked(**about, key=certificate.key, ground=ground), actor=actor, at=at)


@transaction.atomic
def follow_holder(
    *, person: Registration, double: Registration | None = None, is_renamed: bool, actor: Actor, at: datetime
) -> None:
    """Leave somebody one valid certificate, with their name if it `is_renamed`, and mail it to their address.

    They take those of their `double`. Of two the one stays that bears the name; the other is revoked.
    """
    theirs = queries.all_certificates().filter(registration__in=list(filter(None, [person, double])))
    if not (found := list(theirs.order_by("pk"))):
        return
    require(can_manage_workshop(actor, found[0].workshop))
    theirs.update(registration=person)
    valid = sorted((one for one in found if not one.revoked_for), key=lambda one: one.plain_name != person.plain_name)
    for one in valid[1:]:
        revoke_certificate(certificate=one, ground=Ground.TWICE, actor=actor, at=at)
    for one in valid[:1]:
        if is_renamed and one.name != person.name:
            correct_certificate(certificate=one, name=person.name, actor=actor, at=at)
        else:
            send_certificate.enqueue(one.pk)
    audit(events.HolderFollowed(**name_workshop(found[0].workshop)), actor=actor, at=at)


@transaction.atomic
def erase_holders(*, people: QuerySet[Registration], actor: Actor, at: datetime) -> None:
    """Erase the names and codes of some people of one workshop. Their papers go on being verified."""
    theirs = queries.all_certificates().filter(registration__in=people)
    if (first := theirs.first()) is None:
        return
    require(can_manage_workshop(actor, first.workshop))
    theirs.update(name="", plain_name="", code="", registration=None)
    audit(events.HoldersErased(**name_workshop(first.workshop)), actor=actor, at=at)


def _lock_certificate(certificate: Certificate) -> Certificate:
    return reload_row(hold_workshop(certificate.workshop).certificates, certificate.pk)


def _describe_signers(workshop: Workshop, posts: Sequence[Post | None], actor: Actor) -> list[dict[str, str]]:
    """Name posts, never people: the list is public for ever."""
    posts = list(dict.fromkeys(posts))
    if len(posts) > MOST_SIGNERS or not set(posts) <= {None, *queries.list_posts(workshop.jurisdiction)}:
        raise Refused(None, _("Choose up to three posts of the directory."))
    signers = []
    for post in posts:
        if post:
            signers.append({"post": post.public_id, "title": post.label, "institution": post.institution.name})
        elif isinstance(actor, Officer):
            own = actor.office.institution
            signers.append({"post": "", "title": actor.office.title.removesuffix(f" · {own}"), "institution": own.name})
    return signers


def _describe_certificates(workshop: Workshop, made: Sequence[Certificate], at: datetime) -> dict[str, Any]:
    met, place = workshop.gathering, workshop.jurisdiction
    decoys = {hash_text(make_code()): hash_text(make_code()) for _one in range(-len(made) % PADDING)}
    return {
        "type": "certificates",
        "workshop": workshop.urn,
        "title": met.title,
        "on": met.on.isoformat(),
        "hours": str(workshop.hours),
        "authority": (met.answerer or place).name,
        "place": place.name,
        "issued_on": place.day_of(at).isoformat(),
        "seals": decoys | {one.key: seal_name(one.code, one.name) for one in made},
    }
