"""Answers under an entity tag, and the conditions that a request puts on it (RFC 9110, section 13)."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.utils.cache import get_conditional_response

from tequio.web.cors import READING
from tequio.web.problems import answer_problem

_ON_TAGS = ("HTTP_IF_MATCH", "HTTP_IF_NONE_MATCH")


def tag_answer(request: HttpRequest, answer: HttpResponse, etag: str) -> HttpResponse:
    """Return an answer under its tag, or the 304 or the 412 that is asked for instead. That to a POST has none."""
    if request.method not in READING:
        return answer
    answer["ETag"] = etag
    if not (conditions := {name: request.META[name] for name in _ON_TAGS if name in request.META}):
        return answer
    asked = HttpRequest()  # with no date to compare, RFC 9110 ignores the conditions on dates; Django does not
    asked.method, asked.path, asked.META = request.method, request.path, conditions
    told = get_conditional_response(asked, etag, response=answer) or answer
    if told.status_code == 412:
        return answer_problem(412, "Precondition Failed", "It has another entity tag now: read it from its start.")
    return told
