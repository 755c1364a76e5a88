"""Reads of files: their bytes, and who may see them."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any, BinaryIO

from django.core import signing
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.db.models import ManyToOneRel, Q

from tequio.files import publiccopy, screening, storage
from tequio.files.archives import is_archive as is_archive
from tequio.files.archives import read_archive as read_archive
from tequio.files.archives import refuse_members as refuse_members
from tequio.files.examination import check_size as check_size
from tequio.files.examination import examine_ahead as examine_ahead
from tequio.files.examination import examine_first as examine_first
from tequio.files.examination import shrink_picture as shrink_picture
from tequio.files.illustrations import Illustrated as Illustrated
from tequio.files.illustrations import find_pictures as find_pictures
from tequio.files.illustrations import illustrated as illustrated
from tequio.files.illustrations import list_kept_pictures as list_kept_pictures
from tequio.files.illustrations import read_pictures as read_pictures
from tequio.files.models import Blob, File, Screening
from tequio.files.publiccopy.blackout import Boxes
from tequio.files.screening.finding import WHOLE, Screened
from tequio.files.screening.hints import is_covered
from tequio.files.screening.scans import find_scans
from tequio.files.sniff import BY_MEDIA_TYPE, KINDS, names
from tequio.files.storage import send_ahead as send_ahead
from tequio.files.storage import send_bytes_ahead as send_bytes_ahead
from tequio.files.vocab import Cause, Consent
from tequio.kit.actor import Actor
from tequio.kit.cache import is_empty
from tequio.kit.crawl import Brought
from tequio.kit.slot import Slot
from tequio.record.queries.beside import PublicFile
from tequio.web.richtext import PictureStore


@dataclass(frozen=True)
class Anybody:
    """Whoever comes from the street: what she may see may be cached for all."""

    handle: str = "urn:tequio:anybody"
    is_visitor: bool = True


@dataclass(frozen=True)
class Use:
    """What a file was handed in for, and the page where it stands."""

    title: str
    url: str


@dataclass(frozen=True)
class Cleaned:
    """What may be shown of something from the web, why not to everybody, and how many pictures or columns it lacks."""

    body: bytes
    media_type: str
    extension: str
    cause: str
    left_out: int


@dataclass(frozen=True)
class Gist:
    """The longer words of a page, those that are in none of its menus, and where it leads if that is all it does."""

    words: set[str]
    own_words: set[str]
    onward: str


# Filled by this room itself (intake.py), for whoever brings something from the web.
cleaners: Slot[[Brought, Callable[[str], bytes], str], Cleaned] = Slot("files.cleaners")
gists: Slot[[Brought], Gist | None] = Slot("files.gists")

# A held upload has no row: tasks.remove_leftovers takes its bytes after a day.
_HELD, _HELD_FOR = "files.held", timedelta(days=1)

# Filled by the rooms above: of some files (by pk), which may this actor see? Unsaid is no.
visibility: Slot[[Collection[int], Actor], Collection[int]] = Slot("files.visibility")
# The same about originals, whose metadata may tell more than the public copy. Visitors are never asked about.
originals: Slot[[Collection[int], Actor], Collection[int]] = Slot("files.originals")
# Of some files, of which does this actor decide who reads them? Visitors are never asked about.
judges: Slot[[Collection[int], Actor], Collection[int]] = Slot("files.judges")
# What some files prove or belong to. Only asked for whoever knows what was found in them.
uses: Slot[[Collection[int]], Mapping[int, Use]] = Slot("files.uses")
# Which files were announced as a list of people: they begin private, whatever is found in them.
people_lists: Slot[[Collection[int]], Collection[int]] = Slot("files.people_lists")
# Told when parts of a public copy were blacked out: a room erases what it made from the old one.
blacked_out: Slot[[File, datetime], None] = Slot("files.blacked_out")


def visible(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the files whose public copy an actor may see: shown by a room, and not private to others."""
    shown = _ask_slot(visibility, pks, actor)
    private = set(File.objects.filter(pk__in=shown, is_private=True).values_list("pk", flat=True)) if shown else set()
    return shown - private | (private & known(private, actor) if private else set())


