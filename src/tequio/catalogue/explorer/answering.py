"""The answer of a version to a program, page by page. It is the same whoever asks."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import exports, queries
from tequio.catalogue.explorer.fields import name_fields
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.wish import Wish
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import ask_version, find_written, keep_written, list_types
from tequio.kit.build import identify_build
from tequio.tables.query.keeping import Written
from tequio.tables.query.question import Question
from tequio.tables.query.refused import Refused
from tequio.tables.query.serving import etag
from tequio.tables.query.writing import encode_json
from tequio.web.conditions import tag_answer
from tequio.web.downloads import TYPES
from tequio.web.problems import answer_problem

# Whoever keeps an answer asks again each time: its version may have been withdrawn or erased.
HEADERS = {"Cache-Control": "no-cache", "X-Robots-Tag": "noindex, nofollow"}
_STATUS = {"busy": 503, "no-version": 503}


def explain_refusal(refused: Refused) -> tuple[int, str]:
    """Return the status of a question that the engine refused, and why."""
    return _STATUS.get(refused.code, 400), refused.say(translation)


def send_kept(request: HttpRequest, version: Version) -> HttpResponse | None:
    """Answer an address again with the bytes that this process kept of it, if any."""
    written = find_written(version, _write_address(request))
    return _send_answer(request, written) if written else None


def answer_version(request: HttpRequest, version: Version) -> HttpResponse:
    """Answer the question of an address to a version whose rows everybody may read."""
    try:
        read = WishReader(name_fields(tuple(list_types(version).items())), request.GET.lists())
        if read.problems:
            return answer_problem(400, _("The question is not understood"), " ".join(read.problems))
        wish = read.wish if read.wish.is_grouped else replace(read.wish, mark=None)  # to sort drops no row of theirs
        question = wish.make_question()
        tag = etag(identify_build() + version.sha256, question)
        if (held := _send_answer(request, Written(tag, b""))).status_code != 200:
            return held
        written = Written(tag, encode_json(_tell_answer(request, version, wish, question)))
    except Refused as refused:
        status, sentence = explain_refusal(refused)
        return answer_problem(status, _("The question was not answered"), sentence)
    keep_written(version, _write_address(request), written)
    held.content = written.content
    return held


def _write_address(request: HttpRequest) -> str:
    return f"{settings.BASE_URL}{request.path}?{request.META.get('QUERY_STRING', '')}"


def _send_answer(request: HttpRequest, written: Written) -> HttpResponse:
    return tag_answer(request, HttpResponse(written.content, content_type=TYPES["json"], headers=HEADERS), written.tag)


def _tell_answer(request: HttpRequest, version: Version, wish: Wish, question: Question) -> dict[str, Any]:
    # A first page is counted in the same sitting; the others share one count.
    is_counted = wish.is_narrowed and not (wish.is_grouped or wish.after or wish.before)
    found, here = ask_version(version, replace(question, is_counted=is_counted)), settings.BASE_URL + request.path
    is_whole = wish.is_grouped and not found.is_cut  # then its groups have counted the rows
    total = sum(row[len(wish.groups)] for row in found.rows) if is_whole else found.total
    return {
        "version": cite_version(request, version),
        "total": queries.count_rows(version, wish) if total is None else total,
        "previous": wish.change(before=found.before).write_address(here) if found.before else None,
        "next": wish.change(after=found.after).write_address(here) if found.after else None,
        "is_cut": found.is_cut and wish.is_grouped,
        "columns": exports.describe_columns(found.columns),
        "rows": found.rows,
    }


def cite_version(request: HttpRequest, version: Version) -> dict[str, Any]:
    """Say which version answers at an address."""
    url = f"{settings.BASE_URL}{request.path.rpartition('/')[0]}/"
    return {"number": version.number, "sha256": version.sha256, "url": url}
