"""Who may change a certificate; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no
from tequio.training.certificates.models import Certificate
from tequio.training.policies import can_manage_workshop


def can_revoke_certificate(actor: Actor, certificate: Certificate) -> Decision:
    """Revoke it, also after its name was erased."""
    allowed = can_manage_workshop(actor, certificate.workshop)
    return no(_("This certificate was revoked.")) if allowed and certificate.revoked_for else allowed


def can_correct_certificate(actor: Actor, certificate: Certificate) -> Decision:
    """Correct its name. Its holder only mends the spelling, by their registration: else they could hand it on."""
    allowed = can_revoke_certificate(actor, certificate)
    return no(_("The names were erased already.")) if allowed and not certificate.name else allowed
