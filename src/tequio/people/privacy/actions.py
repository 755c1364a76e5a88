"""A place publishes its privacy notice."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.people.privacy import policies, queries
from tequio.people.privacy.events import PrivacyNoticePublished
from tequio.people.privacy.models import PrivacyNotice
from tequio.record.actions import audit

_SHORT = ("controller", "address", "transfers", "own_url", "exempt")


@transaction.atomic
def publish_notice(
    *,
    jurisdiction: Jurisdiction,
    controller: str,
    address: str,
    unit_address: str = "",
    unit_contact: str = "",
    legal_basis: str = "",
    transfers: str = "",
    own_url: str = "",
    exempt: Sequence[str] = (),
    actor: Actor,
    at: datetime,
) -> PrivacyNotice:
    """Publish the next version, frozen with the register's words of today; none if it would say the same."""
    place = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_publish_notice(actor, place))
    stated: dict[str, Any] = {
        "controller": controller,
        "address": address,
        "unit_address": unit_address,
        "unit_contact": unit_contact,
        "legal_basis": legal_basis,
        "transfers": transfers,
        "own_url": own_url,
        "exempt": [one.code for one in queries.list_collected(place) if one.code in exempt and not one.is_sensitive],
    }
    with translation.override(settings.LANGUAGE_CODE):
        sections = queries.write_sections(place, stated)
    last = place.privacy_notices.first()
    if last and (last.stated, last.sections) == (stated, sections) and not queries.list_changes(place):
        return last
    made = place.privacy_notices.create(
        number=last.number + 1 if last else 1,
        published_on=place.day_of(at),
        stated=stated,
        sections=sections,
        language=settings.LANGUAGE_CODE,
    )
    place.short_notice = {name: stated[name] for name in _SHORT} | {"hashes": queries.hash_collected(place)}
    place.save(update_fields=["short_notice"])
    audit(PrivacyNoticePublished(tenant=place.urn, subject=place.urn, number=made.number), actor=actor, at=at)
    return made
