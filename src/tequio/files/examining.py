"""The slow part of keeping a file: reading it, searching it and making its public copy. It needs no database."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from typing import Any, ParamSpec, TypeVar
from weakref import WeakKeyDictionary

from django.conf import settings
from django.core.files.uploadedfile import UploadedFile
from django.utils.translation import gettext_lazy as _

from tequio.files import publiccopy, screening, sniff, storage
from tequio.files.screening.finding import Screened
from tequio.files.sniff import names
from tequio.kit.policy import Refused

P = ParamSpec("P")
T = TypeVar("T")

_EXAMINED: WeakKeyDictionary[UploadedFile[bytes], tuple[Screened, bytes]] = WeakKeyDictionary()


def examine_first(action: Callable[P, T]) -> Callable[P, T]:
    """Let an action examine an office's uploads before its transaction begins, which on SQLite stops all writers.

    A visitor's file is not opened before the action has allowed it.
    """

    @wraps(action)
    def examine_and_act(*args: P.args, **kwargs: P.kwargs) -> T:
        given: dict[str, Any] = kwargs
        for value in () if given["actor"].is_visitor else given.values():
            if isinstance(value, UploadedFile):
                examine_ahead(value)
        return action(*args, **kwargs)

    return examine_and_act


def examine_ahead(upload: UploadedFile[bytes]) -> None:
    """Examine an upload now, for `keep_file`, which says in its own order what is wrong with it."""
    with suppress(Refused), storage.incoming() as received:
        receive_upload(upload, received)
        kind = sniff.identify(names.tidy(upload.name or ""), received.file)
        _EXAMINED[upload] = examine_upload(upload, kind, received)
    upload.seek(0)


def examine_upload(upload: UploadedFile[bytes], kind: sniff.Kind, received: storage.Incoming) -> tuple[Screened, bytes]:
    """Return what personal data an upload holds, and its public copy. Raises Refused."""
    return _EXAMINED.pop(upload, None) or publiccopy.make_screened(
        kind, received.file, screening.screen(kind, received.path)
    )


def receive_upload(upload: UploadedFile[bytes], received: storage.Incoming) -> None:
    """Write an upload to the disk while counting and hashing it."""
    upload.seek(0)
    for chunk in upload.chunks():
        received.write(chunk)
        if received.size > settings.FILES_LIMIT:
            limit = {"limit": settings.FILES_LIMIT // (1024 * 1024)}
            too_large = _("The file is larger than %(limit)s MB. Reduce its pictures or divide it in parts.")
            raise Refused("upload", too_large % limit)
    received.flush()
    if received.size == 0:
        raise Refused("upload", _("The file is empty. Check that you chose the right one."))
    if upload.size is not None and upload.size != received.size:
        raise Refused("upload", _("The upload was cut short. Send the file again."))
