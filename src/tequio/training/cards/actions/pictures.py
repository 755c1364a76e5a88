"""The gallery: a picture is public with its words and a consent, and is erased when that is withdrawn."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from io import BytesIO
from pathlib import PurePath
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _
from PIL import Image

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit, record
from tequio.training.actions._classroom import hold_workshop, name_workshop, take_line
from tequio.training.cards import events, queries
from tequio.training.cards.models import GalleryPicture
from tequio.training.cards.vocab import MOST_PICTURES, PREVIEW, Consent
from tequio.training.models import Workshop
from tequio.training.policies import can_follow_up_workshop, can_manage_workshop


@examine_first
@transaction.atomic
def publish_picture(*, workshop: Workshop, values: Mapping[str, Any], actor: Actor, at: datetime) -> GalleryPicture:
    """Publish an `upload`, cleaned, with `alt`, `credit`, `licence`, `consent` and perhaps `team` and `card`.

    Only the organisers see it until one says, on seeing it or as `shows_personal_data`, that it shows none.
    """
    workshop = hold_workshop(workshop)
    require(can_follow_up_workshop(actor, workshop, at))
    if values.get("consent") not in Consent.values:
        raise Refused("consent", _("Without consent it cannot be published. Ask for it first."))
    if workshop.pictures.count() >= MOST_PICTURES:
        raise Refused(None, _("A gallery has at most %(most)s pictures.") % {"most": MOST_PICTURES})
    made = GalleryPicture(workshop=workshop, consent=values["consent"], **_read_caption(workshop, values))
    said = {"title": made.alt, "credit": made.credit, "licence": values["licence"], "dated_on": None}
    said |= {"tenant": workshop.jurisdiction.urn, "actor": actor, "at": at}
    upload = values["upload"]
    upload.name = f"visualizacion{PurePath(upload.name).suffix}"  # its own may name a person, and would be public
    made.file = files.keep_file(upload=upload, **said)
    if not made.file.is_picture:
        raise Refused("upload", _("Choose a picture: JPG, PNG or WebP."))
    if workshop.pictures.filter(file__original=made.file.original_id).exists():
        raise Refused("upload", _("This picture is in the gallery already."))
    small = _shrink_picture(made.file)
    made.preview = files.keep_file(upload=small, is_scan=False, **said) if small else made.file
    made.save()
    if (answer := values.get("shows_personal_data")) is not None:
        files.review_scans(file=made.file, shows_personal_data=answer, tenant=said["tenant"], actor=actor, at=at)
        made.refresh_from_db()
    record(_tell_picture(made), actor=actor, at=at)
    return made


@transaction.atomic
def describe_picture(*, picture: GalleryPicture, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    """Correct what is said of a picture."""
    workshop = hold_workshop(picture.workshop)
    require(can_manage_workshop(actor, workshop))
    said = _read_caption(workshop, values)
    if not workshop.pictures.filter(pk=picture.pk).exclude(**said).update(**said):
        return
    record(_tell_picture(picture), actor=actor, at=at)


@transaction.atomic
def erase_picture(*, picture: GalleryPicture, actor: Actor, at: datetime) -> None:
    """Take a picture down and erase its files at once, whatever became of its workshop."""
    workshop = hold_workshop(picture.workshop)
    require(can_manage_workshop(actor, workshop))
    if (found := workshop.pictures.filter(pk=picture.pk).first()) is None:
        return
    _drop_picture(found, at)
    record(events.PictureErased(**name_workshop(workshop), picture=picture.public_id), actor=actor, at=at)


@transaction.atomic
def erase_picture_again(*, public_id: str, actor: Actor, at: datetime) -> None:
    """Erase a picture that an older backup brought back; the record tells of its erasure already."""
    if (found := GalleryPicture.objects.filter(public_id=public_id).first()) is None:
        return
    require(can_manage_workshop(actor, found.workshop))
    _drop_picture(found, at)
    audit(events.PictureErasedAgain(**name_workshop(found.workshop), picture=public_id), actor=actor, at=at)


@transaction.atomic
def erase_preview(*, file: File, actor: Actor, at: datetime) -> None:
    """Erase the small copy of a picture that was blacked out: the gallery shows the picture itself."""
    if (found := GalleryPicture.objects.filter(file=file).exclude(preview=file).first()) is None:
        return
    require(can_manage_workshop(actor, found.workshop))
    old, found.preview = found.preview, file
    found.save(update_fields=["preview"])
    files.forget_file(file=old, tenant=found.workshop.jurisdiction.urn, actor=actor, at=at)
    files.drop_bytes(hashes={old.original_id, old.public_copy_id}, actor=actor, at=at)
    audit(events.PreviewErased(**name_workshop(found.workshop), picture=found.public_id), actor=actor, at=at)


def _tell_picture(picture: GalleryPicture) -> events.PicturePublished:
    return events.PicturePublished(
        **name_workshop(picture.workshop), picture=picture.public_id, consent=picture.consent
    )


def _read_caption(workshop: Workshop, values: Mapping[str, Any]) -> dict[str, Any]:
    team, card = values.get("team"), values.get("card")
    for name, chosen in (("team", team), ("card", card)):
        if chosen and chosen.workshop_id != workshop.pk:
            raise Refused(name, _("Choose one of the options."))
    return {
        "alt": take_line("alt", values["alt"], TITLE_LENGTH),
        "credit": take_line("credit", values["credit"], CREDIT_LENGTH),
        "team": team,
        "card": card or (team and queries.cards_of(workshop).filter(handouts__team=team).first()),
    }


def _shrink_picture(file: File) -> SimpleUploadedFile | None:
    """Return a small copy of the cleaned one, unless that is small: a telephone's photograph has megabytes."""
    with stored.open(file.public_copy) as cleaned, Image.open(cleaned) as picture:
        if max(picture.size) <= max(PREVIEW):
            return None
        picture.draft(None, PREVIEW)
        small = picture.convert("RGBA")
    small.thumbnail(PREVIEW)
    ground, written = Image.new("RGB", small.size, "white"), BytesIO()
    ground.paste(small, mask=small)
    ground.save(written, "JPEG", quality=85)
    return SimpleUploadedFile("vista.jpg", written.getvalue())


def _drop_picture(picture: GalleryPicture, at: datetime) -> None:
    kept = list({picture.file, picture.preview})
    hashes = {sha256 for one in kept for sha256 in (one.original_id, one.public_copy_id)}
    picture.delete()
    for one in kept:
        files.forget_file(file=one, tenant=picture.workshop.jurisdiction.urn, actor=SYSTEM, at=at)
    files.drop_bytes(hashes=hashes, actor=SYSTEM, at=at)
