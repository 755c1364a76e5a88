"""All answers as a file: a small one at once, a large one row by row, while a page tells coordination how far it is."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from tempfile import TemporaryFile
from typing import IO

from django.db.models import QuerySet
from django.http import HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.build import identify_build
from tequio.people.queries import Request
from tequio.questionnaires import exports
from tequio.questionnaires.models import Question, Questionnaire, Response
from tequio.questionnaires.policies import can_manage_questionnaires
from tequio.questionnaires.queries import questionnaires_of, responses_of
from tequio.questionnaires.results import queries
from tequio.questionnaires.results.vocab import AT_ONCE, SHELF
from tequio.questionnaires.vocab import Naming
from tequio.web import excel, keeper
from tequio.web.downloads import answer_file, describe_table
from tequio.web.page import keep_private, page
from tequio.web.problems import Unavailable, accepts_page
from tequio.web.turns import wait_for_turn

# In an address: which state of the answers somebody waits for, while more arrive; and that they watch it.
_COPY, _WATCHING = "copia", "avance"


@dataclass(frozen=True)
class _Wish:
    """A file of the answers that somebody may read."""

    asked: Questionnaire
    shape: str
    responses: QuerySet[Response]
    total: int
    questions: list[Question]
    named: list[exports.Column]

    def write(self, file: IO[bytes], tell: exports.Tell | None = None) -> None:
        rows = exports.read_records(self.responses, self.questions, self.named, tell)
        exports.write_records(file, self.shape, self.named, rows)


@require_safe
def take_responses(request: Request, public_id: str, form: str) -> HttpResponseBase:
    """Give the answers that whoever asks may read, as CSV, JSON or a workbook with its dictionary."""
    may_manage = bool(can_manage_questionnaires(request.actor, request.jurisdiction))
    wish = _read_wish(request, public_id, form, may_manage=may_manage)
    if wish.total * len(wish.named) <= AT_ONCE:
        return _send_small(request, wish)
    if form == "csv" and f"{excel.WORD}=xlsx" in request.META["QUERY_STRING"]:
        return redirect("questionnaires:responses", request.jurisdiction.slug, public_id, "xlsx")
    if may_manage and accepts_page(request):
        return _take_kept(request, wish)
    wish.write(file := TemporaryFile())  # noqa: SIM115 - whoever sends it closes it
    return _send_large(request, wish, file)


def _read_wish(request: Request, public_id: str, shape: str, *, may_manage: bool) -> _Wish:
    asked = get_object_or_404(questionnaires_of(request.jurisdiction, request.actor), public_id=public_id)
    questions = queries.published_questions(asked)
    responses = responses_of(asked, request.actor).filter(merged_into=None, erased_at=None)
    has_names = asked.naming != Naming.ANONYMOUS or not queries.is_of_people(asked)
    named = exports.columns(questions, with_names=may_manage and has_names)
    return _Wish(asked, shape, responses, responses.count(), questions, named)


def _send_small(request: Request, wish: _Wish) -> HttpResponse:
    rows = list(exports.read_records(wish.responses, wish.questions, wish.named))
    write = {"csv": exports.as_csv, "json": exports.as_json, "xlsx": partial(exports.as_xlsx, wish.asked.title)}
    answer = _name_answer(request, wish, write[wish.shape](wish.named, rows))  # type: ignore[operator]
    return describe_table(answer, exports.describe_fields(wish.named, wish.questions), rows)


def _name_answer(request: Request, wish: _Wish, body: str | bytes) -> HttpResponse:
    return answer_file(wish.shape, f"respuestas-{wish.asked.public_id}", body, is_open=request.actor.is_visitor)


def _send_large(request: Request, wish: _Wish, file: IO[bytes]) -> HttpResponseBase:
    size = file.seek(0, os.SEEK_END)
    file.seek(0)
    headers = {**_name_answer(request, wish, b"").headers, "Content-Length": str(size)}
    return StreamingHttpResponse(wait_for_turn(file, size), headers=headers)


def _take_kept(request: Request, wish: _Wish) -> HttpResponseBase:
    """Hand over a file that is written, or have it written and tell how far that is."""
    copy, state = _choose_copy(request, wish)
    if _WATCHING not in request.GET and (file := copy.open()):
        return _send_large(request, wish, file)
    if copy.has_failed:
        raise Unavailable(_("The file could not be written"), _("Try again in a minute."))
    if not copy.is_whole and copy.count_written() is None and (turn := keeper.take_turn(copy.shelf, is_office=True)):
        keeper.begin_copy(copy, wish.write, turn)
    written, is_whole = copy.count_written(), copy.is_whole
    again = f"{request.path}?{_COPY}={state}" + ("" if is_whole else f"&{_WATCHING}=1")
    told = {"questionnaire": wish.asked, "total": wish.total, "written": written, "is_whole": is_whole, "again": again}
    answer = keep_private(page(request, "questionnaires/results/writing.html", status=202, **told))
    answer["Refresh"] = f"{int(not is_whole)}; url={again}"
    return answer


def _choose_copy(request: Request, wish: _Wish) -> tuple[keeper.Copy, str]:
    """Return the file that somebody waits for, unless answers were merged or erased since; else that of all now."""
    shelf, revision = f"{SHELF}/{wish.asked.public_id}", str(queries.snapshot_of(wish.asked).revision)
    name = f"{wish.shape}{get_language()}"
    if re.fullmatch("[0-9a-f]{24}", state := request.GET.get(_COPY, "")):
        copy = keeper.Copy(revision, name + state, shelf)
        if copy.count_written() is not None or copy.is_whole or copy.has_failed:
            return copy, state
    state = sha256(repr((identify_build(), wish.total, wish.named)).encode()).hexdigest()[:24]
    return keeper.Copy(revision, name + state, shelf), state
