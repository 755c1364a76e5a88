"""Keeping the pictures of shaped texts (`illustrations.py`)."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files import policies
from tequio.files.actions._copies import name_file
from tequio.files.actions.keeping import keep_file, review_scans
from tequio.files.events import PictureAdded
from tequio.files.examination import examine_first
from tequio.files.models import File
from tequio.files.vocab import MOST_PICTURES, Licence
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit
from tequio.web.editor import NewPicture


@examine_first
@transaction.atomic
def keep_picture(
    *, picture: NewPicture, owner: str, licence: str = Licence.RESERVED, tenant: str = "", actor: Actor, at: datetime
) -> File:
    """Keep a picture for the texts of its `owner`; `picture.insert(text, file.public_id)` puts it in one.

    The owner's app asks first whether the actor writes there. Raises Refused beside the field "picture".
    """
    require(policies.can_keep_file(actor))
    if File.objects.filter(owner=owner).count() >= MOST_PICTURES:
        raise Refused(
            "picture", _("This document has %(n)s pictures already, and takes no more.") % {"n": MOST_PICTURES}
        )
    try:
        file = keep_file(
            upload=picture.upload,
            title=picture.text,
            credit=picture.credit,
            licence=licence,
            dated_on=None,
            consent=picture.consent,
            tenant=tenant,
            actor=actor,
            at=at,
        )
    except Refused as refusal:
        raise Refused("picture", refusal.reason) from refusal
    if not file.is_picture:
        raise Refused("picture", _("This is not a picture. Choose a JPEG, PNG, WebP or HEIC file."))
    file.owner = owner
    file.save(update_fields=["owner"])
    if picture.is_checked:
        file = review_scans(file=file, shows_personal_data=False, tenant=tenant, actor=actor, at=at)
    audit(PictureAdded(**name_file(file, tenant), owner=owner), actor=actor, at=at)
    return file
