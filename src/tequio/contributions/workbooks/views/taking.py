"""The files of a matrix, for anybody: a small one at once, a large one after a page that tells how far it is."""

from __future__ import annotations

import os
from functools import partial
from io import BytesIO
from typing import IO, Any

from django.http import Http404, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.utils.translation import get_language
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
from tequio.web import keeper, large
from tequio.web.downloads import TYPES
from tequio.web.page import keep_private, page
from tequio.web.rate import answer_too_many, is_spent
from tequio.web.turns import wait_for_turn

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
        told = _describe_extract(extract) | {"most": MOST_PRINTED}
        return keep_private(page(request, "contributions/workbooks/too_long.html", status=422, **told))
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
    place = extract.thread.jurisdiction
    whose = request.actor.institution_id if extract.filters.mine and isinstance(request.actor, Officer) else ""
    moved = (record.newest_entries(tenant=place.urn), record.newest_trace(tenant=place.urn))
    download = large.Download(
        shelf=keeper.MATRICES,
        name=large.hash_words(extract.thread.public_id, shape, get_language(), extract.filters.as_query(), whose),
        state=large.hash_words(identify_build(), extract.day, *moved),
        mark=queries.mark_taken_back,
        write=partial(exports.write_matrix, extract, shape),
        send=lambda file: _send_copy(request, file, extract, shape),
        template="contributions/workbooks/writing.html",
        context=_describe_extract(extract),
        is_office=isinstance(request.actor, Officer),
        is_spent=partial(_is_spent, request),
        retry_after=_AGAIN,
    )
    return large.answer_download(request, download)


def _is_spent(request: Request) -> bool:
    return not isinstance(request.actor, Officer) and is_spent(request, "matrix", most=MOST_LARGE)


def _send_copy(request: Request, file: IO[bytes], extract: exports.Extract, shape: str) -> HttpResponseBase:
    if _is_spent(request):
        file.close()
        return answer_too_many(request)
    size = os.fstat(file.fileno()).st_size
    answer = StreamingHttpResponse(wait_for_turn(file, size), headers={"Content-Length": str(size)})
    return _name_answer(answer, _name_file(extract), shape)


def _describe_extract(extract: exports.Extract) -> dict[str, Any]:
    query = "?" + extract.filters.as_query()
    urls = {one: matrix.matrix_url(extract.thread, one) + query.rstrip("?") for one in ("matrix", "matrix_xlsx")}
    return {"title": extract.title, "total": len(extract.points), "urls": urls, "matrix_url": urls["matrix"]}


def _name_file(extract: exports.Extract) -> str:
    day = extract.thread.jurisdiction.day_of(extract.at)
    return f"matriz-{urn.parse(extract.thread.thing).id}-{day}"


def _name_answer(answer: HttpResponseBase, name: str, shape: str) -> HttpResponseBase:
    """Let any page read a file, and no cache keep it: it may hold what is erased the next moment."""
    answer["Content-Type"], answer["Content-Disposition"] = TYPES[shape], f'attachment; filename="{name}.{shape}"'
    answer["Access-Control-Allow-Origin"], answer["Cache-Control"] = "*", "no-store"
    return answer
