"""Addresses that only read, for programs and for the scripts of any page (the CORS protocol of the Fetch standard).

A view is only marked here. `RefusalMiddleware` shares all that its address answers: also a refusal, and a 304 that is
given before the view runs.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt

from tequio.web.problems import Readers, answer_problem

View = Callable[..., HttpResponseBase]
READING = ("GET", "HEAD")
_EXPOSED = "ETag, Link, Retry-After, Accept-Ranges, Content-Range, Content-Length, Content-Disposition"
_PREFLIGHT = {
    "Access-Control-Allow-Headers": "Range, If-Range, If-Match, If-None-Match, *",
    "Access-Control-Max-Age": "86400",
}


def open_to_programs(view: View, methods: tuple[str, ...] = READING) -> View:
    """Let any page ask a view that changes nothing, with any header. No refusal of it is a page."""
    return _open_view(view, methods, Readers.PROGRAMS)


def open_to_all(view: View) -> View:
    """The same for a file that people also reach by a link: their browser is refused with a page."""
    return _open_view(view, READING, Readers.ALL)


def _open_view(view: View, methods: tuple[str, ...], readers: Readers) -> View:
    allowed = ", ".join((*methods, "OPTIONS"))

    @csrf_exempt
    @wraps(view)
    def answer(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if request.method in methods:
            return view(request, *args, **kwargs)
        if request.method == "OPTIONS":
            told = HttpResponse(status=204, headers={**_PREFLIGHT, "Access-Control-Allow-Methods": allowed})
        else:
            told = answer_problem(405, _("This address is read-only"), _("It takes: %(words)s.") % {"words": allowed})
        told["Allow"] = allowed
        return told

    answer.readers = readers  # type: ignore[attr-defined]
    return answer


def share_answer[Answer: HttpResponseBase](answer: Answer) -> Answer:
    """Let the scripts of any page read an answer and its headers."""
    answer["Access-Control-Allow-Origin"], answer["Access-Control-Expose-Headers"] = "*", _EXPOSED
    return answer
