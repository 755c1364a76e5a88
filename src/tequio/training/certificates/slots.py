"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from django.utils.translation import gettext as _

from tequio.gatherings.queries import REPORT, Panel
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries import correctors, erasers, join_warnings, joiners
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now
from tequio.training.certificates import actions
from tequio.training.certificates.models import Certificate
from tequio.training.models import Workshop
from tequio.training.queries import panels, tools
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    tools.add(lambda workshop: [Link(_("Certificates of attendance"), workshop.address("certificates"))])
    panels.add(offer_verifying)
    erasers.add(lambda people: actions.erase_holders(people=people, actor=SYSTEM, at=now()))
    correctors.add(_follow_correction)
    joiners.add(_follow_join)
    join_warnings.add(_warn_of_certificates)


def offer_verifying(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a workshop that issued certificates to where they are verified."""
    del actor, at
    return Panel(REPORT + 35, "training/certificates/_panel.html", {}) if workshop.certificates.exists() else None


def _follow_correction(person: Registration, changed: Collection[str], actor: Actor, at: datetime) -> None:
    if "name" in changed or "email" in changed:
        actions.follow_holder(person=person, is_renamed="name" in changed, actor=actor, at=at)


def _follow_join(kept: Registration, gone: Registration, actor: Actor, at: datetime) -> None:
    actions.follow_holder(person=kept, double=gone, is_renamed=True, actor=actor, at=at)


def _warn_of_certificates(one: Registration, other: Registration) -> str:
    valid = Certificate.objects.filter(registration__in=[one, other], revoked_for="").count()
    if valid > 1:
        return _("They have 2 certificates. The one with the name that you keep stays; the other is revoked for good.")
    return _("The certificate stays valid, with the name that you keep.") if valid else ""
