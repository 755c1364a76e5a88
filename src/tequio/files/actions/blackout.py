"""Blacking out: a machine proposes boxes, whoever reviews a file draws them, and the public copy is made again."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files import picture, policies, publiccopy, queries, sniff, storage
from tequio.files.actions._copies import lock_file, name_file, remove_unclaimed, share_copy
from tequio.files.events import ScansRead, SharingDecided
from tequio.files.models import File, Screening
from tequio.files.publiccopy.blackout import Boxes
from tequio.files.screening.hints import Hinted
from tequio.files.vocab import MOST_BOXES, Cause, Sharing
from tequio.kit import text
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.paper.pdfs.boxes import WHOLE, Box
from tequio.record.actions import audit


@transaction.atomic
def keep_hints(*, file: File, hinted: Hinted, reading: str, actor: Actor, at: datetime, tenant: str = "") -> None:
    """Keep where a machine suspects personal data.

    A scan that seems to show a person's key, or a list of contacts, is private until somebody gives a reason.
    """
    require(policies.can_screen_file(actor))
    file = lock_file(file)
    kept = Screening.objects.get(file=file)
    kept.hints, kept.reading = hinted.pages, reading
    kept.cause = kept.cause or (Cause.PICTURED if hinted.is_grave else "")
    kept.save(update_fields=["hints", "reading", "cause"])
    if hinted.is_grave and not kept.sharing and not file.is_private:
        share_copy(file, None, is_private=True, left_out=file.left_out)
        _note_sharing(file, Sharing.NONE, tenant, actor, at)
    else:
        audit(ScansRead(**name_file(file, tenant), hints=sum(map(len, hinted.pages.values()))), actor=actor, at=at)


@transaction.atomic
def draw_boxes(*, file: File, page: str, boxes: Sequence[Box], actor: Actor, at: datetime, tenant: str = "") -> None:
    """Say what is to be blacked out on one page. The file is private from then on, until its reviewer decides."""
    file = lock_file(file)
    require(policies.can_decide_sharing(actor, file))
    if len(boxes) > MOST_BOXES:
        raise Refused(None, _("This page has too many boxes. Cover several lines with one."))
    is_inside = all(0 <= left < right <= WHOLE and 0 <= top < bottom <= WHOLE for left, top, right, bottom in boxes)
    if not is_inside or page not in picture.list_pages(file):
        raise Refused(None, _("A box could not be read. Draw it again."))
    kept, _made = Screening.objects.get_or_create(file=file, defaults={"rules": 0, "screened_at": at})
    drawn = sorted(map(list, set(map(tuple, boxes))), key=lambda one: (one[1], one))
    if drawn == kept.boxes.get(page, []):
        return
    kept.boxes = {name: found for name, found in (kept.boxes | {page: drawn}).items() if found}
    kept.scans, kept.shows_personal_data, kept.sharing, kept.reason = queries.list_scans(file), True, "", ""
    kept.office, kept.decided_at = actor.handle, at
    kept.save()
    share_copy(file, None, is_private=True, left_out=file.left_out)
    _note_sharing(file, Sharing.NONE, tenant, actor, at)


def publish_blackout(*, file: File, boxes: Boxes, reason: str, actor: Actor, at: datetime, tenant: str = "") -> File:
    """Let everybody read a file without what some boxes cover, and erase the copy that it had.

    Where personal data may be left, that needs a reason. The copy is made before the transaction.
    """
    require(policies.can_decide_sharing(actor, file))
    file = reload_row(File.objects.select_related("original", "screening"), file.pk)
    if not boxes:
        raise Refused(None, _("Nothing is blacked out yet. Open a page and draw a box."))
    if queries.needs_reason(file.screening, boxes) and not text.tidy(reason):
        raise Refused("reason", _("Say why everybody may read it, for whoever asks later."))
    with storage.hold_path(file.original_id) as path, path.open("rb") as original:
        copy = publiccopy.make(sniff.BY_MEDIA_TYPE[file.original.media_type], original, file.left_out, boxes)
    storage.send_bytes_ahead(copy)
    with transaction.atomic():
        before, file = file, lock_file(file)
        require(policies.can_decide_sharing(actor, file))
        kept = Screening.objects.filter(file=file)
        if file.left_out != before.left_out or kept.get().boxes != before.screening.boxes:
            raise Refused(None, _("The boxes changed meanwhile. Look at the result again."))
        decided = {"sharing": Sharing.BLACK, "reason": text.tidy(reason), "office": actor.handle, "decided_at": at}
        kept.update(boxes=boxes, shows_personal_data=True, **decided)
        old = file.public_copy_id
        share_copy(file, copy, is_private=False, left_out=file.left_out, boxes=boxes)
        transaction.on_commit(lambda: remove_unclaimed([old]), robust=True)
        queries.blacked_out.ask(file, at)
        _note_sharing(file, Sharing.BLACK, tenant, actor, at)
    return file


def _note_sharing(file: File, sharing: Sharing, tenant: str, actor: Actor, at: datetime) -> None:
    trace = SharingDecided(**name_file(file, tenant), sharing=sharing.value, public_sha256=file.public_copy_id)
    audit(trace, actor=actor, at=at)