def shown(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the files that a room shows to an actor, though their copy may be private: it is told that they are."""
    return _ask_slot(visibility, pks, actor)


def judged(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the files of which an actor decides who reads them."""
    return set() if actor.is_visitor else _ask_slot(judges, pks, actor)


def known(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the files of which an actor may know what was found in them: its office's own, and those that it reviews."""
    return visible_originals(pks, actor) | judged(pks, actor)


def screenings_of(pks: Collection[int]) -> dict[int, Screening]:
    """Return what was found in some files, by file, for whoever handed them in; none of a file without findings."""
    found = Screening.objects.filter(file__in=set(pks)).select_related("file") if pks else ()
    return {one.file_id: one for one in found if one.has_findings}


def screenings_for(actor: Actor, pks: Collection[int]) -> dict[int, Screening]:
    """Return the same of the files of which an actor may know what was found."""
    found = {} if actor.is_visitor else screenings_of(pks)
    judges_of = judged(found, actor) if found else set()
    allowed = judges_of | (visible_originals(found, actor) if found else set())
    for pk in judges_of:
        found[pk].may_decide = True
    return {pk: one for pk, one in found.items() if pk in allowed}


def list_scans(file: File) -> list[str]:
    """Return the scans and photos of a file; one that was stored before they were looked for is examined now."""
    kept = getattr(file, "screening", None)
    if kept and kept.scans is not None:
        return list(kept.scans)
    if file.is_inherited:
        return []
    try:
        with open(file.public_copy) as copy:
            return find_scans(BY_MEDIA_TYPE[file.public_copy.media_type], copy.read())
    except FileNotFoundError:  # a backup may bring it back
        return ["1"]


def list_unanswered_scans(file: File | None) -> list[str]:
    """Return the scans and photos of a file unless somebody has answered or decided about them."""
    kept = getattr(file, "screening", None)
    is_settled = kept and (kept.sharing or kept.shows_personal_data is not None)
    return [] if file is None or is_settled else list_scans(file)


def read_unboxed(file: File) -> bytes:
    """Return the public copy of a file as it is without black boxes. Raises Refused and FileNotFoundError."""
    if not file.boxes and (file.cleaner == publiccopy.CLEANER or file.is_unclean):
        with open(file.public_copy) as copy:
            return copy.read()
    with hold_path(file.original) as path, path.open("rb") as original:
        return publiccopy.make(BY_MEDIA_TYPE[file.original.media_type], original, file.left_out)


def list_open_hints(kept: Screening, boxes: Boxes, page: str) -> list[dict[str, Any]]:
    """Return the hints of a page that some boxes leave in sight."""
    return [one for one in kept.hints.get(page, ()) if not is_covered(one["box"], boxes.get(page, ()))]


def needs_reason(kept: Screening, boxes: Boxes) -> bool:
    """Tell whether a copy with some boxes may still hold what kept its file private, or what a machine suspects."""
    return kept.cause not in ("", Cause.PICTURED) or any(list_open_hints(kept, boxes, page) for page in kept.hints)


def list_twins(file: File, actor: Actor) -> list[File]:
    """Return the other files, not private, that were handed in with the same bytes and that an actor reviews."""
    found = File.objects.filter(original=file.original_id, is_private=False, screening__isnull=False).exclude(
        pk=file.pk
    )
    mine = judged(pks, actor) if (pks := [one.pk for one in found]) else set()
    return [one for one in found if one.pk in mine]


def undecided(actor: Actor) -> list[File]:
    """Return the files that nobody reads until an actor decides, the oldest first.

    A table whose columns were left out is shown, and needs no decision. A scan that an earlier release published
    without asking is shown too, and needs one.
    """
    if actor.is_visitor or is_empty("files"):
        return []
    waiting = (
        File.objects.filter(screening__sharing="").select_related("screening").exclude(screening__cause=Cause.WAITING)
    )
    unanswered = Q(screening__scans__0__isnull=False, screening__shows_personal_data=None)
    found = list(waiting.filter(Q(is_private=True) | unanswered).order_by("uploaded_at", "pk"))
    mine = judged([one.pk for one in found], actor)
    return [one for one in found if one.pk in mine]


def uses_of(pks: Collection[int]) -> dict[int, Use]:
    """Return what some files were handed in for, where their room says so."""
    found: dict[int, Use] = {}
    for answer in uses.ask_lazily(pks) if pks else ():
        found.update(answer)
        if found.keys() >= set(pks):
            break
    return found


def visible_originals(pks: Collection[int], actor: Actor) -> set[int]:
    """Keep the files whose original an actor may see."""
    return set() if actor.is_visitor else _ask_slot(originals, pks, actor)


def people_lists_among(pks: Collection[int]) -> set[int]:
    """Keep the files that were announced as a list of people."""
    return set(pks) & {pk for answer in people_lists.ask(pks) for pk in answer}


def is_public(file: File) -> bool:
    """Tell whether everybody may see a file's public copy."""
    return not file.is_private and bool(shown([file.pk], Anybody()))


def is_unpublished(file: File) -> bool:
    """Tell whether a file is private, or belongs to something that is not public yet."""
    return file.is_private or (not is_public(file) and bool(uses_of([file.pk])))


def public_copies(hashes: Collection[str]) -> dict[str, PublicFile]:
    """Return the public copies among some hashes that everybody may see now. An original that differs is not given."""
    found = File.objects.filter(public_copy__in=set(hashes)).select_related("public_copy")
    rows = {file.pk: file.public_copy for file in found}
    public = visible(rows, Anybody()) if rows else set()
    return {rows[pk].sha256: PublicFile(rows[pk].size, partial(open, rows[pk])) for pk in sorted(public)}


def named_bytes(hashes: Collection[str]) -> set[str]:
    """Keep the hashes of stored bytes that some row names, in whatever table."""
    found: set[str] = set()
    for relation in Blob._meta.get_fields(include_hidden=True):
        if isinstance(relation, ManyToOneRel):
            column = relation.field.attname
            rows = relation.field.model._base_manager.filter(**{f"{column}__in": hashes})
            found.update(rows.order_by().values_list(column, flat=True).distinct())
    return found


def screen_table(path: Path) -> Screened:
    """Search a whole CSV that a job wrote for personal data, as any file that is handed in."""
    return screening.screen(KINDS["csv"], path, WHOLE)


def holds(blob: Blob) -> bool:
    """Tell whether a blob's bytes are on the disk."""
    return storage.holds(blob.sha256)


def stayed_behind(blob: Blob) -> bool:
    """Tell whether bytes are only cited here: an ark tells the hash of an original, and brings its public copy."""
    named = File.objects.filter(Q(original=blob) | Q(public_copy=blob))
    return named.exists() and not named.filter(Q(is_inherited=False) | Q(public_copy=blob, is_private=False)).exists()


def open(blob: Blob) -> BinaryIO:
    """Open a blob's bytes for reading; the caller closes them."""
    return storage.open(blob.sha256)


def hold_path(blob: Blob) -> AbstractContextManager[Path]:
    """Lend a blob's bytes as a file on this machine, to be read only."""
    return storage.hold_path(blob.sha256)


def incoming_folder() -> Path:
    """Return where to make files that are to be kept: from there they are moved, not copied."""
    return storage.temporaries()


def open_incoming() -> AbstractContextManager[storage.Incoming]:
    """Open a file in that folder which hashes what it is given; it is gone afterwards, kept or not."""
    return storage.incoming()


def open_held(sha256: str) -> BinaryIO:
    """Open what `actions.hold_bytes` holds; raise FileNotFoundError if it has gone."""
    return storage.open(sha256)


def tidy_name(name: str) -> str:
    """Return a file's name as a stranger wrote it, made fit to show and to save."""
    return names.tidy(name)


def name_original(file: File) -> str:
    """Return what a file is called as it was received; its own name is that of its public copy."""
    kind = BY_MEDIA_TYPE.get(file.original.media_type)
    return names.change_extension(file.name, kind.extension) if kind and kind.copy_kind is not kind else file.name


def is_document_name(name: str) -> bool:
    """Tell whether the ending of a name is that of a kind of file which is no picture."""
    kind = KINDS.get(names.extension(names.tidy(name)))
    return kind is not None and kind.family != "picture"


def write_ticket(sha256: str, name: str, actor: Actor) -> str:
    """Sign what an office takes its held upload back with."""
    return signing.dumps([sha256, name, actor.handle], salt=_HELD)


def find_held_upload(ticket: str, actor: Actor) -> UploadedFile[bytes] | None:
    """Return an upload that was held for an actor's office; None if it has gone, or was never theirs."""
    sha256, name = _read_ticket(ticket, actor)
    try:
        with storage.open(sha256) as kept:
            return SimpleUploadedFile(name, kept.read())
    except ValueError, FileNotFoundError:
        return None


def name_held_upload(ticket: str, actor: Actor) -> str:
    """Return the name of an upload that was held for an actor's office."""
    return _read_ticket(ticket, actor)[1]


def _read_ticket(ticket: str, actor: Actor) -> tuple[str, str]:
    try:
        sha256, name, office = signing.loads(ticket, salt=_HELD, max_age=_HELD_FOR)
    except signing.BadSignature:
        return "", ""
    return (sha256, name) if office == actor.handle else ("", "")


def _ask_slot(slot: Slot[[Collection[int], Actor], Collection[int]], pks: Iterable[int], actor: Actor) -> set[int]:
    asked = set(pks)
    left = set(asked)
    for answer in slot.ask_lazily(asked, actor):
        left.difference_update(answer)
        if not left:
            break
    return asked - left


def open_picture_store(owner: str, actor: Actor | None) -> PictureStore:
    """Return the pictures of an owner's texts as whoever writes them reaches them, with those that are held."""
    return PictureStore(
        owner,
        Consent.choices,
        lambda text: find_pictures(owner, text, is_public=False),
        lambda ticket: find_held_upload(ticket, actor) if actor else None,
    )
