"""Keeping files."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime, timedelta
from pathlib import Path

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.files import policies, publiccopy, queries, screening, sniff, storage
from tequio.files.actions._copies import lock_file, name_file, place_blob, remove_unclaimed, share_copy
from tequio.files.events import (
    BytesDropped,
    BytesKept,
    CopyRenewed,
    FileForgotten,
    FileKept,
    FileScreened,
    SharingDecided,
    UploadHeld,
)
from tequio.files.examination import examine_upload, identify_upload, receive_upload
from tequio.files.models import Blob, File, Screening
from tequio.files.screening.finding import Screened
from tequio.files.screening.scans import find_scans
from tequio.files.sniff import names
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Cause, Consent, Licence, Sharing
from tequio.kit import ids, text
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.record import queries as record
from tequio.record.actions import audit, forget_traces


@transaction.atomic
def keep_file(
    *,
    upload: UploadedFile[bytes],
    title: str,
    credit: str,
    licence: str,
    dated_on: date | None,
    actor: Actor,
    at: datetime,
    tenant: str = "",
    lists_people: bool = False,
    consent: str | None = None,
    has_pictures: bool = False,
    is_scan: bool | None = None,
) -> File:
    """Keep a file for ever, as received and as a copy that may be shown.

    The copy goes without the columns that hold personal data. A file that `lists_people` by what was said of it, or in
    which such data cannot be cut out, is private until whoever reviews it decides. `tenant` is the jurisdiction's urn,
    for the private trail; the site stands in if it is empty. Raises Refused, beside the field, if the file or what is
    said about it cannot be taken; nothing is left behind then. `consent` is None where nobody was asked; whoever was
    asked hands in no picture without it, nor a document that `has_pictures` by what was said of it.
    A scan or photo is private until `review_scans`; the content tells what is one, unless `is_scan` does.
    """
    require(policies.can_keep_file(actor))
    title, credit = text.tidy(title), text.tidy(credit)
    _check_description(title=title, credit=credit, licence=licence, dated_on=dated_on, at=at)
    with storage.incoming() as received, storage.incoming() as copy:
        kind = identify_upload(upload, received)
        if consent or (consent is not None and (has_pictures or kind.media_type.startswith("image/"))):
            _check_consent(consent)
        seen = examine_upload(upload, kind, received)
        found = replace(seen.found, cause=seen.found.cause or Cause.PEOPLE) if lists_people else seen.found
        copy.write(seen.copy)
        # Bytes first, then rows: a crash or a failed transaction leaves bytes without a row, swept after a day.
        original, public = place_blob(received, kind), place_blob(copy, kind.copy_kind)
    scans = seen.scans if is_scan is None else find_scans(kind, seen.copy, is_scan=is_scan)
    file = File.objects.create(
        public_id=ids.public_id(),
        original=original,
        public_copy=public,
        name=kind.name_copy(names.tidy(upload.name or "")),
        title=title,
        credit=credit,
        licence=licence,
        dated_on=dated_on,
        consent=consent or "",
        uploaded_at=at,
        office=actor.handle,
        is_private=bool(found.cause or scans),
        left_out=found.left_out,
        cleaner=publiccopy.CLEANER,
    )
    _save_screening(file, found, scans, at=at)
    audit(
        FileKept(
            tenant=tenant or record.urn("site", record.site()),
            subject=record.urn("file", file.public_id),
            sha256=original.sha256,
            size=original.size,
            media_type=kind.media_type,
            public_sha256=public.sha256,
            licence=licence,
        ),
        actor=actor,
        at=at,
    )
    return file


def hold_upload(*, upload: UploadedFile[bytes], actor: Actor, at: datetime, tenant: str = "") -> str:
    """Hold a file whose form was not kept, so that its sender need not choose it again.

    Returns a ticket: with it, queries.find_held_upload gives the file back to the same office. The bytes have no row,
    and are placed before the transaction; the sweep removes them a day later. Raises Refused for what no form keeps.
    """
    require(policies.can_keep_file(actor))
    with storage.incoming() as received:
        receive_upload(upload, received)
        received.place()
    trace = UploadHeld(tenant=tenant or record.urn("site", record.site()), subject=actor.handle, size=received.size)
    with transaction.atomic():
        audit(trace, actor=actor, at=at)
    return queries.write_ticket(received.sha256, names.tidy(upload.name or ""), actor)


@transaction.atomic
def hold_bytes(*, path: Path, sha256: str, actor: Actor, at: datetime) -> None:
    """Hold a file of `queries.incoming_folder()` where every machine finds it: for a day, and in no backup."""
    require(policies.can_keep_file(actor))
    size = path.stat().st_size
    storage.place(path, sha256)
    audit(BytesKept(tenant=record.urn("site", record.site()), subject=actor.handle, size=size), actor=actor, at=at)


@transaction.atomic
def keep_bytes(*, path: Path, sha256: str, media_type: str, actor: Actor, at: datetime) -> Blob:
    """Keep a file that a room made and screened itself, in `queries.incoming_folder()`; it may be gone afterwards."""
    require(policies.can_keep_file(actor))
    size = path.stat().st_size
    # The row is held first, so that drop_bytes takes nothing that is being placed; nobody sees it before the bytes.
    known = {"size": size, "media_type": media_type}
    blob, _made = Blob.objects.select_for_update().get_or_create(sha256=sha256, defaults=known)
    storage.place(path, sha256)
    audit(BytesKept(tenant=record.urn("site", record.site()), subject=actor.handle, size=size), actor=actor, at=at)
    return blob


@transaction.atomic
def drop_bytes(*, hashes: Collection[str], actor: Actor, at: datetime) -> None:
    """Remove stored bytes as soon as the transaction ends, but for those that a row of any table still names.

    What a crash or a store that is away leaves behind has no row, and goes with a later sweep.
    """
    require(policies.can_keep_file(actor))
    held = Blob.objects.select_for_update().filter(pk__in=hashes).order_by("pk").values_list("pk", flat=True)
    spare = set(hashes) - queries.named_bytes(list(held))
    if not spare:
        return
    Blob.objects.filter(pk__in=spare).delete()
    transaction.on_commit(lambda: remove_unclaimed(spare), robust=True)
    trace = BytesDropped(tenant=record.urn("site", record.site()), subject=actor.handle, count=len(spare))
    audit(trace, actor=actor, at=at)


@transaction.atomic
def forget_file(*, file: File, actor: Actor, at: datetime, tenant: str = "") -> None:
    """Erase a file that its author took back, with the traces that tell its hash.

    What else was handed in with the same bytes stays.
    """
    require(policies.can_forget_file(actor))
    blobs = {file.original_id, file.public_copy_id}
    subject = record.urn("file", file.public_id)
    file.delete()
    # Rows first: the bytes that no row names go with the next sweep, a day after they were placed; none before.
    Blob.objects.filter(pk__in=blobs - queries.named_bytes(blobs)).delete()
    forget_traces(subject=subject)
    audit(FileForgotten(tenant=tenant or record.urn("site", record.site()), subject=subject), actor=actor, at=at)


@transaction.atomic
def keep_screening(
    *, file: File, found: Screened, copy: bytes | None, actor: Actor, at: datetime, tenant: str = ""
) -> File:
    """Keep what a search of a stored file found, and set by it what everybody may read; a decision stays.

    `copy` is the new public copy, if it goes without other columns than the stored one.
    """
    require(policies.can_screen_file(actor))
    file = lock_file(file)
    if not found.cause and Screening.objects.filter(file=file, cause=Cause.PICTURED).exists():
        found = replace(found, cause=Cause.PICTURED)
    kept = _save_screening(file, found, queries.list_scans(file), at=at)
    if not kept.sharing:
        is_held = kept.withholds_scans and queries.is_unpublished(file)
        share_copy(file, copy, is_private=bool(found.cause) or is_held, left_out=found.left_out)
    trace = FileScreened(**name_file(file, tenant), cause=found.cause, public_sha256=file.public_copy_id)
    audit(trace, actor=actor, at=at)
    return file


def decide_sharing(*, file: File, sharing: str, reason: str, actor: Actor, at: datetime, tenant: str = "") -> File:
    """Say who reads a file in which personal data was found, or may be; to show it whole needs a reason.

    Its copy is made before the transaction, and in it only if the file changed meanwhile.
    """
    require(policies.can_decide_sharing(actor, file))
    file = reload_row(File.objects.select_related("original"), file.pk)
    before = file.left_out, _choose_left_out(file, sharing, reason), file.boxes
    copy = _copy_without(file, before[1], sharing)
    storage.send_bytes_ahead(copy or b"")
    with transaction.atomic():
        file = lock_file(file)
        require(policies.can_decide_sharing(actor, file))
        left_out = _choose_left_out(file, sharing, reason)
        if (file.left_out, left_out, file.boxes) != before:
            copy = _copy_without(file, left_out, sharing)
        decided = {"sharing": sharing, "reason": text.tidy(reason), "office": actor.handle, "decided_at": at}
        Screening.objects.filter(file=file).update(**decided)
        share_copy(file, copy, is_private=sharing == Sharing.NONE, left_out=left_out)
        trace = SharingDecided(**name_file(file, tenant), sharing=sharing, public_sha256=file.public_copy_id)
        audit(trace, actor=actor, at=at)
    return file


def _choose_left_out(file: File, sharing: str, reason: str) -> dict[str, list[str]]:
    """Return the columns that a decision leaves out. Raises Refused if it cannot be taken."""
    kept = Screening.objects.get(file=file)
    if sharing not in (Sharing.WHOLE, Sharing.NONE) and not (sharing == Sharing.PART and kept.left_out):
        raise Refused("sharing", _("Choose who may read it."))
    if file.is_unclean and sharing != Sharing.NONE:
        raise Refused(
            "sharing",
            _(
                "The file reveals who made it, or where. Ask whoever handed it in to save it again and hand in that "
                "version."
            ),
        )
    if sharing == Sharing.WHOLE and not text.tidy(reason):
        raise Refused("reason", _("Say why everybody may read it, for whoever asks later."))
    return dict({Sharing.WHOLE: {}, Sharing.PART: kept.left_out}.get(Sharing(sharing), file.left_out))


def _copy_without(file: File, left_out: dict[str, list[str]], sharing: str) -> bytes | None:
    if left_out == file.left_out and (not file.boxes or sharing == Sharing.NONE):
        return None
    with storage.hold_path(file.original_id) as path, path.open("rb") as original:
        return publiccopy.make(sniff.BY_MEDIA_TYPE[file.original.media_type], original, left_out)


@transaction.atomic
def review_scans(*, file: File, shows_personal_data: bool | None, actor: Actor, at: datetime, tenant: str = "") -> File:
    """Say whether the scans and photos of a file show personal data. With a yes, or no answer, it is private.

    A no overrules neither what the search found nor an earlier decision: that takes `decide_sharing`, and a reason.
    """
    file = lock_file(file)
    require(policies.can_decide_sharing(actor, file))
    if not (shows_personal_data or queries.list_unanswered_scans(file)):
        return file
    scans = queries.list_scans(file)
    kept, _made = Screening.objects.get_or_create(file=file, defaults={"rules": 0, "screened_at": at})
    kept.scans, kept.shows_personal_data, kept.office, kept.decided_at = scans, shows_personal_data, actor.handle, at
    kept.sharing, kept.reason = Sharing.NONE if shows_personal_data else "", ""
    kept.save()
    share_copy(file, None, is_private=bool(kept.cause) or shows_personal_data is not False, left_out=file.left_out)
    sharing = Sharing.NONE if file.is_private else Sharing.PART if file.left_out else Sharing.WHOLE
    trace = SharingDecided(**name_file(file, tenant), sharing=sharing.value, public_sha256=file.public_copy_id)
    audit(trace, actor=actor, at=at)
    return file


@transaction.atomic
def reopen_sharing(*, file: File, actor: Actor, at: datetime, tenant: str = "") -> File:
    """Take back the answer or decision that let everybody read a file: it is private, and waits for another.

    A decision to keep it private stays, and so do its black boxes.
    """
    file = lock_file(file)
    require(policies.can_decide_sharing(actor, file))
    kept = Screening.objects.filter(file=file).exclude(sharing=Sharing.NONE).first()
    if kept is None or not (kept.sharing or kept.shows_personal_data is False):
        return file
    kept.shows_personal_data = kept.shows_personal_data or None
    kept.sharing, kept.reason, kept.office, kept.decided_at = "", "", actor.handle, at
    kept.save()
    share_copy(file, None, is_private=True, left_out=file.left_out)
    trace = SharingDecided(**name_file(file, tenant), sharing=Sharing.NONE.value, public_sha256=file.public_copy_id)
    audit(trace, actor=actor, at=at)
    return file


@transaction.atomic
def renew_copy(*, file: File, copy: bytes | None, actor: Actor, at: datetime, tenant: str = "") -> None:
    """Put a public copy that was cleaned better in the place of the stored one.

    Without a `copy`, the stored one cannot be cleaned: everybody else stops reading it, and it stands on the desk of
    whoever reviews the file. Changes nothing if somebody decided meanwhile which columns or parts it goes without.
    """
    require(policies.can_renew_copy(actor))
    found = lock_file(file)
    if (found.left_out, found.boxes) != (file.left_out, file.boxes):
        return
    kept = Screening.objects.filter(file=found).first()
    is_private, old = found.is_private, found.public_copy_id
    if copy is None:
        found.is_unclean = is_private = True
        Screening.objects.filter(file=found).update(sharing="")
    elif found.is_unclean:
        found.is_unclean = False
        is_private = kept is not None and (bool(kept.cause) or kept.withholds_scans or kept.sharing == Sharing.NONE)
    share_copy(found, copy, is_private=is_private, left_out=found.left_out, boxes=found.boxes)
    found.cleaner, found.cleaned_at = publiccopy.CLEANER, found.cleaned_at if found.public_copy_id == old else at
    found.save(update_fields=["cleaner", "cleaned_at", "is_unclean"])
    trace = CopyRenewed(**name_file(found, tenant), public_sha256=found.public_copy_id, is_unclean=found.is_unclean)
    audit(trace, actor=actor, at=at)


def _save_screening(file: File, found: Screened, scans: list[str], *, at: datetime) -> Screening:
    said = {"cause": found.cause, "found": found.as_json(), "left_out": found.left_out, "screened_at": at}
    kept, _made = Screening.objects.update_or_create(
        file=file, defaults={"rules": screening.RULES, "scans": scans, **said}
    )
    return kept


def _check_description(*, title: str, credit: str, licence: str, dated_on: date | None, at: datetime) -> None:
    if not title:
        raise Refused("title", _("Say what the file shows, for people who cannot see it."))
    if not credit:
        raise Refused("credit", _("Say whose work it is: an institution, an organization or a person."))
    for field, value, limit in (("title", title, TITLE_LENGTH), ("credit", credit, CREDIT_LENGTH)):
        over = text.length(value) - limit
        if over > 0:
            longer = ngettext("This is %(count)s character too long.", "This is %(count)s characters too long.", over)
            raise Refused(field, longer % {"count": over})
    if licence not in Licence.values:
        raise Refused("licence", _("Choose what others may do with the file."))
    # Somewhere on earth it is already tomorrow.
    if dated_on is not None and dated_on > (at + timedelta(hours=14)).date():
        raise Refused("dated_on", _("The document's date is in the future. Check the year."))


def _check_consent(consent: str) -> None:
    if consent not in Consent.values:
        raise Refused("consent", _("Say whether the people in the picture agreed. If they did not, leave it out."))
