"""What went wrong, as programs read it: problem+json (RFC 9457)."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum, auto
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import Resolver404, resolve

MEDIA_TYPE = "application/problem+json"


class Readers(Enum):
    """Whom an open address is for; `web/cors.py` writes it on the view."""

    PROGRAMS = auto()
    ALL = auto()


class Gone(Exception):
    """What an address gave was taken back. Becomes a 410: a page of its own, or `detail` for programs."""

    def __init__(self, template: str, title: str, detail: str, **context: Any) -> None:
        super().__init__(title)
        self.template, self.title, self.detail, self.context = template, title, detail, context


class Unavailable(Exception):
    """What an address gives cannot be given now. Becomes a 503; with `seconds`, a browser asks again after so many."""

    def __init__(self, title: str, detail: str, *, seconds: int = 0) -> None:
        super().__init__(title)
        self.title, self.detail, self.seconds = title, detail, seconds


def find_readers(request: HttpRequest) -> Readers | None:
    """Return whom the address of a request is open to; None for a page, and for what is no address."""
    try:
        match = request.resolver_match or resolve(request.path_info)
    except Resolver404:
        return None
    return getattr(match.func, "readers", None)


def is_for_programs(request: HttpRequest) -> bool:
    """Tell whether an address is one that only programs ask for: no error of it is a page."""
    return (request.path.startswith("/api/") and request.path != "/api/") or find_readers(request) == Readers.PROGRAMS


def accepts_page(request: HttpRequest) -> bool:
    """Tell whether whoever asks names HTML among what it takes, as browsers do, or names nothing."""
    return "text/html" in request.headers.get("Accept", "text/html")


def wants_problem(request: HttpRequest) -> bool:
    """Tell whether a refusal is to be a problem: at an address for programs, or for a program at an open one."""
    return is_for_programs(request) or (find_readers(request) is not None and not accepts_page(request))


def answer_problem(status: int, title: str, detail: str = "", errors: Sequence[Any] = ()) -> HttpResponse:
    """Answer with a problem, in the shape of `web.api.Problem`; any page may read it."""
    said = {"type": "about:blank", "title": title, "status": status, "detail": detail, "errors": list(errors)}
    response = JsonResponse(said, status=status, content_type=MEDIA_TYPE, json_dumps_params={"ensure_ascii": False})
    response["Access-Control-Allow-Origin"] = "*"
    return response
