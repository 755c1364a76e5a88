"""A ZIP that somebody hands in, as the uploads that it holds. Nothing of it is written by its own name."""

from __future__ import annotations

import shutil
import weakref
from contextlib import ExitStack
from zipfile import ZipInfo

from django.conf import settings
from django.core.files.uploadedfile import TemporaryUploadedFile, UploadedFile
from django.utils.translation import gettext as _

from tequio.files import storage
from tequio.files.examination import examine_ahead, receive_upload
from tequio.files.sniff import names, zips
from tequio.kit.policy import Refused
from tequio.kit.zips import DAMAGE, GuardedZip, ZipLimits, ZipRefused

MOST_FILES = 20
_ENTRIES = 500  # with folders, and what a computer adds by itself
_ADDED = frozenset({".ds_store", "thumbs.db", "desktop.ini"})
_OF_OFFICES = frozenset({"[Content_Types].xml", "mimetype"})
_UTF8 = 0x800  # APPNOTE 4.4.4, bit 11

_UNPACKED: weakref.WeakKeyDictionary[UploadedFile[bytes], list[UploadedFile[bytes]]] = weakref.WeakKeyDictionary()


def is_archive(upload: UploadedFile[bytes]) -> bool:
    """Tell whether an upload is called a ZIP; an office document is one too, and is not."""
    return names.extension(names.tidy(upload.name or "")) == "zip"


def read_archive(upload: UploadedFile[bytes]) -> list[UploadedFile[bytes]]:
    """Return the files of a ZIP, each examined ahead; they last as long as it does. Raises Refused."""
    if upload not in _UNPACKED:
        with ExitStack() as held, storage.incoming() as received:
            receive_upload(upload, received)
            members = _read_members(received, held)
            weakref.finalize(upload, held.pop_all().close)
        for one in members:
            examine_ahead(one)
        _UNPACKED[upload] = members
    return _UNPACKED[upload]


def refuse_members(reasons: list[tuple[str, object]]) -> Refused:
    """Return the refusal of a whole ZIP, with the name of each file that cannot be taken, and why."""
    each = " ".join(f"«{name}»: {reason}" for name, reason in reasons)
    says = _("Nothing of the ZIP was saved. Correct or take out these files, and send it again. %(files)s")
    return Refused("upload", says % {"files": each})


def _read_members(received: storage.Incoming, held: ExitStack) -> list[UploadedFile[bytes]]:
    most = 2 * settings.FILES_LIMIT
    try:
        with GuardedZip(received.path, ZipLimits(entries=_ENTRIES, unpacked=most)) as archive:
            chosen = _choose_members(archive)
            archive.check_members(chosen)
            return [_copy_member(archive, one, held) for one in chosen]
    except ZipRefused as refusal:
        if refusal.code == "method":
            says = _("This ZIP is packed in a way that is not read. Make it again, or upload each file by itself.")
            raise Refused("upload", says) from refusal
        raise _refuse_size() from refusal
    except (*DAMAGE, OSError) as error:
        raise Refused("upload", _("This ZIP is damaged, or is no ZIP. Make it again and upload it.")) from error


def _choose_members(archive: GuardedZip) -> list[ZipInfo]:
    if not _OF_OFFICES.isdisjoint(archive.namelist()):
        raise Refused("upload", _("This is an office document, not a ZIP. Give it back its ending, such as .docx."))
    chosen = [one for one in archive.infolist() if _is_document(one.filename.replace("\\", "/"))]
    if not chosen:
        raise Refused("upload", _("This ZIP holds no files. Check that you chose the right one."))
    if len(chosen) > MOST_FILES:
        raise _refuse_size()
    if locked := [(_read_name(one), zips.LOCKED) for one in chosen if one.flag_bits & 1]:
        raise refuse_members(list(locked))
    return chosen


def _is_document(path: str) -> bool:
    *folders, name = path.split("/")
    return bool(name) and "__MACOSX" not in folders and name.lower() not in _ADDED and not name.startswith(("._", "~$"))


def _refuse_size() -> Refused:
    says = _("A ZIP may hold %(files)s files, and %(size)s MB unpacked. Divide it, or upload each file by itself.")
    return Refused("upload", says % {"files": MOST_FILES, "size": 2 * settings.FILES_LIMIT // 2**20})


def _read_name(member: ZipInfo) -> str:
    """Without its flag a name is UTF-8 all the same, or in a code page of DOS: 850 has the letters of 437, and Á."""
    if member.flag_bits & _UTF8:
        return names.tidy(member.filename)
    try:
        written = member.filename.encode("cp437")
    except UnicodeEncodeError:  # it was read from an extra field
        return names.tidy(member.filename)
    try:
        return names.tidy(written.decode())
    except UnicodeDecodeError:
        return names.tidy(written.decode("cp850"))


def _copy_member(archive: GuardedZip, member: ZipInfo, held: ExitStack) -> UploadedFile[bytes]:
    upload: UploadedFile[bytes] = TemporaryUploadedFile(_read_name(member), None, member.file_size, None)
    held.callback(upload.close)
    with archive.open(member) as packed:
        shutil.copyfileobj(packed, upload)
    return upload
