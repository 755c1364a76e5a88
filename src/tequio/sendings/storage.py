"""The one table of sendings."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from threading import Event, Thread
from typing import Any

from django.contrib.sessions.backends.base import UpdateError
from django.core.files.uploadedfile import UploadedFile
from django.db import Error, IntegrityError, connection
from django.db.models import Sum
from django.http import HttpRequest
from django.utils.crypto import salted_hmac
from django.utils.datastructures import MultiValueDict

from tequio.files.actions import hold_upload
from tequio.files.queries import find_held_upload
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.people.vocab import SENSITIVE
from tequio.sendings.models import Sending
from tequio.sendings.sealing import open_content, seal_content
from tequio.sendings.vocab import BEING_DONE, FIELD, PATIENCE, RENEWED_EVERY, WAITING
from tequio.web.forms import UNKEPT

_NOT_TYPED = ("csrfmiddlewaretoken", FIELD)


def hash_content(name: str, request: HttpRequest, *, without: Sequence[str] = ()) -> str:
    """Return what tells one content of a form from another: its address, files, and fields `without` some.

    A password may be among them: nobody can try one on the table without the form's name and the secret key. Sensitive
    answers never are: a session keeps such a hash beside its account, and their few values are soon tried.
    """
    left_out = (*_NOT_TYPED, *without)
    sent = ((name, values) for name, values in request.POST.lists() if SENSITIVE not in name)
    fields = [(name, values) for name, values in sent if name.rpartition("-")[2] not in left_out]
    files = [(field, one.name, _hash_upload(one)) for field, one in _list_uploads(request)]
    content = json.dumps([request.get_full_path(), fields, files])
    return salted_hmac(f"tequio.sendings.content {name}", content, algorithm="sha256").hexdigest()


def find_sending(name: str) -> Sending | None:
    """Return what is known of a form."""
    return Sending.objects.filter(pk=_hash_name(name)).first()


def wait_for_sending(name: str) -> Sending | None:
    """Return what is known of a form, once nobody is at its work; after a while, though somebody is."""
    end = time.monotonic() + PATIENCE
    while (found := find_sending(name)) and found.is_being_done(now()) and time.monotonic() < end:
        time.sleep(0.1)
    return found


def begin_work(name: str, content: str, found: Sending | None) -> bool:
    """Take on the work of a form, of which this was found; tell whether nobody was quicker."""
    if found is None:
        try:
            Sending.objects.create(form=_hash_name(name), content=content, at=now())
        except IntegrityError:
            return False
        return True
    same = Sending.objects.filter(pk=found.pk, at=found.at, status=found.status)
    return same.update(content=content, at=now(), status=BEING_DONE, sealed=b"") == 1


def renew_work(name: str) -> Callable[[], None]:
    """Say again and again that somebody is at the work of a form; return what ends this."""
    ended = Event()

    def renew() -> None:
        while not ended.wait(RENEWED_EVERY):
            with suppress(Error):  # the next time, then
                Sending.objects.filter(pk=_hash_name(name), status=BEING_DONE).update(at=now())
            connection.close()

    Thread(target=renew, daemon=True).start()
    return ended.set


def keep_answer(name: str, status: int, about: dict[str, Any], body: bytes) -> None:
    """Keep how a form was answered."""
    sealed = seal_content(name, about, body)
    Sending.objects.filter(pk=_hash_name(name)).update(at=now(), status=status, sealed=sealed, size=0)


def save_session(request: HttpRequest) -> None:
    """Save the session before the answer is known to others: a second click goes on in it."""
    if request.session.modified and not request.session.is_empty():
        with suppress(UpdateError):  # signed out meanwhile: Django answers that
            request.session.save()


def forget_sending(name: str) -> None:
    """Forget what was sent."""
    Sending.objects.filter(pk=_hash_name(name)).delete()


def count_waiting(owner: str) -> int:
    """Count the bytes that wait for somebody."""
    return Sending.objects.filter(owner=owner, status=WAITING).aggregate(n=Sum("size"))["n"] or 0


def keep_request(
    name: str, request: HttpRequest, content: str, *, whose: list[Any], owner: str, repeats: str = ""
) -> None:
    """Keep all that was typed, and its files, to be sent again. Raises Refused for a file that no form could keep.

    If it `repeats` the form of that name, it goes on only after `confirm_request`.
    """
    uploads = _list_uploads(request)
    about = {
        "whose": whose,
        "repeats": repeats,
        "address": request.get_full_path(),
        "fields": request.POST.urlencode(),
        "files": [
            (field, "" if field == UNKEPT else hold_upload(upload=one, actor=SYSTEM, at=now()))
            for field, one in uploads
        ],
    }
    sealed = seal_content(name, about)
    size = len(sealed) + sum(one.size or 0 for field, one in uploads if field != UNKEPT)
    row = {"content": content, "at": now(), "status": WAITING, "sealed": sealed, "owner": owner, "size": size}
    Sending.objects.update_or_create(pk=_hash_name(name), defaults=row)


def confirm_request(name: str, whose: list[Any]) -> None:
    """Let what repeats another form go on, if it waits for whoever says so."""
    waiting = Sending.objects.filter(pk=_hash_name(name), status=WAITING)
    found = waiting.first()
    opened = open_content(name, found.sealed) if found else None
    if opened and opened[0]["whose"] == whose:
        waiting.update(sealed=seal_content(name, opened[0] | {"repeats": ""}))


def open_files(about: dict[str, Any]) -> MultiValueDict[str, UploadedFile[bytes]] | None:
    """Return the files that were kept with a form; None if one is gone."""
    files = MultiValueDict[str, UploadedFile[bytes]]()
    for field, ticket in about["files"]:
        upload = find_held_upload(ticket, SYSTEM)
        if upload is None:
            return None
        files.appendlist(field, upload)
    return files


def sweep_sendings(before: datetime) -> int:
    """Delete what was sent before an instant; return how much."""
    return Sending.objects.filter(at__lt=before).delete()[0]


def _hash_name(name: str) -> str:
    return sha256(name.encode()).hexdigest()


def _list_uploads(request: HttpRequest) -> Sequence[tuple[str, UploadedFile[bytes]]]:
    return [(field, one) for field, several in request.FILES.lists() for one in several]


def _hash_upload(upload: UploadedFile[bytes]) -> str:
    digest = sha256()
    for chunk in upload.chunks():
        digest.update(chunk)
    upload.seek(0)
    return digest.hexdigest()
