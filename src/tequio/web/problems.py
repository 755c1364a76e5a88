"""What went wrong, as programs read it: problem+json (RFC 9457)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse

MEDIA_TYPE = "application/problem+json"
_HARVESTED = (".ttl", ".rdf", ".xml", ".jsonld", ".atom", "/oai", ".mvt", "/teselas.json")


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


def is_for_programs(request: HttpRequest) -> bool:
    """Tell whether an address is one that only programs ask for: no error of it is a page."""
    is_api = request.path.startswith("/api/") and request.path != "/api/"
    return is_api or request.path.endswith(_HARVESTED) or request.path.split("/")[2:3] in (["capas"], ["api"])


def answer_problem(status: int, title: str, detail: str = "", errors: Sequence[Any] = ()) -> HttpResponse:
    """Answer with a problem, in the shape of `web.api.Problem`; any page may read it."""
    said = {"type": "about:blank", "title": title, "status": status, "detail": detail, "errors": list(errors)}
    response = JsonResponse(said, status=status, content_type=MEDIA_TYPE, json_dumps_params={"ensure_ascii": False})
    response["Access-Control-Allow-Origin"] = "*"
    return response
