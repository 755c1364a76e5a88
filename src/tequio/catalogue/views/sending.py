"""Sending a file of any size, or a range of it, in bounded memory, and leaving a thread to everybody else.

Long answers take turns (web/turns.py).

Whoever reads a file in place asks for many ranges at once, and gives up if one is refused. A range therefore takes no
turn: it is handed to the server whole, which sends it without a thread, as long as there is room for it in memory.
"""

from __future__ import annotations

import sys
import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import lru_cache
from io import BufferedReader
from pathlib import Path
from typing import IO, BinaryIO, cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse

from tequio.catalogue.models import Version
from tequio.catalogue.views.ranges import read_range
from tequio.tables.store.files import hash_file
from tequio.web import large
from tequio.web.conditions import tag_answer
from tequio.web.problems import Unavailable, answer_problem
from tequio.web.stalled import count_unfinished, hang_up_on_stalled
from tequio.web.turns import STALLED, wait_for_turn

SHORT = 500_000  # bytes that are always handed to the server at once
LONGEST_RANGE, ROOM = 32 << 20, 128 << 20  # bytes of a range that is so too, and of all that wait there
_FETCHED = 4 * 1024 * 1024
_COUNTING = threading.Lock()
_HANDED: list[int] = []  # the lengths of the ranges that the server may still hold


def send_file(
    request: HttpRequest, open_file: Callable[[], BinaryIO], *, name: str, media_type: str, size: int, tag: str
) -> HttpResponseBase:
    """Answer with open data under a strong entity tag. Raises Unavailable while slow clients have all turns."""
    if unchanged := check_conditions(request, tag):
        return unchanged
    part = _choose_range(request, size, tag)
    answer: HttpResponseBase
    if part is not None and not part:
        answer = answer_problem(416, "Range Not Satisfiable", f"The file has {size} bytes.")
        answer["Content-Range"] = f"bytes */{size}"
    else:
        answer = StreamingHttpResponse(_read_file(request, open_file(), part, size), status=206 if part else 200)
        answer["Content-Type"], answer["Content-Length"] = media_type, str(len(part) if part else size)
        answer["Content-Disposition"] = f'attachment; filename="{name}"'
        if part:
            answer["Content-Range"] = f"bytes {part.start}-{part[-1]}/{size}"
    answer["Accept-Ranges"] = "bytes"
    return mark_open(answer, tag)


def send_copy(request: HttpRequest, path: Path, *, name: str, media_type: str) -> HttpResponseBase:
    """Answer with a file that this machine made. Its entity tag is its SHA-256, as that of a stored one."""
    made = path.stat()
    tag = _hash_copy(path, made.st_ino, made.st_mtime_ns)
    return send_file(request, lambda: path.open("rb"), name=name, media_type=media_type, size=made.st_size, tag=tag)


def watch_copy(
    request: HttpRequest,
    version: Version,
    ending: str,
    make: Callable[[large.Tell], object],
    respond: Callable[[], HttpResponseBase],
) -> HttpResponseBase:
    """Make a file in the background. It stands among the version's copies: the download's own file stays empty."""

    def write(_file: IO[bytes], tell: large.Tell) -> None:
        with suppress(Unavailable):  # sending meets it again, and says it
            make(tell)

    def send_made(file: IO[bytes]) -> HttpResponseBase:
        file.close()
        return respond()

    context = {"title": version.dataset.title, "back_url": version.get_absolute_url()}
    shelf, name = f"{large.SHELVES}/tables", large.hash_words(version.pk, ending)
    return large.answer_download(
        request, large.Download(shelf=shelf, name=name, write=write, send=send_made, context=context)
    )


@lru_cache(maxsize=4096)
def _hash_copy(path: Path, *_made: int) -> str:
    return hash_file(path)


def check_conditions(request: HttpRequest, tag: str) -> HttpResponseBase | None:
    """Return the 304 or the 412 that a request's conditions ask for, if any."""
    answer = tag_answer(request, HttpResponse(), f'"{tag}"')
    return None if answer.status_code == 200 else mark_open(answer, tag)


def mark_open(answer: HttpResponseBase, tag: str) -> HttpResponseBase:
    """Let any cache keep an answer that asks here each time: what was erased must not live on."""
    answer["ETag"], answer["Cache-Control"] = f'"{tag}"', "public, no-cache"
    return answer


def _choose_range(request: HttpRequest, size: int, tag: str) -> range | None:
    """Return what `read_range` does. HEAD has no ranges, save the one by which duckdb-wasm learns that GET has."""
    asked = request.headers.get("Range", "")
    is_the_same = request.headers.get("If-Range", f'"{tag}"') == f'"{tag}"'
    return read_range(asked, size) if is_the_same and (request.method == "GET" or asked == "bytes=0-") else None


def _read_file(request: HttpRequest, file: BinaryIO, part: range | None, size: int) -> Iterable[bytes]:
    length = 0 if request.method == "HEAD" else len(part) if part else size
    file.seek(part.start if part else 0)
    if length > SHORT and not (part and _find_room(request, length)):
        return wait_for_turn(file, length)
    pieces = []
    with file:  # `read1` takes from a bucket no more than is asked for
        while length and (piece := cast("BufferedReader", file).read1(min(length, _FETCHED))):
            pieces.append(piece)
            length -= len(piece)
    return [b"".join(pieces)]


def _find_room(request: HttpRequest, length: int) -> bool:
    """Tell whether the server may hold one more range, and count it.

    It does not say when one has left. But in HTTP/1 it holds one for each connection that has yet to send something:
    at worst, the longest.
    """
    if length > LONGEST_RANGE or sys.platform != "linux" or not request.META["SERVER_PROTOCOL"].startswith("HTTP/1"):
        return False
    with _COUNTING:
        _HANDED[:] = sorted(_HANDED, reverse=True)[: count_unfinished()]
        if has_room := sum(_HANDED) + length <= ROOM:
            _HANDED.append(length)
    if not has_room:
        hang_up_on_stalled(STALLED)
    return has_room
