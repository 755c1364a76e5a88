"""How every large download is answered: a browser watches it being written, and a program waits for it.

The machine that is asked writes it (web/keeper.py). The view runs for each request, and decides who may ask.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from threading import Lock, get_ident
from time import monotonic, sleep
from typing import IO, Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.utils.crypto import constant_time_compare, salted_hmac
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.kit.dependencies import forbid_caching
from tequio.kit.policy import Refused
from tequio.kit.slot import Slot
from tequio.web import excel, keeper
from tequio.web.page import keep_private, page
from tequio.web.problems import Unavailable, accepts_page
from tequio.web.rate import FROM_WITHIN, answer_too_many

Tell = Callable[[int], object]  # hears how many per cent are done

SHELVES = "large"  # the folder of the shelves whose mark is `mark_taken_back`
PATIENCE = 120.0  # seconds that a program waits while somebody else writes
# In an address: which state of the data somebody waits for, while others go on changing them; and that they watch it.
_COPY, _WATCHING = "copia", "avance"
# They end the address: elsewhere they may name columns of a table.
_ADDED = re.compile(rf"(?:^|&){_COPY}=[0-9a-f]{{24}}(&{_WATCHING}=1)?$")
_LOOK = 0.5  # seconds
_COUNTING = Lock()
_WAITING: set[int] = set()  # the threads of this process in which a program waits

# Filled from above: what changes with any change of the site, and what only with an erasure or a withdrawal.
states: Slot[[], object] = Slot("web.states")
taken_back: Slot[[], object] = Slot("web.taken_back")


def hash_words(*words: object) -> str:
    """Return a part of a file's name, which nobody outside can invent: its end signs its beginning."""
    return _sign(_hash_text(repr(words))[:16])


def _sign(beginning: str) -> str:
    return beginning + _hash_text(beginning)[:8]


def _hash_text(text: str) -> str:
    return salted_hmac("tequio.web.large", text, algorithm="sha256").hexdigest()


def mark_taken_back() -> str:
    """Return a mark of all that was ever erased or withdrawn."""
    return hash_words(taken_back.ask())


@dataclass(frozen=True, kw_only=True)
class Download:
    """A large file that somebody may have."""

    shelf: str
    name: str  # tells apart all who may get different files
    write: keeper.Writer
    send: Callable[[IO[bytes]], HttpResponseBase]
    context: Mapping[str, Any]  # for the page; the usual one takes `title` and `back_url`
    template: str = "web/writing.html"
    state: str = field(default_factory=lambda: hash_words(states.ask()))
    mark: Callable[[], str] = mark_taken_back
    seconds: int = keeper.KEPT_SECONDS
    is_pinned: bool = True  # whether an address may name an earlier state
    is_office: bool = False
    is_spent: Callable[[], bool] = bool  # asked before it is written
    retry_after: int = 0  # seconds; with these a program does not wait, but is told to ask again

    def name_copy(self, state: str) -> keeper.Copy:
        """Return its file for a state of the data, under the present mark."""
        return keeper.Copy(self.mark(), self.name + state, self.shelf, self.seconds)


def is_browser(request: HttpRequest) -> bool:
    """Tell whether a page may stand for the file. Java's client names HTML too, but only browsers name XHTML."""
    accepted = request.headers.get("Accept", "")
    return accepted == "text/html" or "application/xhtml+xml" in accepted


def is_watching(request: HttpRequest) -> bool:
    """Tell whether the page of progress asks, which is told that the file is ready before it gets it."""
    added = _ADDED.search(request.META.get("QUERY_STRING", ""))
    return bool(added and added[1])


def answer_download(request: HttpRequest, download: Download) -> HttpResponseBase:
    """Hand over a file that is written, or have it written. Raises the Refused that its writer raised."""
    forbid_caching()
    # A state that another machine named is taken as it is: what is written now is at least as new.
    asked = request.GET.get(_COPY, "")
    state = asked if download.is_pinned and constant_time_compare(asked, _sign(asked[:16])) else download.state
    if FROM_WITHIN in request.META or not (is_browser(request) or download.retry_after):
        return _wait_for_file(request, download, state)
    copy = download.name_copy(state)
    if not is_watching(request) and (file := copy.open()):
        return download.send(file)
    if refusal := _begin_writing(request, download, copy, keeper.begin_copy):
        return refusal
    address = f"{request.path}?{_read_query(request)}&{_COPY}={state}".replace("?&", "?")
    if accepts_page(request):
        return _show_progress(request, download, copy, address)
    if asked != state:
        return keep_private(redirect(address))
    raise Unavailable(_("We are preparing your file"), _("Open the same link again."), seconds=download.retry_after)


def _read_query(request: HttpRequest) -> str:
    """Return what was asked, as it came: `request.GET` hides that a workbook was."""
    return QueryDict(_ADDED.sub("", request.META.get("QUERY_STRING", ""))).urlencode()


def list_asked(request: HttpRequest) -> list[tuple[str, list[str]]]:
    """Return `request.GET` without what the page of progress added, for a view that refuses unknown words."""
    added = _ADDED.search(request.META.get("QUERY_STRING", ""))
    ours = QueryDict(added[0] if added else "")
    return [(word, values[:-1] if word in ours else values) for word, values in request.GET.lists()]


