"""Use is counted by the name of the address, outside the cache of pages: what that answers counts too."""

from __future__ import annotations

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

from tequio.catalogue.usage.counters import count_answer
from tequio.catalogue.usage.vocab import COUNTED


class UsageMiddleware:
    """Count each answer about a dataset; of whoever asked, nothing is written."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response, match = self.get_response(request), request.resolver_match
        if match and (kind := COUNTED.get(match.view_name)):
            count_answer(request, response, match.kwargs.get("public_id") or match.kwargs["id"], kind)
        return response
