"""How a place looks: its colour, the picture and words of its front page, and the logos of its institutions."""

from __future__ import annotations

import re
from datetime import datetime

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people import policies
from tequio.people.events import ImageChanged, LogoChanged
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import INTRODUCTION_LENGTH, PICTURE_BYTES
from tequio.record.actions import audit, record
from tequio.web.accent import PATTERN


@examine_first
@transaction.atomic
def change_look(
    *,
    jurisdiction: Jurisdiction,
    accent: str,
    introduction: str,
    upload: UploadedFile[bytes] | None,
    picture_alt: str,
    forget_picture: bool,
    actor: Actor,
    at: datetime,
) -> Jurisdiction:
    """Set the colour of a place, and the picture and introduction of its front page.

    The picture has been through `files.queries.shrink_picture`. Raises Denied for whoever is not the coordination.
    """
    place = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_jurisdiction(actor, place))
    place.accent, place.introduction = _read_colour(accent), tidy(introduction)
    if len(place.introduction) > INTRODUCTION_LENGTH:
        raise Refused("introduction", _("Make it shorter: it must fit in two lines."))
    if forget_picture:
        place.picture = None
    place.picture_alt = tidy(picture_alt) if upload or place.picture else ""
    if (upload or place.picture) and not place.picture_alt:
        raise Refused("picture_alt", _("Say what the picture shows, for people who cannot see it."))
    if upload is not None:
        place.picture = files.keep_file(
            upload=upload,
            title=place.picture_alt,
            credit=place.name,
            licence=Licence.RESERVED,
            is_scan=False,
            dated_on=None,
            actor=actor,
            at=at,
            tenant=place.urn,
        )
        if not place.picture.is_picture or place.picture.public_copy.size > PICTURE_BYTES:
            raise Refused("upload", _("Choose a picture: PNG or JPEG."))
    if not has_changes(place):
        return place
    place.save()
    fact = ImageChanged(
        tenant=place.urn,
        subject=place.urn,
        has_logo=place.logo_id is not None,
        has_motto=bool(place.motto),
        official_url=place.official_url,
    )
    record(fact, actor=actor, at=at)
    return place


@examine_first
@transaction.atomic
def change_logo(
    *, institution: Institution, upload: UploadedFile[bytes] | None, actor: Actor, at: datetime
) -> Institution:
    """Set the logo that heads the papers of an institution from now on; without an upload, remove it."""
    changed = lock_row(Institution.objects.with_unlisted(), institution.pk)
    require(policies.can_act_for(actor, changed))
    tenant, changed.logo = changed.jurisdiction.urn, None
    if upload is not None:
        changed.logo = files.keep_file(
            upload=upload,
            title=changed.name,
            credit=changed.name,
            licence=Licence.RESERVED,
            is_scan=False,
            dated_on=None,
            actor=actor,
            at=at,
            tenant=tenant,
        )
        if not changed.logo.is_picture:
            raise Refused("upload", _("Choose a picture: PNG or JPEG."))
    changed.save()
    audit(LogoChanged(tenant=tenant, subject=changed.urn, institution=changed.urn), actor=actor, at=at)
    return changed


def _read_colour(typed: str) -> str:
    colour = typed.strip().removeprefix("#").lower()
    if len(colour) == 3:
        colour = "".join(one * 2 for one in colour)
    if colour and not re.fullmatch(PATTERN, colour):
        raise Refused("accent", _("Write the colour as six digits or letters from A to F, such as #0A6B5C."))
    return colour
