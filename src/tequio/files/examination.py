"""The slow part of keeping a file: reading it, searching it and making its public copy.

It is done before an action's transaction, which on SQLite stops all other writers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass, is_dataclass, replace
from functools import wraps
from io import BytesIO
from itertools import product
from typing import Any
from weakref import WeakKeyDictionary

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.utils.translation import gettext_lazy as _
from PIL import Image, ImageOps

from tequio.files import publiccopy, screening, sniff, storage
from tequio.files.screening.finding import Screened
from tequio.files.screening.scans import find_scans
from tequio.files.sniff import names
from tequio.kit.policy import Refused


@dataclass(frozen=True)
class Examined:
    """What personal data an upload holds, its public copy, and the scans in that."""

    found: Screened
    copy: bytes
    scans: list[str]


class _Allowed(Exception):
    """An action has come to keep a visitor's file."""


_KINDS: WeakKeyDictionary[UploadedFile[bytes], sniff.Kind] = WeakKeyDictionary()
_EXAMINED: WeakKeyDictionary[UploadedFile[bytes], Examined | Refused] = WeakKeyDictionary()
_is_trial = ContextVar("is_trial", default=False)


def examine_first[**P, T](action: Callable[P, T]) -> Callable[P, T]:
    """Examine the uploads among an atomic action's arguments before it begins.

    A visitor's are not opened unless the action allows them: it runs up to the first, is rolled back, and runs again.
    """

    @wraps(action)
    def examine_and_act(*args: P.args, **kwargs: P.kwargs) -> T:
        given: dict[str, Any] = kwargs
        uploads = [] if _is_trial.get() else [one for one in _find_uploads(given) if one not in _EXAMINED]
        if uploads and given["actor"].is_visitor:
            before = _is_trial.set(True)
            try:
                with suppress(_Allowed):
                    return action(*args, **kwargs)
            finally:
                _is_trial.reset(before)
        for upload in uploads:
            examine_ahead(upload)
        return action(*args, **kwargs)

    return examine_and_act


def _find_uploads(value: object) -> Iterator[UploadedFile[bytes]]:
    if isinstance(value, UploadedFile):
        yield value
    elif isinstance(value, Mapping | list | tuple):
        for one in value.values() if isinstance(value, Mapping) else value:
            yield from _find_uploads(one)
    elif is_dataclass(type(value)):
        yield from _find_uploads(getattr(value, "upload", None))


def examine_ahead(upload: UploadedFile[bytes]) -> None:
    """Examine an upload now, for `keep_file`, which says in its own order what is wrong with it."""
    try:
        with storage.incoming() as received:
            kind = _KINDS[upload] = identify_upload(upload, received)
            examined = _EXAMINED[upload] = examine_upload(upload, kind, received)
            storage.send_ahead(received.path, received.sha256)
        storage.send_bytes_ahead(examined.copy)
    except Refused as refusal:
        _EXAMINED[upload] = Refused(refusal.field, refusal.reason)  # its traceback would keep the upload for ever
    upload.seek(0)


def identify_upload(upload: UploadedFile[bytes], received: storage.Incoming) -> sniff.Kind:
    """Receive an upload, and say what it is. Raises Refused."""
    if _is_trial.get():
        raise _Allowed
    receive_upload(upload, received)
    name, kind = names.tidy(upload.name or ""), _KINDS.pop(upload, None)
    if kind is None or names.extension(name) != kind.extension:  # an action may have renamed it
        known, kind = kind, sniff.identify(name, received.file)
        if kind != known:
            _EXAMINED.pop(upload, None)
    return kind


def examine_upload(upload: UploadedFile[bytes], kind: sniff.Kind, received: storage.Incoming) -> Examined:
    """Search an upload and make its public copy, unless that was done ahead. Raises Refused."""
    if isinstance(examined := _EXAMINED.pop(upload, None), Refused):
        raise examined
    if examined:
        return examined
    received.file.seek(0)
    found, copy = publiccopy.make_screened(kind, received.file, screening.screen(kind, received.path))
    return Examined(found, copy, find_scans(kind, copy))


def shrink_picture(upload: UploadedFile[bytes], most: int) -> UploadedFile[bytes]:
    """Return the middle of a picture, 8 wide by 5 high, as the best WebP of at most so many bytes. Raises Refused."""
    with storage.incoming() as received:
        kind = identify_upload(upload, received)
        if kind.family != "picture":
            raise Refused("upload", _("Choose a picture: PNG or JPEG."))
        copy = examine_upload(upload, kind, received).copy
    upload.seek(0)
    with Image.open(BytesIO(copy)) as picture:
        picture.thumbnail((1920, 1920))
        # Converting sixteen bits of grey would clip them to white.
        layer = (picture.point(lambda grey: grey / 256) if picture.mode == "I;16" else picture).convert("RGBA")
    ground = Image.new("RGB", layer.size, "white")
    ground.paste(layer, mask=layer)
    for width, quality in product((480, 400, 320, 240, 160, 80), (80, 60, 40)):
        ImageOps.fit(ground, (width, width * 5 // 8)).save(written := BytesIO(), "WEBP", quality=quality, method=6)
        if written.tell() <= most:
            break
    examine_ahead(small := SimpleUploadedFile("imagen.webp", written.getvalue(), "image/webp"))
    if isinstance(examined := _EXAMINED[small], Examined):  # painted here: to paint it again would only add weight
        _EXAMINED[small] = replace(examined, copy=written.getvalue())
    return small


def check_size(size: int) -> None:
    """Raise Refused for a file of more bytes than the site takes."""
    if size > settings.FILES_LIMIT:
        too_large = _("The file is larger than %(limit)s MB. Reduce its pictures or divide it in parts.")
        raise Refused("upload", too_large % {"limit": settings.FILES_LIMIT // (1024 * 1024)})


def receive_upload(upload: UploadedFile[bytes], received: storage.Incoming) -> None:
    """Write an upload to the disk while counting and hashing it."""
    upload.seek(0)
    for chunk in upload.chunks():
        received.write(chunk)
        check_size(received.size)
    received.flush()
    if received.size == 0:
        raise Refused("upload", _("The file is empty. Check that you chose the right one."))
    if upload.size is not None and upload.size != received.size:
        raise Refused("upload", _("The upload was cut short. Send the file again."))
