"""Reads of certificates: for whoever issues them, and for their holders."""

from __future__ import annotations

from django.core import signing
from django.db.models import Q, QuerySet

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries import find_attendees
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.training.certificates.models import Certificate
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