def _begin_writing(
    request: HttpRequest, download: Download, copy: keeper.Copy, begin: Callable[..., None]
) -> HttpResponse | None:
    """Begin, if nobody has and the turn is free; return the answer to whoever has asked too often."""
    if copy.count_written() is not None or copy.is_whole:
        return None
    if copy.has_failed:
        if reason := copy.read_refusal():
            raise Refused(None, reason)
        raise Unavailable(_("The file could not be prepared"), _("Try again in a minute."))
    if turn := keeper.take_turn(copy.shelf, is_office=download.is_office):
        if download.is_spent():
            turn.close()
            return answer_too_many(request)
        begin(copy, download.write, turn)
    return None


def _wait_for_file(request: HttpRequest, download: Download, state: str) -> HttpResponseBase:
    """Answer a program that may never ask twice. Its request keeps a thread anyhow, so that thread writes."""
    last = monotonic() + PATIENCE
    while True:
        copy = download.name_copy(state)
        if refusal := _begin_writing(request, download, copy, keeper.write_copy):
            return refusal
        if file := copy.open():
            return download.send(file)
        if not copy.has_failed:
            with _take_seat(last):
                sleep(_LOOK)


@contextmanager
def _take_seat(last: float) -> Iterator[None]:
    """Let this thread wait, if one is left for whoever writes and one for pages."""
    with _COUNTING:
        if monotonic() >= last or len(_WAITING) >= max(1, settings.WEB_THREADS - 2):
            says = _("Several people are downloading large files right now. Yours starts when one of them ends.")
            raise Unavailable(_("Your download is waiting for its turn"), says, seconds=60)
        _WAITING.add(get_ident())
    try:
        yield
    finally:
        _WAITING.remove(get_ident())


def _show_progress(request: HttpRequest, download: Download, copy: keeper.Copy, address: str) -> HttpResponse:
    """Show how far a file is, on a page that asks again by itself, and at last for the file."""
    written, is_whole = copy.count_written(), copy.is_whole
    again = address if is_whole else f"{address}&{_WATCHING}=1"
    told = {**download.context, "written": written, "is_whole": is_whole, "again": again}
    answer = keep_private(page(request, download.template, status=202, **told))
    answer["Refresh"] = f"{int(not is_whole)}; url={again}"
    return answer


def answer_by_size(
    request: Any,
    make: Callable[[Tell], HttpResponse],
    *,
    is_large: bool,
    title: str,
    back_url: str,
    shelf: str = "files",
    version: object = "",
) -> HttpResponseBase:
    """Answer with the file that `make` returns: at once if it is small, or if the site itself asks.

    `version` tells apart contents that change without a fact or a trace.
    """
    if not is_large or FROM_WITHIN in request.META:
        return make(int)
    is_office = not request.actor.is_visitor
    whose = (request.user.pk, request.actor.handle if is_office else "")
    asked = [one for one in QueryDict(_read_query(request)).lists() if one[0] not in (_COPY, _WATCHING)]
    download = Download(
        shelf=f"{SHELVES}/{shelf}",
        name=hash_words(request.build_absolute_uri(request.path), asked, get_language(), whose, version),
        write=partial(_write_answer, request, make),
        send=_read_answer,
        context={"title": title, "back_url": back_url},
        is_office=is_office,
    )
    return answer_download(request, download)


def _write_answer(request: HttpRequest, make: Callable[[Tell], HttpResponse], file: IO[bytes], tell: Tell) -> None:
    """Write an answer's headers on one line, and then its body."""
    answer: Any = make(tell)
    if answer["Content-Type"].startswith("text/csv") and excel.choose_ending(request, "csv") == "xlsx":
        answer = excel.turn_into_workbook(request, answer)
    file.writelines([json.dumps(dict(answer.headers)).encode(), b"\n", answer.content])


def _read_answer(file: IO[bytes]) -> HttpResponse:
    with file:
        headers = json.loads(file.readline()) | {"Cache-Control": "private, no-store"}
        return HttpResponse(file.read(), headers=headers)


def count_off[T](things: Collection[T], tell: Tell, last: int = 95) -> Iterator[T]:
    """Yield some things, and tell how far that is on the way to a percentage."""
    for number, one in enumerate(things):
        tell(last * number // len(things))
        yield one
    tell(last)


def count_stream[T](rows: Iterable[T], total: int, tell: Tell, first: int = 0, last: int = 95) -> Iterator[T]:
    """Yield at most `total` rows as they come, and tell now and then how far that is between two percentages."""
    for number, row in enumerate(rows):
        if not number % 1000:
            tell(first + (last - first) * number // max(1, total))
        yield row


def count_batches[T](keys: Sequence[T], size: int, tell: Tell, last: int = 95) -> Iterator[Sequence[T]]:
    """Yield some keys, so many at a time, and tell how far that is."""
    return (keys[start : start + size] for start in count_off(range(0, len(keys), size), tell, last))


def list_kept() -> list[str]:
    """Return the shelves under the usual mark on which this machine has files."""
    return sorted({f"{SHELVES}/{path.parent.name}" for path in keeper.find_shelf(SHELVES).glob("*/*-*")})
