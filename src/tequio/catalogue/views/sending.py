"""Sending a file of any size in the same memory, and leaving a thread to everybody else.

The web server takes a piece when its client has read the last ones: a slow client keeps a thread while it reads.
One that has stopped reading keeps it only until somebody else needs it.
"""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable, Iterator
from typing import BinaryIO
from weakref import WeakSet

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase, StreamingHttpResponse
from django.utils.cache import get_conditional_response
from django.utils.translation import gettext as _

from tequio.web.problems import Unavailable
from tequio.web.stalled import hang_up_on_stalled

SHORT = 500_000  # bytes that are handed to the server at once
QUICK = 2.0  # seconds in which a proxy or a neighbour has taken a long file: its turn is worth waiting for
STALLED = 30.0  # seconds in which a client that still reads has taken something
_PIECE, _AGAIN = 256 * 1024, 10
_TURN = threading.Condition()


class _Sending:
    """A long file on its way. Its turn ends when the server closes it, or when nobody knows of it any more."""

    def __init__(self, file: BinaryIO) -> None:
        self.file, self.since = file, time.monotonic()

    def __iter__(self) -> Iterator[bytes]:
        while piece := self.file.read(_PIECE):
            yield piece

    def close(self) -> None:
        self.file.close()
        with _TURN:
            _SENDING.discard(self)
            _TURN.notify()


_SENDING: WeakSet[_Sending] = WeakSet()


def send_file(
    request: HttpRequest, open_file: Callable[[], BinaryIO], *, name: str, media_type: str, size: int, tag: str
) -> HttpResponseBase:
    """Answer with open data under a strong entity tag. Raises Unavailable while slow clients have all turns."""
    answer = get_conditional_response(request, etag=f'"{tag}"')
    if answer is None:
        if request.method == "HEAD" or size <= SHORT:
            with open_file() as file:
                body = StreamingHttpResponse([] if request.method == "HEAD" else [file.read()])
        else:
            body = StreamingHttpResponse(wait_for_turn(open_file()))
        body["Content-Type"], body["Content-Length"] = media_type, str(size)
        body["Content-Disposition"] = f'attachment; filename="{name}"'
        return mark_open(body, tag)
    return mark_open(answer, tag)


def mark_open(answer: HttpResponseBase, tag: str) -> HttpResponseBase:
    """Let any page read an answer, and any cache keep it that asks here each time: what was erased must not live on."""
    answer["ETag"], answer["Cache-Control"] = f'"{tag}"', "public, no-cache"
    answer["Access-Control-Allow-Origin"], answer["Access-Control-Expose-Headers"] = "*", "ETag, Content-Disposition"
    return answer


def wait_for_turn(file: BinaryIO) -> _Sending:
    """Return a long file as pieces to send, which whoever asks closes. Raises Unavailable while no turn is free."""
    turns = max(1, settings.WEB_THREADS - 1)
    freed_at = time.monotonic() if len(_SENDING) >= turns and hang_up_on_stalled(STALLED) else -math.inf
    with _TURN:
        while len(begun := [one.since for one in _SENDING]) >= turns:
            if (left := max(freed_at, *begun) + QUICK - time.monotonic()) <= 0:
                file.close()
                says = _("Several people are downloading large files right now. Yours starts when one of them ends.")
                raise Unavailable(_("Your download is waiting for its turn"), says, seconds=_AGAIN)
            _TURN.wait(left)
        _SENDING.add(sending := _Sending(file))
    return sending
