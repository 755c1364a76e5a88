"""What went wrong, as programs read it: problem+json (RFC 9457)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.http import HttpResponse, JsonResponse

MEDIA_TYPE = "application/problem+json"


def answer_problem(status: int, title: str, detail: str = "", errors: Sequence[Any] = ()) -> HttpResponse:
    """Answer with a problem, in the shape of `web.api.Problem`; any page may read it."""
    said = {"type": "about:blank", "title": title, "status": status, "detail": detail, "errors": list(errors)}
    response = JsonResponse(said, status=status, content_type=MEDIA_TYPE, json_dumps_params={"ensure_ascii": False})
    response["Access-Control-Allow-Origin"] = "*"
    return response
