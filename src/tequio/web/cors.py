"""Addresses that only read, for programs and for the scripts of any page (the CORS protocol of the Fetch standard)."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt

from tequio.web.problems import answer_problem

Answer = TypeVar("Answer", bound=HttpResponseBase)
View = Callable[..., HttpResponseBase]
READING = ("GET", "HEAD")
_EXPOSED = "ETag, Link, Retry-After, Accept-Ranges, Content-Range, Content-Length, Content-Disposition"
_PREFLIGHT = {"Access-Control-Allow-Headers": "*", "Access-Control-Max-Age": "86400"}


def open_to_programs(view: View, methods: tuple[str, ...] = READING) -> View:
    """Let any page ask a view that changes nothing, with any header; another method is refused as a problem."""
    allowed = ", ".join((*methods, "OPTIONS"))

    @csrf_exempt
    @wraps(view)
    def answer(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if request.method in methods:
            return share_answer(view(request, *args, **kwargs))
        if request.method == "OPTIONS":
            told = HttpResponse(status=204, headers={**_PREFLIGHT, "Access-Control-Allow-Methods": allowed})
        else:
            told = answer_problem(405, _("This address is only read"), _("It takes: %(words)s.") % {"words": allowed})
        told["Allow"] = allowed
        return share_answer(told)

    answer.is_open_to_programs = True  # type: ignore[attr-defined]
    return answer


def share_answer(answer: Answer) -> Answer:
    """Let the scripts of any page read an answer and its headers."""
    answer["Access-Control-Allow-Origin"], answer["Access-Control-Expose-Headers"] = "*", _EXPOSED
    return answer
