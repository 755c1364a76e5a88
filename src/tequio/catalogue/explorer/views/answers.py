"""The questions of the explorer for programs, page by page; and a whole answer as a file."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import IO

from django.http import FileResponse, HttpResponse, HttpResponseBase
from django.utils.text import capfirst
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import exports, queries
from tequio.catalogue.explorer.answering import HEADERS, answer_version, cite_version, explain_refusal
from tequio.catalogue.explorer.fields import Field, make_fields
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.queries.saying import say_answer
from tequio.catalogue.explorer.wish import Wish
from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import write_address
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.views.asked import find_rows
from tequio.kit import policy
from tequio.people.queries import Request
from tequio.tables.query.question import Question
from tequio.tables.query.refused import Refused
from tequio.web import large
from tequio.web.cors import open_to_all, open_to_programs
from tequio.web.downloads import TYPES
from tequio.web.excel import choose_ending
from tequio.web.page import page
from tequio.web.problems import answer_problem
from tequio.web.rate import answer_too_many, is_spent

_COSTLY, _EACH_HOUR = 200_000, 60  # cells of a file that is counted, and how many of those one visitor gets
_PIECE = 256 * 1024


@open_to_programs
def answer_question(request: Request, public_id: str, number: str) -> HttpResponse:
    """Answer the question of an address as JSON, or say why its version does not (see ../middleware.py)."""
    return answer_version(request, find_rows(request, public_id, number))


@open_to_all
def take_answer(request: Request, public_id: str, number: str, ending: str) -> HttpResponseBase:
    """Hand over all the rows or groups that an address asks for."""
    version, ending = find_rows(request, public_id, number), choose_ending(request, ending)
    read = WishReader(make_fields(version.columns.all()), large.list_asked(request))
    status, problems = 400, read.problems
    try:
        if not problems:
            return _hand_over_answer(request, version, read.wish, list(read.wish.columns or read.fields), ending)
    except Refused as refused:
        status, sentence = explain_refusal(refused)
        problems = [sentence]
    except (exports.TooLarge, policy.Refused) as refused:
        problems = [str(refused)]
    if "text/html" not in request.headers.get("Accept", ""):
        return answer_problem(status, _("The question was not answered"), " ".join(problems))
    told = {"dataset": version.dataset, "version": version, "query": read.wish.write_address("")}
    return page(request, "catalogue/explorer/refused.html", status=status, problems=problems, **told)


def _hand_over_answer(
    request: Request, version: Version, wish: Wish, fields: list[Field], ending: str
) -> HttpResponseBase:
    question, rows = wish.change().make_question(), queries.count_rows(version, wish)
    labels = wish.list_headings() if wish.is_grouped else [one.label for one in fields]
    headings = [capfirst(one.replace("_", " ")) for one in labels]
    if not wish.is_grouped:
        exports.require_room(ending, rows, len(fields))
    about = {"version": cite_version(request, version), "total": rows}
    asked = [say_answer(wish, rows, version.rows), wish.change().write_address(f"{write_address(version)}tabla/")]
    write = partial(exports.write_answer, version, question, ending, headings=headings, asked=asked, about=about)
    if _is_costly(version, question, rows * len(fields)):
        if large.is_browser(request):
            return _watch_answer(request, version, wish, ending, write)
        if _has_asked_enough(request):
            return answer_too_many(request)
    return _send_written(version, ending, write())


def _has_asked_enough(request: Request) -> bool:
    return is_spent(request, "large answers", most=_EACH_HOUR)


def _watch_answer(
    request: Request, version: Version, wish: Wish, ending: str, write: Callable[..., IO[bytes]]
) -> HttpResponseBase:
    back = wish.change().write_address(f"{version.get_absolute_url()}tabla/")
    download = large.Download(
        shelf=f"{large.SHELVES}/answers",
        name=large.hash_words(request.build_absolute_uri(back), ending, get_language()),
        write=partial(_write_aside, write),
        send=partial(_send_written, version, ending),
        context={"title": version.dataset.title, "back_url": back},
        is_spent=partial(_has_asked_enough, request),
    )
    return large.answer_download(request, download)


def _write_aside(write: Callable[..., IO[bytes]], file: IO[bytes], tell: large.Tell) -> None:
    try:
        with write(tell=tell) as written:
            shutil.copyfileobj(written, file)
    except Refused as refused:
        raise policy.Refused(None, explain_refusal(refused)[1]) from refused
    except exports.TooLarge as refused:
        raise policy.Refused(None, str(refused)) from refused


def _send_written(version: Version, ending: str, file: IO[bytes]) -> HttpResponseBase:
    name = f"{version.dataset.slug}-v{version.number}-respuesta.{ending}"
    answer = FileResponse(file, as_attachment=True, filename=name, content_type=TYPES[ending], headers=HEADERS)
    answer.block_size = _PIECE
    return answer


def _is_costly(version: Version, question: Question, cells: int) -> bool:
    return ask_version(version, replace(question, size=1_000)).is_cut if question.is_grouped else cells > _COSTLY
