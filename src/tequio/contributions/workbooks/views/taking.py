"""The files of a matrix, for anybody: a small one at once, a large one after a page that tells how far it is."""

from __future__ import annotations

import os
import re
from functools import partial
from hashlib import sha256
from io import BytesIO
from typing import IO

from django.http import Http404, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.contributions.matrix import queries as matrix
from tequio.contributions.models import Thread
from tequio.contributions.workbooks import exports, queries
from tequio.contributions.workbooks.vocab import AT_ONCE, MOST_LARGE, MOST_PRINTED
from tequio.kit import clock, urn
from tequio.kit.build import identify_build
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web import keeper
from tequio.web.downloads import TYPES
from tequio.web.page import keep_private, page
from tequio.web.problems import Unavailable, accepts_page
from tequio.web.rate import answer_too_many, is_spent
from tequio.web.turns import wait_for_turn

# In an address: which state of the matrix somebody waits for, while others go on answering; and that they watch it.
_COPY, _WATCHING = "copia", "avance"
_AGAIN = 1  # seconds


def matrix_of(request: Request, kind: str, thing: str) -> tuple[Thread, Resolved]:
    """Return the review that an address names, and its thing; 404 unless everybody may see it."""
    if (found := matrix.find_matrix(request.jurisdiction, kind, thing)) is None:
        raise Http404
    return found


@require_safe
def take_matrix(request: Request, kind: str, thing: str, shape: str) -> HttpResponseBase:
    """Hand over the points that the same filters show on the page."""
    thread, about = matrix_of(request, kind, thing)
    at, filters = clock.now(), matrix.read_filters(request.GET)
    points = matrix.points_of(thread, filters, at=at, actor=request.actor)
    extract = exports.Extract(thread, str(about.title), filters, points, at)
    if shape == "pdf" and not exports.is_printable(extract):
        return _show_page(request, extract, "too_long", status=422, most=MOST_PRINTED)
    if len(points) > AT_ONCE[shape]:
        return _take_large(request, extract, shape)
    file = BytesIO()
    exports.write_matrix(extract, shape, file)
    return _name_answer(HttpResponse(file.getvalue()), _name_file(extract), shape)


@require_safe
def take_template(request: Request, kind: str, thing: str) -> HttpResponseBase:
    """Hand over the workbook for new contributions: whoever takes the notes of a table may have no account."""
    thread, about = matrix_of(request, kind, thing)
    file = BytesIO()
    exports.write_template(thread, str(about.title), file)
    return _name_answer(HttpResponse(file.getvalue()), f"aportes-{thing}", "xlsx")


def _take_large(request: Request, extract: exports.Extract, shape: str) -> HttpResponseBase:
    """Hand over a file that is written, or have it written and tell how far that is."""
    copy, state = _choose_copy(request, extract, shape)
    address = f"{request.path}?{extract.filters.as_query()}&{_COPY}={state}".replace("?&", "?")
    if _WATCHING not in request.GET and (file := copy.open()):
        return _send_copy(request, file, extract, shape)
    if copy.has_failed:
        raise Unavailable(_("The file could not be written"), _("Try again in a minute, or filter the matrix first."))
    is_office = isinstance(request.actor, Officer)
    if not copy.is_whole and copy.count_written() is None and (turn := keeper.take_turn(is_office=is_office)):
        if _is_spent(request):
            turn.close()
            return answer_too_many(request)
        keeper.begin_copy(copy, partial(exports.write_matrix, extract, shape), turn)
    if accepts_page(request):
        return _show_progress(request, extract, copy, address)
    if request.GET.get(_COPY) != state:
        return redirect(address)
    raise Unavailable(_("Your file is being written"), _("Ask for the same address again."), seconds=_AGAIN)


def _choose_copy(request: Request, extract: exports.Extract, shape: str) -> tuple[keeper.Copy, str]:
    """Return the file that somebody waits for, if it is still given; else that of the matrix as it stands now."""
    place, taken_back = extract.thread.jurisdiction, queries.mark_taken_back()
    whose = request.actor.institution_id if extract.filters.mine and isinstance(request.actor, Officer) else ""
    wish = _hash_words(extract.thread.public_id, shape, get_language(), extract.filters.as_query(), whose)
    if re.fullmatch("[0-9a-f]{24}", state := request.GET.get(_COPY, "")):
        copy = keeper.Copy(taken_back, wish + state)
        if copy.count_written() is not None or copy.is_whole or copy.has_failed:
            return copy, state
    moved = (record.newest_entries(tenant=place.urn), record.newest_trace(tenant=place.urn))
    state = _hash_words(identify_build(), extract.day, *moved)
    return keeper.Copy(taken_back, wish + state), state


def _hash_words(*words: object) -> str:
    return sha256(repr(words).encode()).hexdigest()[:24]


def _is_spent(request: Request) -> bool:
    return not isinstance(request.actor, Officer) and is_spent(request, "matrix", most=MOST_LARGE)


def _send_copy(request: Request, file: IO[bytes], extract: exports.Extract, shape: str) -> HttpResponseBase:
    if _is_spent(request):
        file.close()
        return answer_too_many(request)
    size = os.fstat(file.fileno()).st_size
    answer = StreamingHttpResponse(wait_for_turn(file, size), headers={"Content-Length": str(size)})
    return _name_answer(answer, _name_file(extract), shape)


def _show_progress(request: Request, extract: exports.Extract, copy: keeper.Copy, address: str) -> HttpResponse:
    """Show how far a file is, on a page that asks again by itself, and at last for the file."""
    written, is_whole = copy.count_written(), copy.is_whole
    again = address if is_whole else f"{address}&{_WATCHING}=1"
    answer = _show_page(request, extract, "writing", status=202, written=written, is_whole=is_whole, again=again)
    answer["Refresh"] = f"{0 if is_whole else _AGAIN}; url={again}"
    return answer


def _show_page(request: Request, extract: exports.Extract, name: str, *, status: int, **more: object) -> HttpResponse:
    query = "?" + extract.filters.as_query()
    urls = {one: matrix.matrix_url(extract.thread, one) + query.rstrip("?") for one in ("matrix", "matrix_xlsx")}
    told = {"title": extract.title, "total": len(extract.points), "urls": urls, "matrix_url": urls["matrix"]}
    return keep_private(page(request, f"contributions/workbooks/{name}.html", status=status, **told, **more))


def _name_file(extract: exports.Extract) -> str:
    day = extract.thread.jurisdiction.day_of(extract.at)
    return f"matriz-{urn.parse(extract.thread.thing).id}-{day}"


def _name_answer(answer: HttpResponseBase, name: str, shape: str) -> HttpResponseBase:
    """Let any page read a file, and no cache keep it: it may hold what is erased the next moment."""
    answer["Content-Type"], answer["Content-Disposition"] = TYPES[shape], f'attachment; filename="{name}.{shape}"'
    answer["Access-Control-Allow-Origin"], answer["Cache-Control"] = "*", "no-store"
    return answer
