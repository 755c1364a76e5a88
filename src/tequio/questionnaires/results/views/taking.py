"""All answers as a file: a small one at once, a large one row by row, while a page tells how far it is."""

from __future__ import annotations

import os
from dataclasses import dataclass
from functools import partial
from typing import IO

from django.db.models import QuerySet
from django.http import HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from tequio.people.queries import Request
from tequio.questionnaires import exports
from tequio.questionnaires.models import Question, Questionnaire, Response
from tequio.questionnaires.policies import can_manage_questionnaires
from tequio.questionnaires.queries import questionnaires_of, responses_of
from tequio.questionnaires.results import queries
from tequio.questionnaires.results.vocab import AT_ONCE, SHELF
from tequio.questionnaires.vocab import Naming
from tequio.web import excel, large
from tequio.web.downloads import answer_file, describe_table
from tequio.web.turns import wait_for_turn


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
    return _take_kept(request, wish, may_manage=may_manage)


def _read_wish(request: Request, public_id: str, shape: str, *, may_manage: bool) -> _Wish:
    asked = get_object_or_404(questionnaires_of(request.jurisdiction, request.actor), public_id=public_id)
    questions = [one for one in queries.published_questions(asked) if not one.is_sensitive]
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
    headers = {"Cache-Control": "no-store", **_name_answer(request, wish, b"").headers, "Content-Length": str(size)}
    return StreamingHttpResponse(wait_for_turn(file, size), headers=headers)


def _take_kept(request: Request, wish: _Wish, *, may_manage: bool) -> HttpResponseBase:
    """Hand over a file that is written, or have it written. Whoever reads only some answers has a file of those."""
    shown = None if may_manage else list(wish.responses.values_list("pk", flat=True))
    download = large.Download(
        shelf=f"{SHELF}/{wish.asked.public_id}",
        name=large.hash_words(wish.shape, get_language(), shown),
        state=large.hash_words(large.states.ask(), wish.total, wish.named),
        mark=lambda: str(queries.snapshot_of(wish.asked).revision),
        write=wish.write,
        send=partial(_send_large, request, wish),
        template="questionnaires/results/writing.html",
        context={"questionnaire": wish.asked, "total": wish.total},
        is_office=may_manage,
    )
    return large.answer_download(request, download)
